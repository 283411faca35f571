package cmdflag

import (
	"fmt"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/internal/osfile"
)

// Completer returns a function that prints shell completions, one per line. What it prints depends on the last word typed.
// After --track, or a flag that is a key of flagValues, it prints the values of that flag. After any other word that
// begins with a dash, it prints the flags that match the word. Otherwise it prints the possible positional arguments,
// which args returns. Both args and flagValues may be nil.
func Completer(c *console.Console, args func() []string, flagValues map[string]func() []string) cli.BashCompleteFunc {
	return func(ctx *cli.Context) {
		list, last := args, ""
		if len(c.Args) > 2 {
			last = c.Args[len(c.Args)-2] // the very last argument is --generate-bash-completion
		}
		if last == "--track" {
			list = tracks.IDs
		} else if strings.HasPrefix(last, "-") {
			if list = flagValues[strings.TrimLeft(last, "-")]; list == nil {
				cli.DefaultCompleteWithFlags(ctx.Command)(ctx)
			}
		}
		if list != nil {
			for _, word := range list() {
				fmt.Fprintln(c.Stdout, word)
			}
		}
	}
}

// FixedWords returns a function for [Completer] that always offers the given words.
func FixedWords(words ...string) func() []string { return func() []string { return words } }

// TrackWords returns a function for [Completer] that offers the words that list returns for the selected track, such
// as its stages. The flags of an incomplete command line are not parsed, so the function looks for --track in the raw
// arguments. Without that flag, it uses the track of the settings file, or else the default one.
func TrackWords(c *console.Console, list func(*cases.Track) []string) func() []string {
	return func() []string {
		id := tracks.Default
		if name := config.PublicFileFor("."); name != "" {
			// The error is ignored, because a completion cannot report it. If cfg then has no track, nothing is offered.
			cfg, _ := config.LoadPublic(name, "")
			id = cfg.Track
		} else if osfile.IsFile(config.FileName) {
			cfg, _ := config.LoadFound("")
			id = cfg.Track
		}
		for i, word := range c.Args {
			if value, joined := strings.CutPrefix(word, "--track="); joined {
				id = value
			} else if word == "--track" && i+1 < len(c.Args) {
				id = c.Args[i+1]
			}
		}
		if exercise, found := tracks.Find(id); found {
			return list(&exercise.Track)
		}
		return nil
	}
}

func StageIDs(track *cases.Track) (ids []string) {
	for _, stage := range track.Stages {
		ids = append(ids, stage.ID)
	}
	return ids
}

func MistakeIDs(track *cases.Track) (ids []string) {
	for _, mistake := range track.Names() {
		ids = append(ids, mistake.ID)
	}
	return ids
}

func CaseNames(track *cases.Track) (names []string) {
	builtIn, _ := track.BuiltIn() // after an error, there are just no names to offer
	for _, c := range builtIn {
		names = append(names, c.Name)
	}
	return names
}

// CommandNames returns the subcommands that the help of a command lists.
func CommandNames(parent *cli.Command) []string {
	var names []string
	for _, command := range parent.VisibleCommands() {
		names = append(names, command.Name)
	}
	return names
}
