// Package initcmd implements "isrgrade init".
package initcmd

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "init",
		Usage: "start an assignment: write grading.yaml with a secret seed",
		Description: "The file makes batch grade each case twice: as students see it, and hidden, with other numbers. " +
			"It is written to the current folder, and never overwritten. Give each assignment a folder of its own.\n\n" +
			"Example: isrgrade init --track produce --points 20",
		Flags: []cli.Flag{
			cmdflag.Track(), cmdflag.Dialect(),
			&cli.StringFlag{Name: "points", Usage: "the assignment is worth `N` points, and not 100"},
		},
		BashComplete: cmdflag.Completer(c, nil, nil),
		Action:       c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	if ctx.NArg() > 0 {
		return usage.Errorf("init takes no argument, but %q is given; run it in the assignment's folder, and name the exercise with --track", ctx.Args().First())
	}
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{})
	if err != nil {
		return err
	}
	points, err := pointsLine(ctx)
	if err != nil {
		return err
	}
	outputs := setup.Outputs()
	seed, seedSource := setup.ChooseSeed(outputs, track.ID)
	text := fmt.Appendf(nil, configTemplate, track.Title, track.ID, dialectLine(ctx.String("dialect")), points,
		weightLines(&track.Track), cfg.Edition(), *seed)
	defer c.DelayExit()()
	const advice = "for another assignment, run isrgrade init in a new folder"
	if err := outfile.Create(config.FileName, text, osfile.PrivateMode("."), advice); err != nil {
		return err
	}
	notes, err := export.IgnoreInGit(config.FileName)
	if err != nil {
		return errors.Join(err, os.Remove(config.FileName))
	}
	further, err := outputNotes(ctx, outputs, seedSource)
	if err != nil {
		return errors.Join(err, os.Remove(config.FileName))
	}
	c.PrintNotes(append(notes, further...))
	return c.Print(func(out io.Writer) {
		fmt.Fprintf(out, "%s is written, for the exercise %s (%s). Keep it secret.\n",
			config.FileName, track.ID, track.Title)
		fmt.Fprintf(out, "Next, write the folder for your students:\n  %s\n",
			suggest.Command("export student assignment.zip"))
	})
}
