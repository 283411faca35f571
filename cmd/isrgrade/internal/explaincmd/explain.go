// Package explaincmd implements "isrgrade explain".
package explaincmd

import (
	"bufio"
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/traceinput"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/reference"
	"isrgrade/runner/toolchain"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "explain",
		Usage:     "explain a stage, a mistake, or each reply to a trace",
		ArgsUsage: "[NAME]",
		Description: "NAME is a stage, a rule, a mistake, a case, a test of the course or a trace file; without it, a " +
			"trace is read from standard input. For a stage, prints its rule and explains one of its " +
			"cases. For each command of a trace, shows which rules apply, with the numbers filled in, " +
			"and the correct reply.\n\n" +
			"Example: isrgrade explain 3-shrink\n" +
			"         isrgrade explain no-second-branch\n" +
			"         isrgrade explain exactly-lag-max\n" +
			"         isrgrade explain tests/10-replication/1\n" +
			"         isrgrade explain --state trace.txt",
		Flags: []cli.Flag{
			cmdflag.Config(), cmdflag.Track(), cmdflag.Dialect(),
			cmdflag.Toggle("state", "also print the variables of a right program after each command"),
		},
		BashComplete: cmdflag.Completer(c, cmdflag.TrackWords(c, explainableNames), nil),
		Action:       c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{Near: "."})
	if err != nil {
		return err
	}
	name := ctx.Args().First()
	if name == "" && c.ReadsTerminal() {
		return usage.Errorf("explain takes %s, or a trace file; give - to type a trace", explainableKinds(track))
	}
	buffer := bufio.NewWriterSize(c.Stdout, console.BufferSize)
	out := display.Output{Writer: buffer, ShowsState: ctx.Bool("state")}
	if ctx.NArg() == 1 && name != "" && name != "-" && !osfile.IsFile(traceinput.File(name)) {
		err = explainName(ctx, out, cfg, track, strings.TrimSuffix(name, "?")) // the class page marks a likely mistake with "?"
	} else {
		err = traceinput.Read(c, ctx, cfg, func(trace *traceinput.Stream) error {
			explainer := display.NewExplainer(out, trace.Track.Model, trace.Config)
			for trace.Next() {
				explainer.Step(trace.Step())
			}
			return nil
		})
	}
	if err != nil {
		return err
	}
	return console.Flush(buffer)
}

// explainName explains the stage, mistake or case of that name. Reports print names without their track.
// So if exactly one other track has the name, that track is used, unless the user chose a track or a
// dialect.
func explainName(ctx *cli.Context, out display.Output, cfg config.Config, track *gen.Exercise, name string) error {
	if found, ok := traceinput.FindCase(ctx, cfg, name); ok {
		display.Trace(out, found.Trace)
		return nil
	}
	if write := findExplanation(ctx, track, name); write != nil {
		return write(out)
	}
	var others []string
	var write func(display.Output) error
	for _, other := range tracks.Exercises() {
		if found := findExplanation(ctx, &other, name); found != nil && other.ID != track.ID {
			others, write = append(others, other.ID), found
		}
	}
	switch {
	case len(others) == 1 && cfg.Origin("track") == config.FromDefault && cfg.Dialect == "":
		return write(out)
	case len(others) > 0:
		return usage.Errorf("the track %s has no %q; choose a track that has it (%s), as in: %s",
			track.ID, name, strings.Join(others, ", "), suggest.Command("explain --track %s %s", others[0], name))
	}
	near := reference.Nearest(name, explainableNames(&track.Track))
	_, err := track.ParseMutations(name)
	if unknown, ok := errors.AsType[reference.UnknownMistakeError](err); ok {
		near = cmp.Or(near, unknown.Near) // this knows the common names too
	}
	return usage.Errorf("%s: cannot read this trace: no file, stage, mistake or case has this name%s; give a trace file, %s",
		name, usage.DidYouMean(near), explainableKinds(track))
}

// findExplanation returns a function that explains name, or nil if the track has nothing of that name.
func findExplanation(ctx *cli.Context, track *gen.Exercise, name string) func(display.Output) error {
	found, err := track.BuiltIn()
	if err != nil {
		return func(display.Output) error { return err }
	}
	if chosen, err := config.ChooseCases(&track.Track, found, []string{name}); err == nil {
		return func(out display.Output) error { display.Trace(out, chosen[0].Trace); return nil }
	}
	if ids, err := config.ChooseStages(&track.Track, []string{name}); err == nil {
		found = slices.DeleteFunc(found, func(c cases.Case) bool { return c.Stage != ids[0] })
		return func(out display.Output) error {
			display.Stage(out, track.Stages[track.StageIndex(ids[0])], found)
			return nil
		}
	}
	// Inside a folder of the course "Build Kafka", the course's own tests form an extra stage.
	if folder := toolchain.CourseAround("."); name == program.CourseTestsID && folder != "" && track.DialectName() == dialect.Course {
		found, _ = dialect.CourseTests(&track.Track, folder)
		stage := cases.Stage{ID: program.CourseTestsID, Title: program.CourseTestsTitle, Rule: "These tests give no points here, and need no rule beyond those of the other stages."}
		return func(out display.Output) error { display.Stage(out, stage, found); return nil }
	}
	// Look for the mistake in the track's default dialect. Another dialect's catalogue omits the mistakes that it accepts as
	// correct.
	fullTrack, _ := tracks.Find(track.ID)
	if _, err := fullTrack.ParseMutations(name); err == nil {
		return func(out display.Output) error { return display.MistakeByID(ctx.Context, out, track, name) }
	}
	if rule, found := display.FindRule(track, name); found {
		return func(out display.Output) error { return display.Rule(out, track, rule) }
	}
	return nil
}

func explainableNames(track *cases.Track) []string {
	return slices.Concat(cmdflag.StageIDs(track), cmdflag.MistakeIDs(track), cmdflag.CaseNames(track))
}

// explainableKinds returns a phrase for error messages that lists the kinds of names that the explain command takes.
func explainableKinds(track *gen.Exercise) string {
	kinds := "a stage (such as " + track.Stages[1].ID + "), a mistake or a case as a report names it"
	if track.DialectName() == dialect.Course {
		kinds += " (such as tests/10-replication/1)"
	}
	return kinds
}
