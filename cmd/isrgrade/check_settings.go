package main

import (
	"fmt"
	"runtime"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// checkSettings holds the parsed flags of the check command.
type checkSettings struct {
	site      string   // address of the site that HTML reports link to, or ""
	track     string   // the track's id
	course    string   // the course folder of the submission; "" for none
	notes     []string // remarks for the top of the report
	chosen    bool     // whether --case or --stage was given
	suite     *grader.Suite
	whole     *grader.Suite   // the suite before --case and --stage were applied
	names     map[string]bool // the names of the cases in the whole suite
	options   grader.Options
	warm      bool // whether several cases may run in one interpreter process
	maxJobs   int
	saved     <-chan struct{} // under --watch, closed when the program is saved again
	locate    time.Duration   // the budget of the search for the line; 0 for the default
	confine   runner.Level
	open      runnerOpener
	asBatch   *submission.Grader // the grader that batch would use; nil without --config
	allowRead []string
	format    reportFormat
	seed      uint64 // seed of the random cases; 0 if there are none
	exam      *grader.ExamResult
	output    string
	text      report.TextOptions
}

func checkFlags() []cli.Flag {
	return []cli.Flag{
		&cli.StringSliceFlag{Name: "case", Usage: "run only the case `NAME` (repeatable)"},
		&cli.StringSliceFlag{Name: "stage", Usage: "run only the stage `ID`, as in 3-shrink, 3 or shrink (repeatable)"},
		&cli.StringFlag{Name: "config", Usage: "grade as batch does with the YAML `FILE`, and show the hidden cases"},
		casesFlag(),
		trackFlag(),
		dialectFlag(),
		siteFlag(),
		&cli.IntFlag{Name: "random", Usage: "add this `NUMBER` of random cases", DefaultText: "none"},
		seedFlag(),
		toggle("exam", "add the exam: long cases that try every command in every state of a small model"),
		toggle("fail-fast", "stop at the first case that fails"),
		&cli.BoolFlag{Name: "all", Aliases: []string{"keep-going"}, DisableDefaultText: true,
			Usage: fmt.Sprintf("run every case; normally the check stops after two stages fail completely or %d cases reach the time limit", maxTimeouts)},
		&cli.DurationFlag{Name: "timeout", Value: runner.DefaultLimits().CPU, Usage: "limit each run to this much processor `TIME`"},
		toggle("fresh", "start Python or Java anew for every case (slower)"),
		toggle("watch", "check again each time the program is saved"),
		toggle("strict", "require exact output, including line endings, spaces and the order of the ISR"),
		toggle("show-fix", "show the small change that makes every case pass, if one is found"),
		toggle("verbose", "show every failed case, whole inputs and line diffs"),
		&cli.IntFlag{Name: "jobs", Value: runtime.NumCPU(), Usage: "run this `NUMBER` of cases at the same time"},
		&cli.StringFlag{Name: "format", Value: "text", Usage: "`FORMAT` of the report: " + strings.Join(formatNames(), ", ")},
		&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write the report to `FILE` instead of standard output"},
		confineFlag(),
		allowReadFlag(),
	}
}

func confineFlag() cli.Flag {
	return &cli.StringFlag{Name: "confine", Value: runner.LevelAuto.String(), Usage: "`LEVEL` of confinement (the sandbox): full, restricted, limits, none or auto"}
}

func allowReadFlag() cli.Flag {
	return &cli.StringSliceFlag{Name: "allow-read", Usage: "let the program and its tools read `PATH` as well (repeatable)"}
}

// toggle returns a boolean flag whose help omits the default.
func toggle(name, usage string) cli.Flag {
	return &cli.BoolFlag{Name: name, Usage: usage, DisableDefaultText: true}
}

func (c *console) readCheckSettings(ctx *cli.Context, submitted toolchain.Submission) (checkSettings, error) {
	settings := checkSettings{
		maxJobs: ctx.Int("jobs"), allowRead: ctx.StringSlice("allow-read"),
		chosen: ctx.IsSet("case") || ctx.IsSet("stage"),
		output: ctx.String("output"), text: report.TextOptions{Verbose: ctx.Bool("verbose"), Columns: c.columns()},
	}
	if settings.maxJobs < 1 {
		return settings, usage.Errorf("--jobs is %d; give 1 or more", settings.maxJobs)
	}
	if err := usage.CheckOutputFolder(settings.output); err != nil {
		return settings, err
	}
	var err error
	if settings.format, err = findFormat(ctx.String("format")); err != nil {
		return settings, err
	}
	if settings.confine, err = runner.ParseLevel(ctx.String("confine")); err != nil {
		return settings, usage.Wrap(err)
	}
	if settings.options, err = gradingOptions(ctx); err != nil {
		return settings, err
	}
	if settings.locate, err = config.LocateTime(); err != nil {
		return settings, err
	}
	if ctx.String("config") != "" {
		err = c.useConfig(ctx, &settings, submitted)
		return settings, err
	}
	if settings.course, err = courseOf(ctx, submitted); err != nil {
		return settings, err
	}
	settings.open = newOpener(settings.confine)
	settings.warm = !ctx.Bool("fresh") && !settings.format.runsAll
	if settings.format.runsAll {
		settings.options.StageByStage, settings.options.MostTimeouts, settings.options.Limits.Patience = false, 0, 0
	}
	track, err := trackIn(ctx, config.DialectOfFolder(settings.course))
	if err != nil {
		return settings, err
	}
	err = settings.chooseSuite(ctx, track)
	return settings, err
}

// maxTimeouts is how many cases may reach the time limit before the others are skipped, unless
// --all is given. A program that never ends would take minutes to fail every case.
const maxTimeouts = 2

func gradingOptions(ctx *cli.Context) (grader.Options, error) {
	limits := runner.DefaultLimits()
	limits.CPU = ctx.Duration("timeout")
	if limits.CPU < config.MinTimeout {
		return grader.Options{}, usage.Errorf("--timeout is %v; give %v or more, as in --timeout 10s", limits.CPU, config.MinTimeout)
	}
	limits.Wall = runner.WallFor(limits.CPU)
	options := grader.Options{
		Limits: limits, Strict: ctx.Bool("strict"), FailFast: ctx.Bool("fail-fast"), EvidenceForAll: ctx.Bool("verbose"),
	}
	if ctx.Bool("all") {
		return options, nil
	}
	options.MostTimeouts = maxTimeouts
	options.Limits.Patience = runner.PatienceFor(limits.CPU)
	// Cases that are asked for by name are always run.
	options.StageByStage = !ctx.IsSet("case") && !ctx.IsSet("stage")
	return options, nil
}

// jobs returns the number of runners to open.
func (s checkSettings) jobs() int {
	if s.options.FailFast {
		return 1
	}
	return max(1, min(s.maxJobs, s.suite.Len()))
}
