// Package handoutcmd implements "isrgrade handout".
package handoutcmd

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/handout"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/suggest"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "handout",
		Usage: "print or save the text of the exercise",
		Description: "The handout says what your program reads, what it prints, and by which rules. It is Markdown, " +
			"or a page for a browser if FILE ends in .html.\n\n" +
			"Example: isrgrade handout -o handout.html",
		Flags: []cli.Flag{
			cmdflag.Config(), cmdflag.Track(),
			cmdflag.Dialect(),
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "save it as `FILE`, which must not exist yet"},
		},
		BashComplete: cmdflag.Completer(c, nil, nil),
		Action:       c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	argument := ctx.Args().First()
	if slices.Contains(tracks.IDs(), argument) {
		return usage.Errorf("handout takes no argument; to choose the exercise: %s",
			suggest.Command("handout --track %s %s", argument, cmdflag.Given(ctx, "dialect", "output")))
	}
	if ctx.NArg() > 0 {
		return usage.Errorf("handout takes no argument, but got %q; choose the exercise with --track ID, and a file with -o FILE", argument)
	}
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{Near: "."})
	if err != nil {
		return err
	}
	text, err := handout.Markdown(&track.Track)
	if err != nil {
		return err
	}
	text = handout.WithTotal(text, &track.Track, cfg.Total())
	// The sample commands in the handout must select the same exercise as this command did, so they get its --track and
	// --dialect. Only the default track needs that: the other tracks have no dialects, and their handouts already include
	// --track.
	if track.Usual {
		text = handout.WithFlags(text, suggest.ShellWords(studentsFlags(ctx, cfg)))
	}
	if output := ctx.String("output"); output != "" {
		return saveHandout(c, output, text)
	}
	if _, err := c.Stdout.Write(text); err != nil {
		return fmt.Errorf("write the handout: %w", err)
	}
	return nil
}

func saveHandout(c *console.Console, output string, text []byte) (err error) {
	if extension := strings.ToLower(filepath.Ext(output)); extension == ".html" || extension == ".htm" {
		if text, err = handout.HTML(text); err != nil {
			return err
		}
	}
	if err := c.SaveNewOutput(output, text); err != nil {
		return err
	}
	fmt.Fprintf(c.Stderr, "%s is written.\n", output)
	return nil
}

// studentsFlags returns the flags that select the exercise without --config, since students never get that file.
func studentsFlags(ctx *cli.Context, cfg config.Config) []string {
	flags := cmdflag.Given(ctx, "track", "dialect")
	if cfg.SettingsFile() != "" && cfg.Dialect != "" && !ctx.IsSet("dialect") {
		flags = append(flags, "--dialect", filepath.Base(cfg.Dialect))
	}
	return flags
}
