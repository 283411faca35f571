// Package gencmd implements "isrgrade gen".
package gencmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cases/vary"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "gen",
		Usage: "generate new random test cases",
		Description: "With --vary, each built-in case is written again with other ids, names, times and offsets. " +
			"These variations test what the built-in cases test.\n\n" +
			"Without it, the cases aim only at the catalogue of mistakes: each mistake fails one of them, and no two " +
			"give the same output on all of them. If the cases miss a mistake that the stage can expose, " +
			"gen still writes them, and exits with status 1. Other wrong programs may pass them.\n\n" +
			"The same seed and flags give the same files on every machine; with --vary, only within a release.\n\n" +
			"Example: isrgrade gen --vary --seed 7 -o my-traces\n" +
			"         isrgrade check --cases my-traces leader.py\n" +
			"         isrgrade gen --seed 7 --count 20 --pairs -o tests",
		Flags: []cli.Flag{
			cmdflag.Seed(),
			cmdflag.Toggle("vary", "write a variation of each built-in case"),
			&cli.StringFlag{Name: "cases", Usage: "with --vary: vary the cases in `DIR` (or one file) instead"},
			&cli.IntFlag{Name: "count", Usage: "`NUMBER` of traces", DefaultText: "as few as needed"},
			&cli.StringFlag{Name: "stage", Usage: "use only the rules up to and including the stage `ID`"},
			&cli.StringSliceFlag{
				Name: "mistakes", Aliases: []string{"mistake"},
				Usage: "aim at these mistakes or groups of mistakes, `ID,...`; with the id of a stage, " +
					"write short cases for its main mistakes, as in cases matrix",
			},
			&cli.IntFlag{Name: "followers", Usage: "`NUMBER` of followers in every trace", DefaultText: "mixed"},
			&cli.IntFlag{Name: "commands", Usage: "at most this `NUMBER` of commands per trace", DefaultText: strconv.Itoa(gen.MaxCommands)},
			cmdflag.Config(), cmdflag.Track(), cmdflag.Dialect(),
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write the cases to `DIR`"},
			cmdflag.Toggle("pairs", "write 1.in, 1.out, 2.in, ... for another judge; always on if --dialect is not handout"),
		},
		BashComplete: cmdflag.Completer(c, nil, map[string]func() []string{
			"stage":    cmdflag.TrackWords(c, cmdflag.StageIDs),
			"mistakes": cmdflag.TrackWords(c, cmdflag.MistakeIDs),
		}),
		Action: c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	if err := chooseOutput(c, ctx); err != nil {
		return err
	}
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{})
	if err != nil {
		return err
	}
	options, err := genOptions(ctx, &track.Track)
	if err != nil {
		return err
	}
	if err := cfg.CheckGenerated(options.Seed, ctx.String("output")); err != nil {
		return err
	}
	// The name of a pair has no folder, but these cases must be in that of their stage.
	output := ctx.String("output")
	if options.Focused && writesPairs(ctx, track) && !strings.Contains(output, options.Stage) {
		_ = ctx.Set("output", filepath.Join(output, options.Stage)) // any text is valid for this flag
	}
	var generated []cases.Case
	if ctx.Bool("vary") {
		generated, err = genVariations(c, ctx, cfg, track, options)
	} else {
		generated, err = genForCatalogue(c, ctx, track, options)
		err = withSizeAdvice(err)
	}
	if errors.Is(err, export.ErrOtherFiles) {
		return withNextStep(err, ctx, &track.Track, options, generated)
	}
	if err != nil && !errors.Is(err, exit.ErrNotPassed) {
		return err
	}
	c.PrintNotes(assignmentNote(ctx, cfg, track, options.Seed, generated))
	if !ctx.IsSet("seed") {
		fmt.Fprintf(c.Stderr, "to get these cases again, add --seed %d to the same command\n", options.Seed)
	}
	return err
}

// chooseOutput checks --output. An argument takes the place of that flag, unless it could be meant as a number, a track,
// a stage, a mistake or the cases to vary.
func chooseOutput(c *console.Console, ctx *cli.Context) error {
	name, hasOutput := ctx.Args().First(), ctx.String("output") != ""
	switch {
	case ctx.String("output") == "-" || name == "-":
		return usage.Errorf("gen writes several files, so it cannot write to standard output; " +
			"name a folder, as in -o my-traces")
	case ctx.NArg() == 0 && hasOutput:
		return nil
	case ctx.NArg() == 0:
		return usage.Errorf("gen needs --output: the folder for the trace files, as in %s",
			suggest.Command("%s -o my-traces", c.Args[1:]))
	case ctx.NArg() == 1 && !hasOutput && isOnlyNewFolder(name):
		return ctx.Set("output", name)
	default:
		return usage.Errorf("gen takes no argument, but %q is given; name the new folder with -o, the cases to vary with "+
			"--cases, the exercise with --track, and a number with --count or --seed; "+
			"a name with spaces needs quotes", name)
	}
}

func isOnlyNewFolder(name string) bool {
	if _, err := os.Lstat(name); err == nil || strings.Trim(name, "0123456789") == "" || name == "help" || name == "vary" {
		return false
	}
	return !slices.ContainsFunc(tracks.All(), func(track cases.Track) bool {
		return track.ID == name || track.StageIndex(name) >= 0 || track.Find(name) >= 0
	})
}

// casesToVary loads the cases of which "gen --vary" writes variations. It also returns the track in the dialect that the
// variations are to be written in. That is the dialect of the settings or, if they name none, the one that the cases
// are written in.
func casesToVary(cfg config.Config, track *cases.Track) ([]cases.Case, *cases.Track, error) {
	if cfg.Dialect == "" {
		return config.LoadAsWritten(track, cfg.Suites.Cases)
	}
	found, err := config.LoadCases(track, cfg.Suites.Cases)
	return found, track, err
}

func genVariations(
	c *console.Console, ctx *cli.Context, cfg config.Config, exercise *gen.Exercise, options gen.Options,
) ([]cases.Case, error) {
	originals, track, err := casesToVary(cfg, &exercise.Track)
	if err != nil {
		return nil, err
	}
	originals = slices.DeleteFunc(originals, func(c cases.Case) bool {
		return options.Stage != "" && (c.Stage == cases.OwnStage || track.StageIndex(c.Stage) > track.StageIndex(options.Stage))
	})
	if len(originals) == 0 {
		return nil, usage.Errorf("--stage selects no case: none is in the folder %s or in that of an earlier stage; "+
			"omit --stage", options.Stage)
	}
	variations, err := vary.Cases(ctx.Context, track, originals, options.Seed)
	if err != nil {
		return nil, err
	}
	if err := writeVariations(c, ctx, exercise, variations); err != nil {
		return variations, err
	}
	unchanged := vary.Unchanged(originals, variations)
	written := textfmt.Plural(len(variations)-len(unchanged), "variation", "variations")
	fmt.Fprintln(c.Stderr, whatWasWritten(ctx, track, options.Seed, written))
	for _, name := range unchanged {
		fmt.Fprintf(c.Stderr, "  could not vary %s, so it is written with the same input\n", textfmt.Visible(name))
	}
	if track != &exercise.Track {
		c.PrintNotes([]string{"The variations are in the dialect " + track.DialectName() + ", like their originals."})
	}
	if cfg.Suites.Cases != "" { // An author cannot change the built-in cases.
		c.PrintNotes(config.PartlyVariedNotes(track, originals, variations))
	}
	c.PrintNotes(config.Remarks(track, grader.StageParts(track, originals)))
	return variations, nil
}

// writeVariations writes variations into --output. Their originals could be read, but may have had no replies, so it
// leaves those out if the files would be too large with them.
func writeVariations(c *console.Console, ctx *cli.Context, track *gen.Exercise, variations []cases.Case) error {
	err := writeCases(c, ctx, track, variations, nil)
	if !errors.Is(err, errTooLarge) {
		return err
	}
	for _, variation := range variations {
		for i := range variation.Trace.Steps {
			variation.Trace.Steps[i].Replies = nil
		}
	}
	err = writeCases(c, ctx, track, variations, nil)
	if errors.Is(err, errTooLarge) {
		return usage.Errorf("%w; vary fewer or shorter cases", err)
	}
	if err == nil {
		c.PrintNotes([]string{"The files have no replies, which would make them too large; grading computes them."})
	}
	return err
}

func genForCatalogue(
	c *console.Console, ctx *cli.Context, track *gen.Exercise, options gen.Options,
) ([]cases.Case, error) {
	if err := checkExpectedSize(track, options, writesPairs(ctx, track)); err != nil {
		return nil, err
	}
	options.Progress = progressLines(c.Stderr, 2*time.Second)
	result, err := gen.Suite(ctx.Context, track, options)
	if errors.As(err, new(*gen.OptionError)) {
		return nil, usage.Wrap(err)
	}
	if err != nil {
		return nil, fmt.Errorf("generate the cases: %w", err)
	}
	earlier, err := earlierSuite(ctx, track, options, result.Cases)
	if err != nil {
		return result.Cases, err
	}
	if err := writeCases(c, ctx, track, result.Cases, earlier); err != nil {
		return result.Cases, err
	}
	written := textfmt.Plural(len(result.Cases), "trace", "traces")
	display.Generated(c.Stderr, whatWasWritten(ctx, &track.Track, options.Seed, written), result)
	if options.Focused {
		fmt.Fprintln(c.Stderr, aimOf(result))
	}
	if len(result.Cases) < options.Count {
		const text = "note: no further trace of at most %d commands was found that exposes one of these mistakes; " +
			"give a larger --commands, or other --mistakes\n"
		fmt.Fprintf(c.Stderr, text, cmp.Or(options.Commands, gen.MaxCommands))
	}
	if track.Untargeted != "" && !options.Focused {
		fmt.Fprintln(c.Stderr, track.Untargeted)
	}
	if track.MaxCommands > 0 && options.Commands > track.MaxCommands {
		fmt.Fprintf(c.Stderr, "note: a random trace of %s has at most %d commands, so --commands %d makes none longer\n", track.ID, track.MaxCommands, options.Commands)
	}
	for _, warning := range config.BeyondLimits(&track.Track, result.Cases) {
		fmt.Fprintln(c.Stderr, warning, "Give a smaller --commands.")
	}
	if !result.Complete() { // some mistake is not exposed, or not told apart from another
		return result.Cases, exit.ErrNotPassed
	}
	return result.Cases, nil
}

// progressLines returns a [gen.Options.Progress] that prints a line whenever the interval has passed.
func progressLines(out io.Writer, interval time.Duration) func(tried int) {
	last := time.Now()
	return func(tried int) {
		if time.Since(last) >= interval {
			fmt.Fprintf(out, "choosing the cases: random trace %d\n", tried)
			last = time.Now()
		}
	}
}

// writeCases writes a suite into --output. The argument earlier is the result of [earlierSuite].
func writeCases(c *console.Console, ctx *cli.Context, track *gen.Exercise, all, earlier []cases.Case) error {
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	asPairs := writesPairs(ctx, track)
	files := export.SuiteFiles(all, asPairs)
	if err := checkSize(files); err != nil {
		return err
	}
	// Pairs are named only by number, so add an index that says which case each of them is a variation of.
	if asPairs && ctx.Bool("vary") {
		files = append(files, export.PairIndex(all))
	}
	edited, err := export.WriteSuite(ctx.Context, ctx.String("output"), files, export.SuiteFiles(earlier, asPairs),
		&track.Track)
	for _, name := range edited {
		fmt.Fprintf(c.Stderr, "%s was edited, and is left as it is\n", textfmt.Visible(name))
	}
	return err
}

// writesPairs reports whether the cases are written as N.in and N.out, instead of trace files.
func writesPairs(ctx *cli.Context, track *gen.Exercise) bool {
	return ctx.Bool("pairs") || track.Dialect != nil
}

func genOptions(ctx *cli.Context, track *cases.Track) (gen.Options, error) {
	if ctx.IsSet("cases") && !ctx.Bool("vary") {
		return gen.Options{}, usage.Errorf("--cases names the cases to vary; add --vary, or omit --cases")
	}
	for _, name := range []string{"count", "followers", "commands", "mistakes"} {
		if ctx.IsSet(name) && ctx.Bool("vary") {
			return gen.Options{}, usage.Errorf("--%s does not work with --vary, which keeps the brokers and commands of each case; omit one of the two", name)
		}
		if ctx.IsSet(name) && ctx.Value(name) == 0 {
			return gen.Options{}, usage.Errorf("--%s is 0; give 1 or more, or omit the flag", name)
		}
	}
	options := gen.Options{
		Seed: cmdflag.SeedOf(ctx), Count: ctx.Int("count"), Followers: ctx.Int("followers"), Commands: ctx.Int("commands"),
	}
	if name := ctx.String("stage"); name != "" {
		stages, err := config.ChooseStages(track, []string{name})
		if err != nil {
			return options, err
		}
		options.Stage = stages[0]
	}
	if ids := strings.Join(ctx.StringSlice("mistakes"), ","); ids != "" {
		return withMistakes(options, track, strings.Split(ids, ","))
	}
	return options, nil
}
