package checkcmd

import (
	"cmp"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/grader/submission"
	"isrgrade/runner"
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
	jobs int  // the number of runners to open
	warm bool // whether several cases may run in one interpreter process

	format reportFormat
	text   report.TextOptions
	output string          // the report's file; "" for standard output
	file   *outfile.Report // nil for standard output
	site   string          // the address of the site that HTML reports link to, or ""
}

// newCheckSettings computes the settings from the flags, a settings file and the program's dialect.
func newCheckSettings(c *console.Console, ctx *cli.Context, program toolchain.Submission) (checkSettings, error) {
	flags, err := parseCheckFlags(ctx)
	if err != nil {
		return checkSettings{}, err
	}
	s := checkSettings{program: program, format: flags.format, output: ctx.String("output")}
	if s.config, err = setup.ReadConfig(ctx, setup.Sources{Near: cmp.Or(program.Path, ".")}); err != nil {
		return s, err
	}
	if s.output != "" {
		inputs := outfile.Inputs(append(s.config.Files(), programFiles(program)...))
		if s.file, err = inputs.Report("--output", s.output); err != nil {
			return s, err
		}
	}
	s.asBatch = s.config.GivenFile() != ""
	if s.asBatch {
		err = s.gradeAsBatch(ctx, c.Stderr)
	} else {
		err = s.gradeLocally(ctx, flags.confine)
	}
	if err != nil {
		return s, err
	}

	// Warm runs are used unless --fresh is given. A local check also does without them if its report may serve as a grade,
	// because it repeats fewer of the warm results in a fresh process than batch does.
	s.warm = !ctx.Bool("fresh") && (s.asBatch || !flags.format.runsAll)
	s.grader.Suite, s.grader.Whole = s.cases.suite, s.cases.whole
	s.grader.Locate, s.grader.ShowFix = true, ctx.Bool("show-fix") // Locate enables the search for the faulty line
	s.grader.LocateTime, s.grader.LocateWait = flags.locateTime, flags.locateWait
	s.grader.Starter = setup.StarterTexts(*s.cases.suite.Track())
	s.grader.AllowEdits = ctx.Bool("allow-edits")
	// The grader normally tries a failing program on the other tracks, in case --track is wrong. Turn that off if --case or
	// --stage is given, because failing a few selected cases is no sign of a wrong track.
	if selectsCases(ctx) {
		s.grader.OtherCommands, s.grader.Elsewhere = nil, nil
	}
	s.jobs = max(1, min(s.jobs, s.cases.suite.Len()))
	if ctx.Bool("fail-fast") {
		s.grader.Options.FailFast, s.jobs = true, 1
	}
	s.text = report.TextOptions{
		Verbose: ctx.Bool("verbose"), Columns: c.Columns(), Praise: s.cases.praise,
		// Leave room for the line "waiting until ... is saved", which --watch prints after the report.
		SpareLine:   ctx.Bool("watch"),
		FirstHidden: s.asBatch, // show the first hidden case that fails
	}
	s.site, err = cmdflag.SiteOf(ctx.String("site"))
	return s, err
}

// gradeLocally sets the cases, the grader and the runners for users who check their own program.
func (s *checkSettings) gradeLocally(ctx *cli.Context, confine runner.Level) (err error) {
	if s.course, err = courseOf(s.config, s.program); err != nil {
		return err
	}
	s.config.DefaultDialect = config.DialectOfFolder(s.course)
	if err := chooseRandomSeed(ctx, &s.config); err != nil {
		return err
	}
	track, err := s.config.Exercise()
	if err != nil {
		return err
	}
	if s.cases, err = selectCases(ctx, s.config, track, s.course); err != nil {
		return err
	}
	options, err := localOptions(ctx, s.config, s.format)
	s.grader = localGrader(ctx, *s, options)
	s.open, s.jobs = console.NewOpener(confine), ctx.Int("jobs")
	return err
}

// localGrader returns the Grader for a local check, in which users check their own program. The fields OtherDialect,
// OtherCommands and Elsewhere let it recognize a program that was written for another dialect
// or another track.
func localGrader(ctx *cli.Context, s checkSettings, options grader.Options) submission.Grader {
	g := submission.Grader{
		Version: console.Version, Local: true, Options: options, ReadSettings: config.ReadHandedIn,
		Toolchain:     toolchain.Options{AllowRead: ctx.StringSlice("allow-read")},
		OtherDialect:  func() (submission.OtherDialect, error) { return otherDialect(ctx, s) },
		OtherCommands: func() []string { return config.OtherCommands(s.cases.trackID) },
		Elsewhere:     func() ([]submission.OtherTrack, error) { return config.OtherTracks(s.cases.trackID) },
	}
	// With OtherCommands, a program whose source has commands of another track is tried on that track even if it passes
	// cases here. That is not wanted if the track was chosen explicitly.
	if s.config.Origin("track") != config.FromDefault {
		g.OtherCommands, g.TrackIsChosen = nil, true
	}
	return g
}

// maxTimeouts is how many cases may reach the time limit before the others are skipped, unless
// --all is given. A program that never ends would take minutes to fail every case.
const maxTimeouts = 2

func localOptions(ctx *cli.Context, cfg config.Config, format reportFormat) (grader.Options, error) {
	configured, err := cfg.Validate()
	options := grader.Options{Limits: configured.Options.Limits, Strict: cfg.Strict, EvidenceForAll: ctx.Bool("verbose")}
	if !ctx.Bool("all") && !format.runsAll {
		options.MostTimeouts = maxTimeouts
		options.Limits.Patience = runner.PatienceFor(options.Limits.CPU) // give up early on a program that blocks
		// StageByStage skips the later stages once two stages have failed completely. It is off if the user named the cases
		// or stages to run. It is also off in a students' folder (one with an isrgrade.yaml), because an unfinished program
		// may pass some cases of the later stages, and the instructor's grade counts those.
		options.StageByStage = !selectsCases(ctx) && cfg.PublicFile() == ""
	}
	return options, err
}
