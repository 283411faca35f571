package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// checkSettings says how a check grades and reports. [console.newCheckSettings] computes it, and nothing
// changes it afterwards.
type checkSettings struct {
	program toolchain.Submission
	course  string // the program's folder of the course "Build Kafka"; "" if it has none, or with --config
	asBatch bool   // whether --config is given, so that the score must equal that of the batch command
	cases   caseSelection
	grader  submission.Grader

	open runnerOpener
	jobs int  // the number of runners to open
	warm bool // whether several cases may run in one interpreter process

	format reportFormat
	text   report.TextOptions
	output string // the report's file; "" for standard output
	site   string // the address of the site that HTML reports link to, or ""
}

// newCheckSettings computes the settings from the flags, the file of --config and the program's dialect.
func (c *console) newCheckSettings(ctx *cli.Context, program toolchain.Submission) (checkSettings, error) {
	flags, err := parseCheckFlags(ctx)
	if err != nil {
		return checkSettings{}, err
	}
	s := checkSettings{program: program, asBatch: ctx.String("config") != "", format: flags.format, output: ctx.String("output")}
	if s.asBatch {
		class, err := readClassGrading(ctx, program)
		if err != nil {
			return s, err
		}
		s.cases, s.grader = class.cases, class.grader
		s.grader.MissingIsZero = true          // a submission with nothing to run scores 0
		s.grader.Options.EvidenceForAll = true // keep the details of every failed case
		s.open, s.jobs = newClassOpener(class.confine, c.stderr), class.jobs
	} else {
		if s.course, err = courseOf(ctx, program); err != nil {
			return s, err
		}
		if s.cases, err = selectCases(ctx, s.course); err != nil {
			return s, err
		}
		s.grader = localGrader(ctx, s)
		s.open, s.jobs = newOpener(flags.confine), ctx.Int("jobs")
	}

	s.warm = !ctx.Bool("fresh") && (s.asBatch || !flags.format.runsAll) // a local check confirms too little for a grade
	s.grader.Suite, s.grader.Whole = s.cases.suite, s.cases.whole
	s.grader.Locate, s.grader.ShowFix = true, ctx.Bool("show-fix") // Locate: search for the faulty line
	s.grader.LocateTime, s.grader.LocateWait = flags.locateTime, flags.locateWait
	s.grader.AllowEdits = ctx.Bool("allow-edits")
	// Do not try the other tracks: failing a few selected cases is no sign of a wrong --track.
	if selectsCases(ctx) {
		s.grader.OtherCommands, s.grader.Elsewhere = nil, nil
	}
	s.jobs = max(1, min(s.jobs, s.cases.suite.Len()))
	if ctx.Bool("fail-fast") {
		s.grader.Options.FailFast, s.jobs = true, 1
	}
	s.text = report.TextOptions{
		Verbose: ctx.Bool("verbose"), Columns: c.columns(), Praise: s.cases.praise,
		SpareLine:   ctx.Bool("watch"), // --watch prints the summary's last line itself
		FirstHidden: s.asBatch,         // show the first hidden case that fails
	}
	s.site, err = siteOf(ctx.String("site"))
	return s, err
}

// localGrader returns the Grader for users who check their own program ("local"). Its three functions let
// it recognize a program that was written for another dialect (format of input and output) or track.
func localGrader(ctx *cli.Context, s checkSettings) submission.Grader {
	g := submission.Grader{
		Version: version, Local: true, Options: localOptions(ctx, s.format),
		Toolchain:     toolchain.Options{AllowRead: ctx.StringSlice("allow-read")},
		OtherDialect:  func() (submission.OtherDialect, error) { return otherDialect(ctx, s) },
		OtherCommands: func() []string { return config.OtherCommands(s.cases.trackID) },
		Elsewhere:     func() ([]submission.OtherTrack, error) { return config.OtherTracks(s.cases.trackID) },
	}
	if ctx.IsSet("track") { // a program that passes some cases of that track is checked there
		g.OtherCommands = nil
	}
	return g
}

// maxTimeouts is how many cases may reach the time limit before the others are skipped, unless
// --all is given. A program that never ends would take minutes to fail every case.
const maxTimeouts = 2

func localOptions(ctx *cli.Context, format reportFormat) grader.Options {
	limits := runner.DefaultLimits()
	limits.CPU = ctx.Duration("timeout")
	limits.Wall = runner.WallFor(limits.CPU)
	options := grader.Options{Limits: limits, Strict: ctx.Bool("strict"), EvidenceForAll: ctx.Bool("verbose")}
	if !ctx.Bool("all") && !format.runsAll {
		options.MostTimeouts = maxTimeouts
		options.Limits.Patience = runner.PatienceFor(limits.CPU) // give up early on a program that blocks
		options.StageByStage = !selectsCases(ctx)                // may skip later stages, unless the user named what to run
	}
	return options
}
