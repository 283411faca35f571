// Package initcmd implements "isrgrade init".
package initcmd

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/dialect"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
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
			"Example: isrgrade init --track produce",
		Flags:        []cli.Flag{cmdflag.Track(), cmdflag.Dialect()},
		BashComplete: cmdflag.Completer(c, nil, nil),
		Action:       c.Action(run),
	}
}

const configTemplate = `# The settings of one assignment. Keep this file from students.
# To see all settings: isrgrade batch --print-config

# The exercise: %s.
track: %s
%s# Faults of output, such as a debug print, cost at most 10 of the 100 points,
# or all of them with "strict: true". To set another limit:
# output-penalty: 20
suites:
  # The edition of the built-in cases. Keep it while the assignment runs.
  edition: %d
  # To add visible cases, put their files into a folder, and name it here:
  # extra: extra
  # Each visible case is graded once more, hidden and with other numbers.
  # The hidden cases give a third of the points, or less if you add cases
  # outside the stages. batch and export print the shares.
  # Whoever has the seed can make them.
  hidden:
    seed: %d
    vary: true
`

func run(c *console.Console, ctx *cli.Context) error {
	if ctx.NArg() > 0 {
		return usage.Errorf("init takes no argument, but %q is given; run it in the assignment's folder, and name the exercise with --track", ctx.Args().First())
	}
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{})
	if err != nil {
		return err
	}
	seed, seedNotes := chooseSeed(track.ID)
	dialectKey := dialectLine(ctx.String("dialect"))
	text := fmt.Appendf(nil, configTemplate, track.Title, track.ID, dialectKey, cfg.Edition(), seed)
	defer c.DelayExit()()
	const advice = "for another assignment, run isrgrade init in a new folder"
	if err := outfile.Create(config.FileName, text, osfile.PrivateMode("."), advice); err != nil {
		return err
	}
	notes, err := export.IgnoreInGit(config.FileName)
	if err != nil {
		return errors.Join(err, os.Remove(config.FileName))
	}
	c.PrintNotes(append(notes, seedNotes...))
	return c.Print(func(out io.Writer) {
		fmt.Fprintf(out, "%s is written, for the exercise %s (%s). Keep it secret.\n",
			config.FileName, track.ID, track.Title)
		fmt.Fprintf(out, "Next, write the folder for your students:\n  %s\n",
			suggest.Command("export student assignment.zip"))
	})
}

func dialectLine(value string) string {
	if value == "" {
		return ""
	}
	if !dialect.IsName(value) {
		value = report.YAMLString(value)
	}
	return "dialect: " + value + "\n"
}
