package main

import (
	"bufio"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/class"
	"isrgrade/grader/report"
)

func (c *console) batchCommand() *cli.Command {
	return &cli.Command{
		Name:      "batch",
		Usage:     "grade a class: every submission in a folder",
		ArgsUsage: "DIR",
		Description: "DIR is the download from your learning platform, as a folder or a .zip file. Each file, folder or archive " +
			"in it is one submission. The layouts of Canvas, Moodle, Blackboard, Brightspace, Sakai, " +
			"Gradescope, GitHub Classroom and Classroom 50 are recognized. " +
			"If a run is interrupted, run the same command again to continue. Without --config and without flags " +
			"that say how to grade, a run keeps the settings of the last one.\n\n" +
			"Example: isrgrade batch submissions -o graded\n" +
			"         isrgrade batch --roster class.csv --hidden-seed 2024 \\\n" +
			"             --show hint submissions -o graded\n\n" +
			"Exit status: 0 if every submission passed, 1 if some failed, 2 for wrong usage, 3 if the " +
			"grader itself failed on some submissions (the others are still graded).",
		Flags:  batchFlags(),
		Action: c.batch,
	}
}

func (c *console) batch(ctx *cli.Context) error {
	memory := class.Recall(ctx.String("output"))
	cfg, err := batchConfig(ctx, memory)
	if err != nil {
		return err
	}
	if ctx.Bool("print-config") {
		return cfg.Print(c.out)
	}
	folder, err := oneFolder(ctx)
	if err != nil {
		return err
	}
	defer c.cleanup.hold()()
	own := []string{ctx.String("output"), ctx.String("config"), cfg.Roster, memory.RosterFile(), cfg.Suites.Cases, cfg.Suites.Hidden.Dir, cfg.DialectFile()}
	submissions, remove, err := findSubmissions(ctx, folder, own)
	defer remove()
	if err != nil {
		return usage.Wrap(err)
	}
	plan, err := c.planOf(ctx, cfg, memory, folder, submissions)
	if err != nil {
		return err
	}
	bar := display.NewBatchProgress(c.err)
	plan.Watch = bar.Callbacks()
	result, err := class.Run(ctx.Context, plan)
	bar.Finish()
	if err != nil {
		return classError(err)
	}
	out := bufio.NewWriter(c.out)
	display.BatchSummary(out, plan.Out, result)
	if plan.Feedback != "" {
		display.Feedback(out, plan, result.NoFeedback)
	}
	if err := flush(out); err != nil {
		return err
	}
	return classVerdict(result.Summary)
}

// foundClass holds the submissions found in the folder given to batch, together with the class's roster
// and the overrides (the instructor's manual changes to grades).
type foundClass struct {
	class.Class
	students  *class.Roster // nil without a roster
	gaps      *grader.RosterGaps
	overrides class.Overrides
}

func (c *console) planOf(ctx *cli.Context, cfg config.Config, memory *class.Memory, folder string, submissions class.Class) (class.Plan, error) {
	found, err := findClass(folder, submissions)
	if err != nil {
		return class.Plan{}, err
	}
	if err := found.addRosterAndOverrides(ctx, cfg, memory); err != nil {
		return class.Plan{}, usage.Wrap(err)
	}
	shard, err := c.shard(ctx)
	if err != nil {
		return class.Plan{}, err
	}
	store := &config.CaseStore{Out: ctx.String("output")}
	cfg.Suites.Store = store
	settings, grading, err := classGrader(ctx, cfg, found.Entries)
	if err != nil {
		return class.Plan{}, err
	}
	grading.Locate, grading.Toolchain.AllowRead = ctx.Bool("locate"), allowedPaths(ctx)
	if grading.LocateTime, err = config.LocateTime(); err != nil {
		return class.Plan{}, err
	}
	address, err := siteOf(ctx)
	if err != nil {
		return class.Plan{}, err
	}
	stored, err := settingsToStore(ctx, cfg)
	if err != nil {
		return class.Plan{}, err
	}
	memory.NoteSuite(grading.Suite)
	display.Submissions(c.err, folder, found.Class)
	for _, note := range slices.Concat(memory.Notes, store.Notes, settings.Notes) {
		fmt.Fprintf(c.err, "note: %s\n", report.Visible(note))
	}
	if !ctx.IsSet("title") {
		cfg.Title = cmp.Or(cfg.Title, memory.Title())
	}
	return class.Plan{
		Site: address, Title: cmp.Or(cfg.Title, filepath.Base(config.Absolute(folder))), Date: time.Now().Format(time.DateOnly),
		Folder: config.Absolute(found.Folder), Entries: found.Entries, Roster: found.gaps, Students: found.students, Overrides: found.overrides,
		Out: ctx.String("output"), Show: settings.Show, Shard: shard,
		Only: ctx.StringSlice("only"), Regrade: ctx.Bool("regrade"), Jobs: settings.Jobs,
		Open: newClassOpener(settings.Confine, c.err), ToolsMemory: cacheFile("tools.json"),
		Track: cfg.Track, Tracks: config.FindTrack, Cases: store.Sets, Feedback: class.Platform(strings.ToLower(ctx.String("feedback"))),
		Grading: grading, Settings: stored, SettingsKept: !statesSettings(ctx), Warnings: settings.Warnings,
	}, nil
}

func oneFolder(ctx *cli.Context) (string, error) {
	if ctx.NArg() != 1 {
		return "", usage.Errorf("%d folders given; give the one with the submissions, as in: isrgrade batch submissions -o graded", ctx.NArg())
	}
	if ctx.String("output") == "" {
		return "", usage.Errorf("no output folder given; add -o, as in: isrgrade batch %s -o graded", ctx.Args().First())
	}
	folder := ctx.Args().First()
	info, err := os.Stat(folder)
	if err != nil {
		return "", usage.Errorf("read the submissions: %w", err)
	}
	if !info.IsDir() && !class.IsArchive(folder) {
		return "", usage.Errorf("%s is not a folder or an archive; give the download from the platform, or its folder", folder)
	}
	return folder, nil
}

// findSubmissions finds the submissions in a folder or an archive. The argument except lists the
// instructor's own files, which are skipped when a folder is searched. The caller must call the returned
// function remove when the submissions are no longer needed.
func findSubmissions(ctx *cli.Context, folder string, except []string) (found class.Class, remove func(), err error) {
	if info, err := os.Stat(folder); err == nil && !info.IsDir() {
		return class.FindInArchive(folder)
	}
	if found, err = class.Find(folder, except); err == nil {
		err = found.CheckPlace(folder, ctx.String("output"))
	}
	return found, found.Remove, err
}

func findClass(folder string, submissions class.Class) (foundClass, error) {
	found := foundClass{Class: submissions}
	if len(found.Entries) == 0 && len(found.Typed) > 0 {
		return found, usage.Errorf("no student in %s handed in a file that can be graded (%s); let the assignment take file uploads", folder,
			report.Visible(class.TellTyped(found.Typed[:1], nil, nil).Missing[0].Label()))
	}
	if len(found.Entries) == 0 {
		return found, usage.Errorf("there is no submission in %s; put each there as a file, a folder or an archive", folder)
	}
	return found, nil
}

// shard returns the part of the class that this process grades. It is selected by --shard or, without
// that flag, by the environment variables of a job scheduler such as Slurm.
func (c *console) shard(ctx *cli.Context) (class.Shard, error) {
	if text := ctx.String("shard"); text != "" {
		shard, err := class.ParseShard(text)
		return shard, usage.Wrap(err)
	}
	shard, variable, err := class.ShardOfTask(os.LookupEnv, ctx.String("output"))
	if err != nil {
		return shard, usage.Wrap(err)
	}
	if variable != "" {
		fmt.Fprintf(c.err, "grading shard %s, as %s says (--shard 1/1 grades all)\n", shard, variable)
	}
	return shard, nil
}

// cacheFile returns a path in the user's cache folder, or "" if there is no such folder.
func cacheFile(name string) string {
	folder, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(folder, "isrgrade", name)
}
