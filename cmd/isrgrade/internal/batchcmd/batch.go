// Package batchcmd implements "isrgrade batch".
package batchcmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/moodlelogin"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "batch",
		Usage:     "grade a class: every submission in a folder, or on Moodle",
		ArgsUsage: "[DIR]",
		Description: "DIR is the download from your learning platform, as a folder or a .zip file. Each file, folder or archive " +
			"in it is one submission. The layouts of Canvas, Moodle, Blackboard, Brightspace, Sakai, " +
			"Gradescope, GitHub Classroom and Classroom 50 are recognized. " +
			"Without DIR, batch downloads what is new from the Moodle assignment that the key moodle names. " +
			"If a run is interrupted, run the same command again to continue. A run keeps the flags " +
			"of the last one, until you edit their keys in grading.yaml or give --config. Without that file, " +
			"a first run adds the hidden cases of isrgrade init, unless a flag chooses the cases " +
			"or --config is \"\".\n\n" +
			"Example: isrgrade batch submissions -o graded\n" +
			"         isrgrade batch --roster class.csv submissions -o graded\n" +
			"         isrgrade batch -o graded\n\n" +
			"Exit status: 0 if every submission passed, 1 if some failed, 2 for wrong usage, 3 if the " +
			"grader itself failed on some submissions (the others are still graded).",
		Flags:  batchFlags(),
		Action: c.Action(runOrRemember),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	state := session.LoadState(ctx.String("output")) // what the last run stored in the output folder
	if err := state.CheckRelease(); err != nil {
		return usage.Wrap(err)
	}
	cfg, folder, err := readSettings(c, ctx, state)
	if err != nil {
		return err
	}
	if ctx.Bool("print-config") {
		return printConfig(c, cfg, state, ctx.String("output"))
	}
	if file := cfg.AsWritten(); file != nil {
		notes, err := file.CheckOverrides(ctx.String("output"))
		if err != nil {
			return err
		}
		state.Notes = append(state.Notes, notes...)
	}
	if readsMoodle(ctx, cfg) {
		if err := updateMirror(c, ctx, cfg, state); err != nil {
			return err
		}
	}
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	inputs := outfile.Inputs(append(cfg.Files(), state.RosterFile()))
	submissions, remove, err := findSubmissions(ctx, folder, append(inputs, ctx.String("output")))
	defer remove()
	if err != nil {
		return usage.Wrap(err)
	}
	if osfile.IsFile(folder) { // an archive; findSubmissions has checked a folder
		inputs = append(inputs, folder)
	}
	if err := cmp.Or(inputs.CheckFolder(ctx.String("output")), checkNotEmpty(folder, submissions)); err != nil {
		return err
	}
	if err := checkNoPenalty(cfg, submissions); err != nil {
		return err
	}
	plan, err := batchPlan(c, ctx, cfg, state, folder, submissions)
	if err != nil {
		return err
	}
	if cfg.IsEditionOpen() && !state.HasRun() {
		if err := cfg.CheckHandedIn(batch.HandedInSettings(ctx.Context, plan)); err != nil {
			return err
		}
	}
	return grade(c, ctx, cfg, plan, submissions.Layout)
}

// grade carries out the plan, and prints the summary. The argument layout is that of the download.
func grade(c *console.Console, ctx *cli.Context, cfg config.Config, plan batch.Plan, layout string) error {
	if err := moodlelogin.Protect(c, cfg); err != nil {
		return err
	}
	bar := display.NewBatchProgress(c.Stderr)
	plan.Watch = bar.Callbacks()
	result, err := batch.Run(ctx.Context, plan)
	bar.Finish()
	if other, ok := errors.AsType[*batch.OtherExerciseError](err); ok {
		return askWhichExercise(ctx, cfg, other)
	}
	if other, ok := errors.AsType[*session.OtherAssignmentError](err); ok {
		inNewFolder := command(ctx, map[string]string{"output": export.UnusedName(other.Out)}, "only")
		return exit.AskWhichAssignment(other, "nothing is graded", inNewFolder)
	}
	if other, ok := errors.AsType[*manifest.OtherTrackError](err); ok && !ctx.IsSet("track") &&
		slices.Contains(setup.LastFlags(session.LoadState(plan.Out)), "track") {
		err = fmt.Errorf("%w or, if this is the same assignment, give --track %s as before", err, other.Has)
	}
	if err != nil {
		return exit.ClassError(err)
	}
	roster := ctx.String("roster")
	if roster != "" && result.OlderRoster != "" {
		c.PrintNotes([]string{result.OlderRoster})
	}
	if !result.CanFillRoster {
		roster = ""
	}
	if roster != "" {
		result.Summary.Attention = result.Summary.Attention.WithFreshSheet()
	}
	err = c.Print(func(out io.Writer) {
		display.BatchSummary(out, plan.Out, result)
		display.NextStep(out, plan, layout, roster, result.Summary)
	})
	return cmp.Or(err, exit.ClassVerdict(result))
}

// batchPlan returns the plan for grading the submissions that were found in folder. It prints what was
// found, and any notes on the settings.
func batchPlan(
	c *console.Console, ctx *cli.Context, cfg config.Config, state *session.StoredState,
	folder string, found collect.Listing,
) (batch.Plan, error) {
	state.AssignIDs(found.Submissions)
	students, err := matchStudents(cfg, state, found)
	if err != nil {
		return batch.Plan{}, usage.Wrap(err)
	}
	shard, err := selectShard(c, ctx, cfg)
	if err != nil {
		return batch.Plan{}, err
	}
	store := &config.CaseStore{Out: ctx.String("output")}
	cfg.Suites.Store = store
	settings, err := setup.ClassSettings(ctx.Context, cfg, found.Submissions)
	if err != nil {
		return batch.Plan{}, err
	}
	grading, err := setup.NewGrader(ctx.Context, cfg, settings, setup.Request{Command: setup.Batch, Fresh: ctx.Bool("fresh")})
	if err != nil {
		return batch.Plan{}, err
	}
	where := "--site"
	if cfg.Origin("site") == config.FromFile {
		where = cfg.Where("site")
	}
	site, err := cmdflag.SiteOf(where, cfg.Site)
	if err != nil {
		return batch.Plan{}, err
	}
	stored, err := setup.SettingsToStore(cfg.Persistent(), persistentFlags(ctx, cfg), state)
	if err != nil {
		return batch.Plan{}, err
	}
	cfg.Site = site // The next run gets the address in this form, and must not take that for a change.
	stated, err := statedSettings(ctx, cfg, state)
	if err != nil {
		return batch.Plan{}, err
	}
	notes := settingsNotes(ctx, cfg, state, stated)
	display.Submissions(c.Stderr, folder, found)
	exercise := result.WithEdition(fmt.Sprintf("%s (%s)", cfg.Track, grading.Suite.Track().Title), grading.Edition)
	fmt.Fprintf(c.Stderr, "exercise: %s\n%s\n", exercise, settings.PointsLine())
	c.PrintNotes(slices.Concat(notes, state.Notes, store.Notes, settings.Notes, cfg.EditionNotes(),
		cfg.HiddenAdvice()))
	return batch.Plan{
		Site: site, Title: cmp.Or(cfg.Title, defaultTitle(folder, found)), Date: time.Now().Format(time.DateOnly),
		Folder: config.Absolute(found.Folder), Submissions: found.Submissions, Total: settings.Total,
		Late:   settings.Late,
		Roster: students.roster, Gaps: students.unmatched, Mirror: found.Mirror,
		Track: cfg.Track, Tracks: config.FindTrack, Cases: store.Sets, Grading: grading, Warnings: settings.Warnings,
		Shard: shard, Only: ctx.StringSlice("only"), Regrade: ctx.Bool("regrade"), Jobs: settings.Jobs,
		// ToolsMemory is the file that caches the versions of compilers and interpreters between runs.
		Open: console.NewClassOpener(settings.Confine, c.Stderr), ToolsMemory: config.CacheFile("tools.json"),
		Out: ctx.String("output"), Show: settings.Show, Feedback: feedbackPlatform(ctx, state, found),
		Settings: stored, SettingsKept: saysNothingOnGrades(cfg), Stated: stated, TrackIsChosen: ctx.IsSet("track"),
		PersistentShow: result.Show(strings.ToLower(cfg.Persistent().Show)),
		ChangesRuns:    func() bool { return changesRuns(ctx, cfg, state, found.Submissions, grading) },
	}, nil
}

func defaultTitle(folder string, found collect.Listing) string {
	if found.Mirror != nil {
		return found.Mirror.Title
	}
	return filepath.Base(config.Absolute(folder))
}

// findSubmissions finds the submissions in a folder or an archive. The argument except lists the
// instructor's own files, which are skipped when a folder is searched. The caller must call the returned
// function remove when the submissions are no longer needed.
func findSubmissions(
	ctx *cli.Context, folder string, except []string,
) (found collect.Listing, remove func(), err error) {
	if osfile.IsFile(folder) {
		return collect.FindInArchive(folder)
	}
	if found, err = collect.Find(folder, except); err == nil {
		err = found.CheckPlace(folder, ctx.String("output")) // the reports must not end up among the submissions
	}
	return found, found.Remove, err
}

func checkNotEmpty(folder string, found collect.Listing) error {
	switch {
	case len(found.Submissions) > 0:
		return nil
	case found.Mirror != nil:
		const text = "nobody has handed in a file for %q on Moodle, so there is nothing to grade"
		return usage.Errorf(text, found.Mirror.Title)
	case len(found.TextSubmissions) > 0: // the students typed text into the platform instead of uploading files
		// The message gives the first of these students as an example, under the label that the reports would use.
		example := collect.AddTextSubmissions(found.TextSubmissions[:1], nil, nil).Missing[0].Label()
		return usage.Errorf("no student in %s handed in a file that can be graded (%s); let the assignment take file uploads", folder, textfmt.Visible(example))
	default:
		return usage.Errorf("there is no submission in %s; put each there as a file, a folder or an archive", folder)
	}
}

// selectShard returns the part of the class that this process grades. It is selected by --shard or, without
// that flag, by the environment variables of a job scheduler such as Slurm.
func selectShard(c *console.Console, ctx *cli.Context, cfg config.Config) (manifest.Shard, error) {
	if text := ctx.String("shard"); text != "" {
		shard, err := manifest.ParseShard(text)
		return shard, cmp.Or(usage.Wrap(err), checkShardsAgree(ctx, cfg, shard))
	}
	shard, variable, err := batch.ShardOfTask(os.LookupEnv, ctx.String("output"))
	if err != nil {
		return shard, usage.Wrap(err)
	}
	if variable != "" {
		fmt.Fprintf(c.Stderr, "grading shard %s, as %s says (--shard 1/1 grades all)\n", shard, variable)
	}
	return shard, checkShardsAgree(ctx, cfg, shard)
}
