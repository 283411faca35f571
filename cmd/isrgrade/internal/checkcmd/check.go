// Package checkcmd implements "isrgrade check".
package checkcmd

import (
	"context"
	"fmt"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/grader/result"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "check",
		Usage:     "test one program and explain what is wrong",
		ArgsUsage: "[PROGRAM] [-- ARG...]",
		Description: "Runs PROGRAM on the test cases and explains what fails. PROGRAM is a source file, an " +
			"executable or a project folder. You can leave it out inside your assignment's folder, which has an " +
			"isrgrade.yaml, or inside a folder of the course \"Build Kafka\".\n\n" +
			"Arguments for your program go after --. To start the program with a command of your own, " +
			"leave out PROGRAM and put the whole command after --.\n\n" +
			"Without an isrgrade.yaml, it takes the public settings from the grading.yaml of the current folder. " +
			"With --config, the program is graded as batch grades it, and the hidden cases are shown.\n\n" +
			"Example: isrgrade check\n" +
			"         isrgrade check leader.py\n" +
			"         isrgrade check leader.py --case exactly-lag-max\n" +
			"         isrgrade check -- java -cp build Leader",
		Flags: checkFlags(),
		BashComplete: cmdflag.Completer(c, nil, map[string]func() []string{
			"stage": cmdflag.TrackWords(c, cmdflag.StageIDs), "case": cmdflag.TrackWords(c, cmdflag.CaseNames), "format": formatNames,
			"confine": cmdflag.FixedWords("full", "restricted", "limits", "none", "auto"),
		}),
		Action: c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	submitted, err := programToCheck(c, ctx)
	if err != nil {
		return err
	}
	settings, err := newCheckSettings(c, ctx, submitted)
	if err != nil {
		return err
	}
	if !ctx.IsSet("format") && !ctx.Bool("json") {
		c.PrintNotes(formatNote(settings.output))
	}
	if ctx.Bool("watch") {
		return watch(c, ctx, settings)
	}
	_, err = checkOnce(c, ctx, settings, nil)
	return err
}

// grade builds and grades the program. If live is not nil, grade writes the parts of the report to it as they become known.
// Under --watch, the channel changed is closed when the program is saved again, which ends the search for the faulty line.
func grade(
	ctx context.Context, c *console.Console, settings checkSettings, changed <-chan struct{}, live *liveReport,
) (result.Result, error) {
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	// Copy the grader, because the callbacks that are set below last for this run only.
	g := settings.grader
	g.EndSearch = changed
	runners, err := c.OpenRunners(ctx, settings.jobs, settings.open)
	if err != nil {
		return result.Result{}, err
	}
	defer c.CloseRunners(runners)
	progress := progressLine(c, settings, g.Suite.Len())
	defer progress.Finish()
	g.Options.Tell = progress.Set // called with each phase of grading
	// Unlike the progress line, these messages are ordinary lines, so they also appear if standard error is redirected.
	g.Toolchain.Progress = func(activity string) {
		progress.Finish()
		fmt.Fprintln(c.Stderr, activity)
	}
	g.Options.Warn = g.Toolchain.Progress
	g.Options.Scored = func(r result.Result) {
		progress.Finish()
		live.writeStages(r)
		progress.Restart("looking for the mistake")
	}

	g.BeforeLocating = func(r result.Result) { live.searchBegins(r, progress.Finish) }
	defer live.searchEnds()
	name := program.Name(settings.program)
	r, err := g.Grade(ctx, runners, settings.program, name, progress.Step)
	if problem := program.NothingToRun(settings.program, err); problem != nil && settings.format.forAutograder {
		return g.WithoutProgram(name, problem), nil
	}
	return r, program.WithRemedy(settings.program, settings.config.PublicFile() != "", err)
}

// progressLine returns the line on standard error that shows the progress of a check, or nil if the report goes into a pipe.
// The pipe's reader, such as less or tee, writes to the same terminal at unpredictable times, so the progress line could not
// be erased before the report appears.
func progressLine(c *console.Console, settings checkSettings, cases int) *display.ProgressLine {
	if settings.output == "" && display.IsPipe(c.Stdout) {
		return nil
	}
	return display.NewProgressLine(c.Stderr, cases)
}
