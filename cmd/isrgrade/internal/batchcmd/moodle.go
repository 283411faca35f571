package batchcmd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/moodlelogin"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/session"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
)

// readsMoodle reports whether the submissions come from Moodle, because the settings name an assignment there, and the
// command line names no folder.
func readsMoodle(ctx *cli.Context, cfg config.Config) bool {
	return ctx.NArg() == 0 && cfg.Moodle != ""
}

// mirrorFolder takes the place of submissionsFolder for a run that reads Moodle.
func mirrorFolder(ctx *cli.Context) (string, error) {
	if ctx.String("output") == "" {
		return "", usage.Errorf("no output folder given; add -o, as in: %s", suggest.Example("batch -o graded"))
	}
	return collect.MirrorOf(ctx.String("output")), nil
}

// updateMirror logs in, and downloads what is new. It first makes the checks that need no submissions.
func updateMirror(c *console.Console, ctx *cli.Context, cfg config.Config, state *session.StoredState) error {
	out := ctx.String("output")
	address, _ := moodle.ParseAddress(cfg.Moodle) // an error is for the login to report
	if err := state.CheckMoodle(address.String()); err != nil && address.Site != "" {
		return usage.Wrap(err)
	}
	if err := outfile.Inputs(cfg.Files()).CheckFolder(out); err != nil {
		return err
	}
	shard, err := selectShard(c, ctx, cfg)
	if err != nil {
		return err
	}
	if !shard.IsWhole() {
		const text = "all shards must grade the same submissions, so give them a folder; batch without shards " +
			"downloads the class into %s, also if --only lets it grade just one student"
		return usage.Errorf(text, collect.MirrorOf("OUT"))
	}
	worksheet, err := worksheetOf(cfg)
	if err != nil {
		return usage.Wrap(err)
	}
	session, err := moodlelogin.Open(ctx.Context, c, moodlelogin.TargetOf(cfg))
	if err != nil {
		return err
	}
	fmt.Fprintf(c.Stderr, "reading the class from %s\n", session.Address)
	progress := display.NewBatchProgress(c.Stderr)
	defer progress.Finish()
	from := mirror.Source{Client: session.Client, Address: session.Address, Progress: progress.Downloaded}
	from.Worksheet = worksheet
	err = moodlelogin.Explain(exit.ClassError(batch.UpdateMirror(ctx.Context, out, from)))
	if errors.As(err, new(moodle.Error)) && !errors.As(err, new(usage.Error)) {
		return fmt.Errorf("%w; no result has changed, and the same command goes on from here", err)
	}
	return err
}

// worksheetOf returns the roster if that is a grading worksheet, and otherwise the zero value. The mirror keeps what it
// takes from one, so that of the last run is not read again.
func worksheetOf(cfg config.Config) (mirror.Worksheet, error) {
	if cfg.Roster == "" || cfg.Origin("roster") == config.FromLastRun {
		return mirror.Worksheet{}, nil
	}
	roster, err := collect.ReadRoster(cfg.Roster)
	if err != nil && cfg.Origin("roster") == config.FromFlag {
		return mirror.Worksheet{}, err
	}
	if err != nil || !roster.IsWorksheet() { // A settings file may still name the roster of the route with files.
		return mirror.Worksheet{}, nil
	}
	saved := time.Now().Add(-osfile.Age(cfg.Roster))
	return mirror.Worksheet{Rows: roster.Listed().List().Students, Saved: saved}, nil
}

// mirrorStudents returns the students as Moodle lists them, which takes the place of any other roster.
func mirrorStudents(
	cfg config.Config, state *session.StoredState, found collect.Listing,
) (s studentRecords, err error) {
	if cfg.Roster != "" {
		const text = "the students come from Moodle, so the roster %s counts only if it is a grading worksheet, " +
			"and only for lateness that the web service hides"
		state.Notes = append(state.Notes, fmt.Sprintf(text, cfg.Roster))
	}
	s.roster, s.unmatched, err = found.MirrorRoster()
	return s, err
}

// checkNoPenalty refuses a late rule for an assignment in which Moodle deducts points for late work itself.
func checkNoPenalty(cfg config.Config, found collect.Listing) error {
	hasPenalty := func(s collect.Submission) bool { return s.Late.PlatformDeducts }
	if cfg.Late == (config.Late{}) || !slices.ContainsFunc(found.Submissions, hasPenalty) {
		return nil
	}
	return moodlelogin.TwoPenalties(cmp.Or(cfg.SettingsFile(), config.FileName))
}
