package main

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/formats"
	"isrgrade/cmd/isrgrade/internal/history"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/progress"
	"isrgrade/cmd/isrgrade/internal/runners"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/grader/submission"
	"isrgrade/reference"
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
			"stage": c.stageNames, "case": c.caseNames, "format": listed(strings.Split(formats.Names(), ", ")...),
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

// checkOnce checks the program and writes the report. The search for the faulty source line is slow, so
// a text report on standard output is written before that search, and the lines found are appended
// afterwards.
func (c *console) checkOnce(ctx *cli.Context, submission toolchain.Submission, settings checkSettings) error {
	var written bool
	var err error
	result, stopped := c.gradeOne(ctx, submission, settings, func(graded grader.Result) {
		if written = settings.format.ForPeople && settings.output == ""; written {
			err = c.writeCheck(ctx, submission, settings, graded, true)
		}
	})
	switch {
	case stopped != nil && len(result.Cases) == 0:
		return stopped
	case !written:
		err = c.writeCheck(ctx, submission, settings, result, stopped == nil)
	case err == nil:
		err = report.WriteLocations(c.out, result, settings.text)
	}
	return cmp.Or(err, stopped, verdictError(result))
}

// writeCheck adds details from the command line to result and writes the report. The argument finished
// is false if the check was interrupted.
func (c *console) writeCheck(ctx *cli.Context, submission toolchain.Submission, settings checkSettings, result grader.Result, finished bool) error {
	result.Command, result.Site = c.replayCommand(ctx, settings), settings.site
	result.Seed = settings.seed
	result.Exam = settings.examResult(result)
	if result.Chosen != "" && result.Verdict == grader.Accepted { // such a report shows no hints
		result.Notes = append(result.Notes, "There are several programs: "+result.Chosen+".")
	}
	if result.DialectFlag = ctx.String("dialect"); result.Dialect == settings.suite.Model().DialectName() {
		result.Notes = append(result.Notes, settings.notes...)
	}
	if settings.format.ForPeople && settings.asBatch == nil {
		result.Notes = append(result.Notes, courseAdvice(ctx, result)...)
		past := history.FileOf(submission, result.Track+strings.TrimPrefix(result.Dialect, reference.Handout), ctx.String("cases"))
		before := past.Load()
		var notRun []string
		// The history counts skipped cases as failed. That would be wrong after an interrupt or with
		// --fail-fast, because those cases might have passed.
		if finished && !settings.options.FailFast {
			notRun = history.Skipped(before, result)
		}
		settings.text.Since = history.Changes(before, result, notRun)
		past.Save(before, result, settings.names, notRun)
	}
	return c.writeResult(settings, result)
}

// examResult returns the outcome of the exam, or nil if it was not run.
func (s checkSettings) examResult(result grader.Result) *grader.ExamResult {
	for _, stage := range result.Stages {
		if stage.ID == config.ExamPart && s.exam != nil {
			taken := *s.exam
			taken.Passed = stage.Passed == stage.Cases
			return &taken
		}
	}
	return nil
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

// gradeOne builds and grades one submission. The argument graded is a callback, which receives the result
// so far just before the search for the faulty source line begins. It is not called if there is no such
// search.
func (c *console) gradeOne(ctx *cli.Context, submitted toolchain.Submission, settings checkSettings, graded func(grader.Result)) (grader.Result, error) {
	defer c.cleanup.hold()()
	opened, err := runners.OpenWith(ctx.Context, settings.jobs(), settings.open)
	if err != nil {
		return grader.Result{}, err
	}
	defer runners.Close(opened, c.err)
	if settings.warm {
		host, err := runners.Open(ctx.Context, 1, settings.confine)
		if err != nil {
			return grader.Result{}, err
		}
		defer runners.Close(host, c.err)
		settings.options.Warm = host[0]
		settings.options.OpenWarm = func() (runner.Runner, error) {
			return runner.Open(ctx.Context, runner.Options{Level: host[0].Confinement().Level})
		}
	}
	line := progress.NewLine(c.err, settings.suite.Len())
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
	grading.BeforeLocating = func(result grader.Result) {
		line.Finish()
		graded(result)
		line.Restart("looking for the line")
	}
	if settings.chosen { // failing a few selected cases is no sign of a wrong --track
		grading.OtherCommands, grading.Elsewhere = nil, nil
	}
	result, err := grading.Grade(ctx.Context, opened, submitted, program.Name(submitted), line.Step)
	if problem := program.Missing(submitted, err); problem != nil && settings.format.ForAutograder {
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
