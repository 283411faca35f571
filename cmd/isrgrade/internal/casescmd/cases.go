package main

import (
	"io"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
)

func (c *console) casesCommand() *cli.Command {
	return &cli.Command{
		Name:      "cases",
		Usage:     "list the test cases, or print one",
		ArgsUsage: "[NAME]",
		Description: "Without NAME, lists all cases. With NAME, prints that case with its comments and the " +
			"correct replies. Add --input to get only the text that your program reads.\n\n" +
			"Example: isrgrade cases exactly-lag-max\n" +
			"         isrgrade cases exactly-lag-max --input | python3 leader.py",
		Flags:        []cli.Flag{casesFlag(), trackFlag(), dialectFlag(), toggle("input", "print only the input of the case")},
		Subcommands:  []*cli.Command{c.matrixCommand()},
		BashComplete: c.completer(c.trackWords(caseNames), map[string]func() []string{"track": tracks.IDs}),
		Action:       c.buffered(c.showCases),
	}
}

// casesOf returns the track and its visible cases: those that --cases or isrgrade.yaml names, or the built-in ones. It
// prints any remarks on the cases of --cases.
func (c *console) casesOf(ctx *cli.Context) (*gen.Exercise, []cases.Case, error) {
	cfg, track, err := readExercise(ctx, configSources{near: "."})
	if err != nil {
		return nil, nil, err
	}
	found, err := cfg.Suites.Visible(ctx.Context, track)
	if err != nil || !ctx.IsSet("cases") {
		return track, found, err
	}
	c.printNotes(config.Remarks(&track.Track, grader.StageParts(&track.Track, found)))
	return track, found, nil
}

func (c *console) showCases(ctx *cli.Context, out io.Writer) error {
	track, found, err := c.casesOf(ctx)
	if err != nil {
		return err
	}
	switch ctx.NArg() {
	case 0:
		display.Cases(out, found)
		return nil
	case 1:
		chosen, err := config.ChooseCases(&track.Track, found, []string{ctx.Args().First()})
		if err != nil {
			return err
		}
		text := chosen[0].Trace.String()
		if ctx.Bool("input") {
			text = string(chosen[0].Trace.Input())
		}
		_, err = io.WriteString(out, text)
		return err
	default:
		return usage.Errorf("%d names given; give one case, or none to list all", ctx.NArg())
	}
}
