// Package initcmd implements "isrgrade init".
package initcmd

import (
	"cmp"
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
	"isrgrade/grader/result"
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
			"With --moodle, init logs in and takes the assignment's points. " +
			"If the file exists, it only adds the address. Set MOODLE_TOKEN to log in without a terminal.\n\n" +
			"Example: isrgrade init --track produce --points 20\n" +
			"         isrgrade init --moodle \"https://my.example/mod/assign/view.php?id=4\"",
		Flags: []cli.Flag{
			cmdflag.Track(), cmdflag.Dialect(),
			&cli.StringFlag{Name: "points", Usage: "the assignment is worth `N` points, and not 100"},
			&cli.StringFlag{Name: "moodle", Usage: "the `ADDRESS` of the assignment's page on Moodle"},
		},
		BashComplete: cmdflag.Completer(c, nil, nil),
		Action:       c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	if ctx.NArg() > 0 {
		return usage.Errorf("init takes no argument, but %q is given; run it in the assignment's folder, and name the exercise with --track", ctx.Args().First())
	}
	if ctx.IsSet("moodle") && osfile.Exists(config.FileName) {
		return addMoodle(c, ctx)
	}
	return create(c, ctx)
}

// create writes the settings of a new assignment.
func create(c *console.Console, ctx *cli.Context) error {
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{})
	if err != nil {
		return err
	}
	total, assignment, err := readPoints(c, ctx)
	if err != nil {
		return err
	}
	outputs := setup.Outputs()
	seed, seedSource := setup.ChooseSeed(outputs, track.ID)
	text := fmt.Appendf(nil, configTemplate, track.Title, track.ID, dialectLine(ctx.String("dialect")),
		pointsLine(total), weightLines(&track.Track), cfg.Edition(), *seed)
	if assignment != nil {
		text = append(text, config.MoodleLines(assignment.address)...)
	}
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
		if assignment != nil {
			assignment.print(c, out, *total)
		}
		fmt.Fprintf(out, "%s is written, for the exercise %s (%s). Keep it secret.\n",
			config.FileName, track.ID, track.Title)
		fmt.Fprintf(out, "Next, write the folder for your students:\n  %s\n",
			suggest.Command("export student assignment.zip"))
	})
}

// readPoints returns the total of --points, or else that on Moodle, and the assignment of --moodle. Without those
// flags, they are nil.
func readPoints(c *console.Console, ctx *cli.Context) (total *result.Total, _ *moodleAssignment, _ error) {
	if ctx.IsSet("points") {
		given, err := config.ParseTotal(ctx.String("points"))
		if err != nil {
			return nil, nil, usage.Errorf("--points is %w", err)
		}
		total = &given
	}
	if !ctx.IsSet("moodle") {
		return total, nil, nil
	}
	assignment, err := readAssignment(c, ctx)
	return cmp.Or(total, &assignment.total), &assignment, err
}
