package main

import (
	"fmt"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
)

// These scripts call isrgrade itself to get the completions.
const (
	bashCompletion = `_isrgrade() {
  local word=${COMP_WORDS[COMP_CWORD]}
  local -a before=("${COMP_WORDS[@]:0:COMP_CWORD}")
  [[ $word == -* ]] && before+=("$word")
  COMPREPLY=($(compgen -W "$("${before[@]}" --generate-bash-completion 2>/dev/null)" -- "$word"))
}
complete -o bashdefault -o default -F _isrgrade isrgrade
`
	zshCompletion = `#compdef isrgrade
_isrgrade() {
  local -a choices
  choices=("${(@f)$(${words[1,CURRENT-1]} --generate-bash-completion 2>/dev/null)}")
  compadd -a choices
  _files
}
compdef _isrgrade isrgrade
`
)

// completer returns a function that prints shell completions, one per line. What it prints depends on the last word typed.
// After a flag that is a key of flagValues, it prints the values of that flag. After any other word that begins with a dash,
// it prints the flags that match the word. Otherwise it prints the possible positional arguments, which args returns. Both
// args and flagValues may be nil.
func (c *console) completer(args func() []string, flagValues map[string]func() []string) cli.BashCompleteFunc {
	return func(ctx *cli.Context) {
		list, last := args, ""
		if len(c.args) > 2 {
			last = c.args[len(c.args)-2] // the very last argument is --generate-bash-completion
		}
		if strings.HasPrefix(last, "-") {
			if list = flagValues[strings.TrimLeft(last, "-")]; list == nil {
				cli.DefaultCompleteWithFlags(ctx.Command)(ctx)
			}
		}
		if list != nil {
			for _, word := range list() {
				fmt.Fprintln(c.stdout, word)
			}
		}
	}
}

// fixedWords returns a function for [console.completer] that always offers the given words.
func fixedWords(words ...string) func() []string { return func() []string { return words } }

// trackWords returns a function for [console.completer] that offers the words that list returns for the selected track, such
// as its stages. The flags of an incomplete command line are not parsed, so the function looks for --track in the raw
// arguments. Without that flag, it uses the track of isrgrade.yaml, or else the default track.
func (c *console) trackWords(list func(*cases.Track) []string) func() []string {
	return func() []string {
		id := tracks.Default
		if name := config.PublicFileFor("."); name != "" {
			// The error is ignored, because a completion cannot report it. If cfg then has no track, nothing is offered.
			cfg, _ := config.LoadPublic(name, "")
			id = cfg.Track
		}
		for i, word := range c.args {
			if value, joined := strings.CutPrefix(word, "--track="); joined {
				id = value
			} else if word == "--track" && i+1 < len(c.args) {
				id = c.args[i+1]
			}
		}
		if exercise, found := tracks.Find(id); found {
			return list(&exercise.Track)
		}
		return nil
	}
}

func stageIDs(track *cases.Track) (ids []string) {
	for _, stage := range track.Stages {
		ids = append(ids, stage.ID)
	}
	return ids
}

func mistakeIDs(track *cases.Track) (ids []string) {
	for _, mistake := range track.Catalogue {
		ids = append(ids, mistake.ID)
	}
	return ids
}

func caseNames(track *cases.Track) (names []string) {
	builtIn, _ := track.BuiltIn() // after an error, there are just no names to offer
	for _, c := range builtIn {
		names = append(names, c.Name)
	}
	return names
}

func (c *console) completionCommand() *cli.Command {
	return &cli.Command{
		Name:         "completion",
		Usage:        "print a completion script for a shell",
		ArgsUsage:    "bash|zsh|fish",
		Description:  "Example: source <(isrgrade completion bash)",
		BashComplete: c.completer(fixedWords("bash", "zsh", "fish"), nil),
		Action: func(ctx *cli.Context) error {
			script, err := completionScript(ctx)
			if err != nil {
				return err
			}
			_, err = fmt.Fprint(c.stdout, script)
			return err
		},
	}
}

func completionScript(ctx *cli.Context) (string, error) {
	switch shell := ctx.Args().First(); shell {
	case "bash":
		return bashCompletion, nil
	case "zsh":
		return zshCompletion, nil
	case "fish":
		return ctx.App.ToFishCompletion()
	default:
		return "", usage.Errorf("no completion for %q; give bash, zsh or fish", shell)
	}
}
