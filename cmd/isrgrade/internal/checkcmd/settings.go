package checkcmd

import (
	"cmp"
	"os"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/moodlelogin"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/report"
	"isrgrade/grader/submission"
	"isrgrade/runner/toolchain"
)

// checkSettings says how a check grades and reports. [newCheckSettings] computes it, and nothing
// changes it afterwards.
type checkSettings struct {
	program toolchain.Submission
	config  config.Config
	// course is the project folder of the course "Build Kafka" that contains the program. It is "" if there is none, or if
	// --config is given.
	course  string
	asBatch bool // whether --config is given, so that the score must equal that of the batch command
	cases   caseSelection
	grader  submission.Grader

	open console.Opener
	jobs int // the number of runners to open

	format reportFormat
	text   report.TextOptions
	output string          // the report's file; "" for standard output
	file   *outfile.Report // nil for standard output
	site   string          // the address of the site that HTML reports link to, or ""
}

// newCheckSettings computes the settings from the flags, a settings file and the program's dialect.
func newCheckSettings(c *console.Console, ctx *cli.Context, program toolchain.Submission) (checkSettings, error) {
	format, err := parseCheckFlags(ctx)
	if err != nil {
		return checkSettings{}, err
	}
	s := checkSettings{program: program, format: format, output: ctx.String("output")}
	from := setup.Sources{Near: cmp.Or(program.Path, "."), OnlyPublic: true}
	if s.config, err = setup.ReadConfig(ctx, from); err != nil {
		return s, err
	}
	if s.output != "" {
		inputs := outfile.Inputs(append(s.config.Files(), programFiles(program)...))
		if s.file, err = inputs.Report("--output", s.output); err != nil {
			return s, err
		}
	}
	s.asBatch = ctx.String("config") != ""
	chooseCases := s.chooseLocalCases
	if s.asBatch {
		chooseCases = s.chooseClassCases
	}
	settings, err := chooseCases(ctx)
	if err != nil {
		return s, err
	}
	if s.grader, err = setup.NewGrader(ctx.Context, s.config, settings, s.request(ctx)); err != nil {
		return s, err
	}
	s.grader.Toolchain.ManualOutput = manualOutput(s)
	s.open, s.jobs = console.NewOpener(settings.Confine), max(1, min(settings.Jobs, s.cases.suite.Len()))
	if s.asBatch {
		s.open = console.NewClassOpener(settings.Confine, c.Stderr)
		if err := moodlelogin.Protect(c, s.config); err != nil {
			return s, err
		}
	}
	if ctx.Bool("fail-fast") {
		s.jobs = 1
	}
	s.text = report.TextOptions{
		Verbose: ctx.Bool("verbose"), Columns: c.Columns(), Praise: s.cases.praise,
		// Leave room for the line "waiting until ... is saved", which --watch prints after the report.
		SpareLine:   ctx.Bool("watch"),
		FirstHidden: s.asBatch, // show the first hidden case that fails
	}
	s.site, err = cmdflag.SiteOf("--site", ctx.String("site"))
	return s, err
}

func (s checkSettings) request(ctx *cli.Context) setup.Request {
	r := setup.Request{
		Command: setup.CheckAsBatch, Fresh: ctx.Bool("fresh"), RunsAll: ctx.Bool("all") || s.format.runsAll,
		FailFast: ctx.Bool("fail-fast"), Verbose: ctx.Bool("verbose"),
		ShowFix: ctx.Bool("show-fix"), AllowEdits: ctx.Bool("allow-edits"), DiffOnly: ctx.Bool("diff"),
	}
	if selectsCases(ctx) {
		r.Selection = s.cases.suite
	}
	if !s.asBatch {
		r.Command = setup.CheckLocally
		r.OtherDialect = func() (submission.OtherDialect, error) { return otherDialect(ctx, s) }
		r.IsGrade = s.format.runsAll
	}
	return r
}

// chooseLocalCases sets the cases for users who check their own program, and returns the settings with that suite.
func (s *checkSettings) chooseLocalCases(ctx *cli.Context) (settings config.Settings, err error) {
	if s.course, err = courseOf(s.config, s.program); err != nil {
		return settings, err
	}
	s.config.DefaultDialect = config.DialectOfFolder(s.course)
	track, err := s.config.Exercise()
	if err != nil {
		return settings, err
	}
	if err := chooseRandomCases(ctx, &s.config, &track.Track); err != nil {
		return settings, err
	}
	if s.cases, err = selectCases(ctx, s.config, track, s.course); err != nil {
		return settings, err
	}
	settings, err = s.config.Validate()
	settings.Suite = s.cases.whole
	return settings, err
}

// chooseClassCases is like chooseLocalCases, for "check --config". The cases are those that "batch --config" would use
// if the program were the only submission of a class.
func (s *checkSettings) chooseClassCases(ctx *cli.Context) (settings config.Settings, err error) {
	if ctx.Bool("exam") {
		return settings, usage.Errorf("--exam is not part of a class's score; give either --exam or --config")
	}
	var submissions []collect.Submission
	if s.program.Path != "" {
		if _, err := os.Stat(s.program.Path); err != nil { // a mistyped path is a usage error, not a score of zero
			return settings, usage.Errorf("read the submission: %w", err)
		}
		path := config.Absolute(s.program.Path)
		submissions = []collect.Submission{{Files: []collect.File{{Path: path, As: filepath.Base(path)}}}}
	}
	if settings, err = setup.ClassSettings(ctx.Context, s.config, submissions); err != nil {
		return settings, err
	}
	s.cases = caseSelection{whole: settings.Suite, seed: settings.Seed, notes: settings.Notes}
	track, _ := config.FindTrack(s.config.Track)
	s.cases.suite, err = narrowSuite(ctx, s.config, settings.Suite, &track, settings.Parts)
	return settings, err
}
