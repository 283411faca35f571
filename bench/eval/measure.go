//go:build unix

package main

import (
	"context"
	"fmt"
	"log"
	"slices"
	"strings"
	"syscall"
	"time"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/internal/testing/faults"
	"isrgrade/reference"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// A tally holds the counts for one row of the table that eval prints. Each simulated program has planted
// mistakes, which the diagnosis should name. Programs that pass every case are not counted.
type tally struct {
	programs int
	// exact counts the programs that were diagnosed exactly, as defined by [evaluator.isExact]. These programs are left out
	// of the counts for precision, recall and falseCertain.
	exact int
	// named counts the mistakes that the diagnosis named, and namedCorrectly counts how many of them were really
	// planted. Their ratio is the precision.
	named, namedCorrectly int
	// visible counts the planted mistakes that change the output on a graded case, and visibleNamed counts
	// how many of them the diagnosis named. Their ratio is the recall.
	visible, visibleNamed int
	// falseCertain counts the programs for which the diagnosis named a mistake that the program does not
	// make, and called it "certain".
	falseCertain int
	badExamples  []error // for each program with a mistake whose example does not show it
	cpu          []time.Duration
}

const heading = "programs\texact\tprecision\trecall\tfalse certain\tmedian CPU"

func (t *tally) String() string {
	slices.Sort(t.cpu)
	return fmt.Sprintf("%d\t%d\t%s\t%s\t%d\t%v", t.programs, t.exact, share(t.namedCorrectly, t.named), share(t.visibleNamed, t.visible),
		t.falseCertain, t.cpu[len(t.cpu)/2].Round(time.Millisecond))
}

func share(part, all int) string {
	if all == 0 {
		return "-"
	}
	return fmt.Sprintf("%d/%d %.1f%%", part, all, 100*float64(part)/float64(all))
}

// An evaluator grades generated programs and compares the named mistakes with the planted ones.
type evaluator struct {
	exercise *gen.Exercise
	grader   submission.Grader
	graded   []*cases.Trace // the inputs of the cases on which the programs are graded
	unseen   []*cases.Trace // random traces that the diagnosis never runs, for checking its answers
	verbose  bool
}

func newEvaluator(exercise *gen.Exercise, runs int, verbose bool) (*evaluator, error) {
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		return nil, err
	}
	ev := &evaluator{exercise: exercise, unseen: faults.Unseen(exercise), verbose: verbose}
	ev.grader.Local = runs != batchRuns
	ev.grader.Options = grader.Options{Limits: runner.DefaultLimits(), ExperimentRuns: runs, IsGrade: !ev.grader.Local}
	for _, c := range builtIn {
		ev.graded = append(ev.graded, c.Trace)
	}
	ev.grader.Suite, err = grader.NewSuite(exercise, grader.StageParts(&exercise.Track, builtIn))
	return ev, err
}

// timedRunner measures the CPU time spent simulating the program. The simulation runs in the same process
// as the grader, so this time must be subtracted to get the grader's own.
type timedRunner struct {
	faults.Runner
	used time.Duration
}

func (r *timedRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	defer func(before time.Duration) { r.used += cpuTime() - before }(cpuTime())
	return r.Runner.Run(ctx, spec, input, limits)
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	// Getrusage fails only if its arguments are invalid, so the error can be ignored.
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// measure grades a simulated program that has the given fault (a wrong rule outside the catalogue) and the given mistakes of
// the catalogue. It adds the outcome to row, unless the program passes every case.
func (ev *evaluator) measure(ctx context.Context, row *tally, fault faults.Fault, mistakes []reference.Mutation) error {
	program := faults.Runner{Exercise: ev.exercise, Simulator: fault.Simulator(mistakes...)}
	r, err := ev.grade(ctx, row, fault.Name, program)
	if err != nil || r.Verdict == result.Accepted {
		return err
	}
	if ev.isExact(program.Simulator, r) {
		row.exact++
		return nil
	}
	ev.countNames(row, fault, mistakes, r)
	for _, mistake := range ev.visibleMistakes(fault, mistakes, ev.graded) {
		metadata := ev.exercise.Metadata(mistake.Entry)
		unnamed := func(id string) bool { return !isNamed(r, id) }
		row.visible++
		// A mistake that consists of several others (its Parts) also counts as named if the diagnosis names all of those
		// parts.
		if isNamed(r, metadata.ID) || len(metadata.Parts) > 0 && !slices.ContainsFunc(metadata.Parts, unnamed) {
			row.visibleNamed++
		} else {
			ev.logf(fault, mistakes, "%s is not named", metadata.ID)
		}
	}
	return nil
}

// grade grades a simulated program, and counts it in row unless it passes every case.
func (ev *evaluator) grade(
	ctx context.Context, row *tally, name string, simulated faults.Runner,
) (result.Result, error) {
	program, before := &timedRunner{Runner: simulated}, cpuTime()
	// The command must exist, but the runner does not start it.
	r, err := ev.grader.Grade(ctx, []runner.Runner{program}, toolchain.Submission{Command: []string{"true"}}, name, nil)
	if err != nil || r.Verdict == result.Accepted {
		return r, err
	}
	if r.Error != "" {
		return r, fmt.Errorf("grade %s: %s", name, r.Error)
	}
	row.programs++
	row.cpu = append(row.cpu, cpuTime()-before-program.used)
	if err := faults.CheckExamples(&ev.exercise.Track, r, simulated.Simulator); err != nil {
		row.badExamples = append(row.badExamples, fmt.Errorf("%s: %w", name, err))
	}
	return r, nil
}

// countNames compares the mistakes that the diagnosis named in r with those that were planted in the program. It updates the
// row's counts for precision, and its count of programs with a wrong name that was called "certain".
func (ev *evaluator) countNames(row *tally, fault faults.Fault, mistakes []reference.Mutation, r result.Result) {
	// planted collects the ids that the diagnosis may rightly name. It starts with the catalogue's mistakes that are part of
	// the fault, the program's wrong rule from outside the catalogue.
	planted := slices.Clone(fault.Includes)
	for _, mistake := range ev.visibleMistakes(fault, mistakes, ev.unseen) {
		metadata := ev.exercise.Metadata(mistake.Entry)
		planted = append(append(planted, metadata.ID), metadata.Parts...)
	}
	falseCertain := 0
	for _, claim := range r.Mistakes {
		row.named++
		if slices.Contains(planted, claim.ID) || ev.hasEffect(fault.Simulator(mistakes...), r, claim.ID) {
			row.namedCorrectly++
			continue
		}
		if claim.Certain {
			falseCertain = 1
		}
		ev.logf(fault, mistakes, "%s is named, certain: %t, explained: %v, behaviors: %d", claim.ID, claim.Certain, r.Explained, len(r.Behavior))
	}
	row.falseCertain += falseCertain
}

// hasEffect reports whether a result names a mistake that its effect defines, and the program has that effect.
func (ev *evaluator) hasEffect(program reference.Simulator, r result.Result, id string) bool {
	return slices.ContainsFunc(r.Mistakes, func(claim result.Claim) bool {
		if claim.ID != id || !claim.Proven || claim.Counterexample == nil {
			return false
		}
		trace, err := ev.exercise.Parse(id, []byte(claim.Counterexample.Trace))
		return err == nil && faults.HasEffect(id, trace, strings.Join(slices.Concat(trace.RepliesOf(program)...), "\n"))
	})
}

// visibleMistakes returns the planted mistakes that have a visible effect: removing any one of them from the
// program changes its output on at least one of the traces.
func (ev *evaluator) visibleMistakes(fault faults.Fault, mistakes []reference.Mutation, traces []*cases.Trace) []reference.Mutation {
	var visible []reference.Mutation
	for i, mistake := range mistakes {
		if faults.Differ(fault.Simulator(mistakes...), fault.Simulator(slices.Delete(slices.Clone(mistakes), i, i+1)...), traces) {
			visible = append(visible, mistake)
		}
	}
	return visible
}

// isExact reports whether a program was diagnosed exactly. That requires two things: the diagnosis claims
// that the named mistakes reproduce all of the program's output, and the reference with those mistakes
// really prints the same as the program on traces that the diagnosis never saw. A result's list of mistakes
// omits equivalent rewrites (correct variants of a rule) and wholly unimplemented stages, so the comparison
// also tries adding up to two of those.
func (ev *evaluator) isExact(program reference.Simulator, r result.Result) bool {
	r.Mistakes = r.SimulatedMistakes()
	if len(r.Mistakes) == 0 && len(r.NotBegun) == 0 || len(r.Mistakes) > 0 && !r.Mistakes[0].Exact() {
		return false
	}
	var named, omitted []reference.Mutation
	for _, claim := range r.Mistakes {
		named = append(named, reference.Mutation{Entry: ev.exercise.Find(claim.ID), Variant: claim.Variant})
	}
	// Nameless lists the rule changes that have no name. A Mutation numbers them after the catalogue's mistakes, so their
	// indices start at len(Catalogue).
	for i, metadata := range ev.exercise.Nameless {
		if !metadata.IsDecoy {
			omitted = append(omitted, reference.Mutation{Entry: len(ev.exercise.Catalogue) + i})
		}
	}
	matchesWith := func(more ...reference.Mutation) bool {
		return !faults.Differ(program, ev.exercise.NewSimulator(slices.Concat(named, more)...), ev.unseen)
	}
	found := matchesWith()
	for i := 0; i < len(omitted) && !found; i++ {
		found = matchesWith(omitted[i]) || slices.ContainsFunc(omitted[:i], func(other reference.Mutation) bool { return matchesWith(omitted[i], other) })
	}
	return found
}

func isNamed(r result.Result, id string) bool {
	return slices.ContainsFunc(r.Mistakes, func(claim result.Claim) bool { return claim.ID == id })
}

func (ev *evaluator) logf(fault faults.Fault, mistakes []reference.Mutation, format string, args ...any) {
	if !ev.verbose {
		return
	}
	var ids []string
	for _, mistake := range mistakes {
		ids = append(ids, reference.NameOf(ev.exercise.Metadata(mistake.Entry).ID, mistake.Variant))
	}
	log.Printf("%s with %v: %s", fault.Name, ids, fmt.Sprintf(format, args...))
}
