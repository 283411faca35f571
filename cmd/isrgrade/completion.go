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

// completer returns a function that prints shell completions, one per line. After a flag that is a key of
// flagValues, these are the flag's values; for any other flag or the start of one, the matching flags; and
// otherwise the positional arguments, which args lists. Either argument may be nil.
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

// fixedWords returns a list for [console.completer] that is always the same.
func fixedWords(words ...string) func() []string { return func() []string { return words } }

// trackWords returns a list for [console.completer] that depends on the track. The flags of an incomplete
// command line are not parsed, so it looks for --track in the raw arguments.
func (c *console) trackWords(list func(*cases.Track) []string) func() []string {
	return func() []string {
		id := tracks.Default
		if name := config.PublicFileFor("."); name != "" {
			cfg, _ := config.LoadPublic(name, "") // an invalid file gives no track, and so no words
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
	builtIn, _ := track.BuiltIn() // the names are only suggestions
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
