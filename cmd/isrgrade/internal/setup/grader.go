package setup

import (
	"context"
	"os"
	"sync"

	"isrgrade/cases/dialect"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/submission"
	"isrgrade/reference"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// ClassSettings returns the settings and the suite for other people's submissions. The commands "batch", "autograde"
// and "check --config" all call it, so that they give the same score. The submissions only choose the default dialect.
func ClassSettings(ctx context.Context, cfg config.Config, submissions []collect.Submission) (config.Settings, error) {
	cfg.DefaultDialect = reference.Handout
	if cfg.Dialect == "" && collect.MostlyCourse(submissions) {
		cfg.DefaultDialect = dialect.Course
	}
	return cfg.Settings(ctx)
}

// A Command is one of the commands that grade.
type Command int

const (
	Batch        Command = iota
	Autograde            // grades one submission on a platform
	CheckAsBatch         // check with --config, whose score must equal that of Batch
	CheckLocally         // check without --config, in which users check their own program
)

// A Request holds the part of a command line that is not a setting.
type Request struct {
	Command Command
	Fresh   bool // every case needs a process of its own
	// ShowsHidden is set if a platform tells students at once which hidden cases have failed. If it does not, the
	// diagnosis of Autograde uses only the visible cases, so that its hints reveal nothing about the hidden ones.
	ShowsHidden bool

	// Only check has the rest.
	Selection    *grader.Suite // the cases of --case and --stage; nil without these flags
	OtherDialect func() (submission.OtherDialect, error)
	// IsGrade is set if the report of a local check may serve as a grade, so its runs are confirmed like Batch's.
	IsGrade bool

	RunsAll, FailFast, Verbose, ShowFix, AllowEdits, DiffOnly bool
}

// NewGrader returns the Grader of a command. All differences between the commands' graders are in this file.
func NewGrader(ctx context.Context, cfg config.Config, settings config.Settings, r Request) (g submission.Grader, err error) {
	isLocal := r.Command == CheckLocally
	isCheck := isLocal || r.Command == CheckAsBatch
	g = submission.Grader{
		Suite: settings.Suite, Options: r.options(ctx, settings), Version: console.Version,
		Edition: cfg.EditionInUse(),
		Local:   isLocal, MissingIsZero: r.Command == CheckAsBatch, ReadSettings: config.ReadHandedIn,
		Toolchain: toolchain.Options{AllowRead: cfg.AllowRead},

		Locate:  isCheck && !r.DiffOnly || r.Command == Batch && cfg.Locate,
		ShowFix: r.ShowFix, AllowEdits: r.AllowEdits,
		Starter: StarterTexts(*settings.Suite.Track()),

		TrackIsChosen: isLocal && cfg.Origin("track") != config.FromDefault, OtherDialect: r.OtherDialect,
	}
	if r.Selection != nil {
		g.Suite, g.Whole = r.Selection, settings.Suite
	} else { // failing a few selected cases is no sign of a wrong track
		g.Elsewhere = sync.OnceValues(func() ([]submission.OtherTrack, error) { return config.OtherTracks(cfg.Track) })
	}
	if r.Selection == nil && !g.TrackIsChosen {
		g.OtherCommands = sync.OnceValue(func() []string { return config.OtherCommands(cfg.Track) })
	}
	if !isLocal {
		g.Seed, g.PublicDigests = settings.Seed, cfg.PublicDigests(settings)
		g.OtherDialect = config.OtherDialect(settings.Suite)
		g.Toolchain, err = sharedToolchain(cfg.AllowRead)
	}
	if err == nil && r.Command != Autograde {
		g.LocateTime, err = config.LocateTime()
	}
	if err == nil && isCheck {
		g.LocateWait, err = config.LocateWait()
	}
	return g, err
}

// MaxTimeouts is how many cases of a local check may reach the time limit before the others are skipped, unless
// --all is given. A program that never ends would take minutes to fail every case.
const MaxTimeouts = 2

func (r Request) options(ctx context.Context, settings config.Settings) grader.Options {
	options := settings.Options
	switch r.Command {
	case Autograde:
		// Give up early on a program that blocks, so that a few such cases cannot use up the time for the others.
		options.Limits.Patience = runner.PatienceFor(options.Limits.CPU)
		options.PairVariations, options.DiagnoseVisibleOnly = true, !r.ShowsHidden
		options.EvidenceForAll = true // a platform shows each failed case on its own
	case CheckAsBatch:
		options.EvidenceForAll = true
	case CheckLocally:
		options = grader.Options{Limits: options.Limits, Strict: options.Strict, EvidenceForAll: r.Verbose}
		options.IsGrade = r.IsGrade
	}
	if r.Command == CheckLocally && !r.RunsAll {
		options.MaxTimeouts = MaxTimeouts
		options.Limits.Patience = runner.PatienceFor(options.Limits.CPU)
	}
	options.FailFast = r.FailFast
	options.DiffOnly = r.DiffOnly
	options.ForInstructor = r.Command != CheckLocally
	if !r.Fresh {
		options.OpenWarm = console.WarmOpener(ctx, settings.Confine)
	}
	return options
}

// sharedToolchain returns the build options for grading other people's submissions. All submissions share
// the compilers and interpreters that are found on the grader's PATH.
func sharedToolchain(allowed []string) (toolchain.Options, error) {
	for _, path := range allowed { // report a bad path once, instead of failing every submission
		if _, err := os.Stat(path); err != nil {
			return toolchain.Options{}, usage.Errorf("--allow-read: %w; name a file or folder that exists", err)
		}
	}
	return toolchain.Options{Tools: toolchain.NewTools(os.Getenv("PATH")), AllowRead: allowed}, nil
}
