package main

import (
	"context"
	"fmt"
	"io"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
)

func (c *console) mistakesCommand() *cli.Command {
	return &cli.Command{
		Name:      "mistakes",
		Usage:     "list the known mistakes, or explain one",
		ArgsUsage: "[ID]",
		Description: "Without ID, lists all known mistakes. With ID, describes that mistake, why it is easy to " +
			"make and what is correct, and shows a short trace that exposes it.\n\n" +
			"Example: isrgrade mistakes no-second-branch",
		Flags:        []cli.Flag{trackFlag(), dialectFlag()},
		BashComplete: c.completer(c.trackWords(mistakeIDs), map[string]func() []string{"track": tracks.IDs}),
		Action:       c.buffered(showMistakes),
	}
}

func showMistakes(ctx *cli.Context, out io.Writer) error {
	_, track, err := readExercise(ctx, configSources{near: "."})
	if err != nil {
		return err
	}
	switch ctx.NArg() {
	case 0:
		display.Mistakes(out, &track.Track)
		return nil
	case 1:
		return showMistake(ctx.Context, out, track, ctx.Args().First())
	default:
		return usage.Errorf("%d ids given; give one, or none to list all", ctx.NArg())
	}
}

func showMistake(ctx context.Context, out io.Writer, track *gen.Exercise, id string) error {
	mutations, err := track.ParseMutations(id)
	// A dialect (a variant of the exercise) may omit a mistake that the handout's catalogue has.
	if handout, _ := tracks.Find(track.ID); err != nil && handout.Find(id) >= 0 {
		_, err = fmt.Fprint(out, report.Wrapped(fmt.Sprintf("%s is not a mistake in the dialect %s: that version of the exercise allows it.", id, track.DialectName()), ""))
		return err
	}
	if err != nil {
		return err
	}
	return display.Mistake(ctx, out, track, mutations[0])
}
