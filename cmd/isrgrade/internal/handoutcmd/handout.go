package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/handout"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
)

func (c *console) handoutCommand() *cli.Command {
	return &cli.Command{
		Name:  "handout",
		Usage: "print or save the text of the exercise",
		Description: "The handout says what your program reads, what it prints, and by which rules. It is Markdown, " +
			"or a page for a browser if FILE ends in .html.\n\n" +
			"Example: isrgrade handout -o handout.html",
		Flags: []cli.Flag{
			trackFlag(),
			dialectFlag(),
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "save it as `FILE`, which must not exist yet"},
		},
		BashComplete: c.completer(nil, map[string]func() []string{"track": tracks.IDs}),
		Action:       c.handout,
	}
}

func (c *console) handout(ctx *cli.Context) error {
	argument := ctx.Args().First()
	if slices.Contains(tracks.IDs(), argument) {
		return usage.Errorf("handout takes no argument; to choose the exercise: isrgrade handout --track %s", argument)
	}
	if ctx.NArg() > 0 {
		return usage.Errorf("handout takes no argument, but got %q; choose the exercise with --track ID, and a file with -o FILE", argument)
	}
	_, track, err := readExercise(ctx, configSources{near: "."})
	if err != nil {
		return err
	}
	text, err := handout.Markdown(&track.Track)
	if err != nil {
		return err
	}
	// The sample commands in the handout must select the same exercise as this command did, so they get its --track and
	// --dialect. Only the default track needs that: the other tracks have no dialects, and their handouts already include
	// --track.
	if track.Usual {
		text = handout.WithFlags(text, exerciseFlags(ctx))
	}
	if output := ctx.String("output"); output != "" {
		return c.saveHandout(output, text)
	}
	if _, err := c.stdout.Write(text); err != nil {
		return fmt.Errorf("write the handout: %w", err)
	}
	return nil
}

func (c *console) saveHandout(output string, text []byte) (err error) {
	if extension := strings.ToLower(filepath.Ext(output)); extension == ".html" || extension == ".htm" {
		if text, err = handout.HTML(text); err != nil {
			return err
		}
	}
	if err := c.saveNewOutput(output, text); err != nil {
		return err
	}
	fmt.Fprintf(c.stderr, "%s is written.\n", output)
	return nil
}

// exerciseFlags returns those of the flags --track and --dialect that the user gave, with their values quoted for a shell.
// With these flags, another command in the same folder selects the same exercise.
func exerciseFlags(ctx *cli.Context) []string {
	var words []string
	for _, name := range []string{"track", "dialect"} {
		if ctx.IsSet(name) {
			words = append(words, "--"+name, report.ShellWord(ctx.String(name)))
		}
	}
	return words
}

// readHandoutCommand returns the command that prints the handout of the exercise that ctx selects.
func readHandoutCommand(ctx *cli.Context) string {
	return strings.Join(append([]string{"isrgrade", "handout"}, exerciseFlags(ctx)...), " ")
}
