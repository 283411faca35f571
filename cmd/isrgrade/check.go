package main

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func (c *console) checkCommand() *cli.Command {
	return &cli.Command{
		Name:      "check",
		Usage:     "test one program and explain what is wrong",
		ArgsUsage: "[PROGRAM] [-- ARG...]",
		Description: "Runs PROGRAM on the test cases and explains what fails. PROGRAM is a source file, an " +
			"executable or a project folder. Inside a folder of the course \"Build Kafka\" you can " +
			"leave it out.\n\n" +
			"Arguments for your program go after --. To start the program with a command of your own, " +
			"leave out PROGRAM and put the whole command after --.\n\n" +
			"Example: isrgrade check\n" +
			"         isrgrade check leader.py\n" +
			"         isrgrade check leader.py --case exactly-lag-max\n" +
			"         isrgrade check -- java -cp build Leader",
		Flags: checkFlags(),
		BashComplete: c.completing(nil, map[string]func() []string{
			"stage": c.stageNames, "case": c.caseNames, "format": formatNames,
			"confine": listed("full", "restricted", "limits", "none", "auto"),
		}),
		Action: c.check,
	}
}

func (c *console) check(ctx *cli.Context) error {
	submission, err := c.submission(ctx)
	if err != nil {
		return err
	}
	settings, err := c.readCheckSettings(ctx, submission)
	if err != nil {
		return err
	}
	if settings.site, err = siteOf(ctx); err != nil {
		return err
	}
	if ctx.Bool("watch") {
		return c.watch(ctx, submission, settings)
	}
	return c.checkOnce(ctx, submission, settings)
}

// replayCommand returns the command line that repeats this check. Reports add --case to it to
// replay one case.
func (c *console) replayCommand(ctx *cli.Context, settings checkSettings) string {
	words := append([]string{"isrgrade", "check"}, strings.Fields(trackWords(settings.track))...)
	for _, name := range []string{"config", "dialect", "cases"} {
		if value := ctx.String(name); value != "" {
			words = append(words, "--"+name, report.ShellWord(value))
		}
	}
	if count := ctx.Int("random"); count > 0 {
		words = append(words, "--random", strconv.Itoa(count), "--seed", strconv.FormatUint(settings.seed, 10))
	}
	if ctx.IsSet("timeout") {
		words = append(words, "--timeout", ctx.Duration("timeout").String())
	}
	for _, name := range []string{"exam", "strict"} {
		if ctx.Bool(name) {
			words = append(words, "--"+name)
		}
	}
	if c.isCommandLine(ctx) {
		words = append(words, "--")
	}
	if ctx.NArg() == 0 {
		words = append(words, report.ShellWord(cmp.Or(settings.course, toolchain.CourseAround("."))))
	}
	return strings.Join(append(words, program.ShellWords(ctx.Args().Slice())...), " ")
}

// gradeOne builds and grades one submission. It calls scored as [grader.Options.Scored] describes.
func (c *console) gradeOne(ctx *cli.Context, submitted toolchain.Submission, settings checkSettings, scored func(grader.Result)) (grader.Result, error) {
	defer c.cleanup.hold()()
	opened, err := c.openRunners(ctx.Context, settings.jobs(), settings.open)
	if err != nil {
		return grader.Result{}, err
	}
	defer c.closeRunners(opened)
	if settings.warm {
		host, err := c.openRunners(ctx.Context, 1, newOpener(settings.confine))
		if err != nil {
			return grader.Result{}, err
		}
		defer c.closeRunners(host)
		settings.options.Warm = host[0]
		settings.options.OpenWarm = func() (runner.Runner, error) {
			return runner.Open(ctx.Context, runner.Options{Level: host[0].Confinement().Level})
		}
	}
	line := display.NewProgressLine(c.err, settings.suite.Len())
	defer line.Finish()
	settings.options.Tell = line.Set
	note := func(doing string) { // prints a whole line, which also appears in redirected output
		line.Finish()
		fmt.Fprintln(c.err, doing)
	}
	grading := settings.grader(ctx, submitted)
	grading.Suite, grading.Whole, grading.Options = settings.suite, settings.whole, settings.options
	grading.Toolchain.Progress = note
	grading.Locate, grading.LocateTime, grading.ShowFix = true, settings.locate, ctx.Bool("show-fix")
	grading.EndSearch = settings.saved
	grading.Options.Scored = func(result grader.Result) {
		line.Finish()
		scored(result)
		line.Restart("looking for the mistake")
	}
	if settings.chosen { // failing a few selected cases is no sign of a wrong --track
		grading.OtherCommands, grading.Elsewhere = nil, nil
	}
	result, err := grading.Grade(ctx.Context, opened, submitted, program.Name(submitted), line.Step)
	if problem := program.Missing(submitted, err); problem != nil && settings.format.forAutograder {
		return grading.WithoutProgram(program.Name(submitted), problem), nil
	}
	return result, program.WithRemedy(submitted, err)
}

// grader returns the Grader for this check. With --config it is the Grader that the batch command would
// use. Otherwise it is set up for users who check their own program.
func (s checkSettings) grader(ctx *cli.Context, submitted toolchain.Submission) submission.Grader {
	if s.asBatch != nil {
		return *s.asBatch
	}
	return submission.Grader{
		Version: version, Toolchain: toolchain.Options{AllowRead: s.allowRead}, Local: true,
		OtherDialect:  func() (submission.OtherDialect, error) { return s.otherDialect(ctx, submitted) },
		OtherCommands: func() []string { return config.OtherCommands(s.track) },
		Elsewhere:     func() ([]submission.OtherTrack, error) { return config.OtherTracks(s.track) },
	}
}
