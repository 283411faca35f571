//go:build unix

package main

import (
	"context"
	"fmt"
	"log"
	"slices"
	"syscall"
	"time"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader"
	"isrgrade/grader/internal/measure/faults"
	"isrgrade/reference"
	"isrgrade/runner"
)

// A tally holds the counts for one row of the table that eval prints. Each simulated program has planted
// mistakes, which the diagnosis should name. Programs that pass every case are not counted.
type tally struct {
	programs int
	// exact counts the programs that were diagnosed exactly, as defined by [meter.exact]. They are left out
	// of the counts below.
	exact int
	// named counts the mistakes that the diagnosis named, and right counts how many of them were really
	// planted. Their ratio is the precision.
	named, right int
	// shown counts the planted mistakes that change the output on a graded case, and found counts how many
	// of them the diagnosis named. Their ratio is the recall.
	shown, found int
	// falseCertain counts the programs for which the diagnosis named a mistake that the program does not
	// make, and called it "certain".
	falseCertain int
	cpu          []time.Duration
}

const heading = "programs\texact\tprecision\trecall\tfalse certain\tmedian CPU"

func (t *tally) String() string {
	slices.Sort(t.cpu)
	return fmt.Sprintf("%d\t%d\t%s\t%s\t%d\t%v", t.programs, t.exact, share(t.right, t.named), share(t.found, t.shown),
		t.falseCertain, t.cpu[len(t.cpu)/2].Round(time.Millisecond))
}

func share(part, all int) string {
	if all == 0 {
		return "-"
	}
	return fmt.Sprintf("%d/%d %.1f%%", part, all, 100*float64(part)/float64(all))
}

// A meter grades generated programs and compares the named mistakes with the planted ones.
type meter struct {
	exercise       *gen.Exercise
	suite          *grader.Suite
	options        grader.Options
	graded, unseen []*cases.Trace
	verbose        bool
}

func newMeter(exercise *gen.Exercise, runs int, verbose bool) (*meter, error) {
	found, err := exercise.BuiltIn()
	if err != nil {
		return nil, err
	}
	m := &meter{exercise: exercise, unseen: faults.Unseen(exercise), verbose: verbose}
	m.options = grader.Options{Limits: runner.DefaultLimits(), ExperimentRuns: runs}
	for _, one := range found {
		m.graded = append(m.graded, one.Trace)
	}
	m.suite, err = grader.NewSuite(exercise, grader.StageParts(&exercise.Track, found))
	return m, err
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

func (m *meter) measure(ctx context.Context, row *tally, fault faults.Fault, made []reference.Mutation) error {
	program, before := &timedRunner{Runner: faults.Runner{Exercise: m.exercise, Simulator: fault.Simulator(made...)}}, cpuTime()
	result, err := m.suite.Grade(ctx, []runner.Runner{program}, grader.Program{}, m.options, nil)
	if err != nil || result.Verdict == grader.Accepted {
		return err
	}
	if result.Error != "" {
		return fmt.Errorf("grade %s: %s", fault.Name, result.Error)
	}
	row.programs++
	row.cpu = append(row.cpu, cpuTime()-before-program.used)
	if m.exact(program.Simulator, result) {
		row.exact++
		return nil
	}
	m.countNames(row, fault, made, result)
	for _, one := range m.showing(fault, made, m.graded) {
		words := m.exercise.Metadata(one.Entry)
		unnamed := func(id string) bool { return !names(result, id) }
		row.shown++
		if names(result, words.ID) || len(words.Parts) > 0 && !slices.ContainsFunc(words.Parts, unnamed) {
			row.found++
		} else {
			m.logf(fault, made, "%s is not named", words.ID)
		}
	}
	return nil
}

func (m *meter) countNames(row *tally, fault faults.Fault, made []reference.Mutation, result grader.Result) {
	truth := slices.Clone(fault.Includes)
	for _, one := range m.showing(fault, made, m.unseen) {
		words := m.exercise.Metadata(one.Entry)
		truth = append(append(truth, words.ID), words.Parts...)
	}
	falseCertain := 0
	for _, claim := range result.Mistakes {
		row.named++
		if slices.Contains(truth, claim.ID) {
			row.right++
			continue
		}
		if claim.Certain {
			falseCertain = 1
		}
		m.logf(fault, made, "%s is named, certain: %t, explained: %v, behaviors: %d", claim.ID, claim.Certain, result.Explained, len(result.Behavior))
	}
	row.falseCertain += falseCertain
}

// showing returns the planted mistakes that have a visible effect: removing any one of them from the
// program changes its output on at least one of the traces.
func (m *meter) showing(fault faults.Fault, made []reference.Mutation, traces []*cases.Trace) []reference.Mutation {
	var shown []reference.Mutation
	for i, one := range made {
		if faults.Differ(fault.Simulator(made...), fault.Simulator(slices.Delete(slices.Clone(made), i, i+1)...), traces) {
			shown = append(shown, one)
		}
	}
	return shown
}

// exact reports whether a program was diagnosed exactly. That requires two things: the diagnosis claims
// that the named mistakes reproduce all of the program's output, and the reference with those mistakes
// really prints the same as the program on traces that the diagnosis never saw. A result's list of mistakes
// omits equivalent rewrites (correct variants of a rule) and wholly unimplemented stages, so the comparison
// also tries adding up to two of those.
func (m *meter) exact(program reference.Simulator, result grader.Result) bool {
	if len(result.Mistakes) == 0 && len(result.NotBegun) == 0 || len(result.Mistakes) > 0 && !result.Mistakes[0].Exact() {
		return false
	}
	var named, silent []reference.Mutation
	for _, claim := range result.Mistakes {
		named = append(named, reference.Mutation{Entry: m.exercise.Find(claim.ID), Variant: claim.Way})
	}
	for i, words := range m.exercise.Nameless {
		if !words.Unlisted {
			silent = append(silent, reference.Mutation{Entry: len(m.exercise.Catalogue) + i})
		}
	}
	same := func(more ...reference.Mutation) bool {
		return !faults.Differ(program, m.exercise.NewPlayer(slices.Concat(named, more)...), m.unseen)
	}
	found := same()
	for i := 0; i < len(silent) && !found; i++ {
		found = same(silent[i]) || slices.ContainsFunc(silent[:i], func(other reference.Mutation) bool { return same(silent[i], other) })
	}
	return found
}

func names(result grader.Result, id string) bool {
	return slices.ContainsFunc(result.Mistakes, func(claim grader.Claim) bool { return claim.ID == id })
}

func (m *meter) logf(fault faults.Fault, made []reference.Mutation, format string, args ...any) {
	if !m.verbose {
		return
	}
	var ids []string
	for _, one := range made {
		ids = append(ids, reference.NameOf(m.exercise.Metadata(one.Entry).ID, one.Variant))
	}
	log.Printf("%s with %v: %s", fault.Name, ids, fmt.Sprintf(format, args...))
}
