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
	"isrgrade/grader/internal/faults"
	"isrgrade/reference"
	"isrgrade/runner"
)

// tally is one row of the table. Programs that pass every case are not counted.
type tally struct {
	programs     int
	exact        int // programs whose certain mistakes also reproduce their output on new traces
	named, right int // mistakes named for the other programs, and how many of these are real
	shown, found int // real mistakes of those programs that affect a case, and how many are named
	falseCertain int // programs for which a mistake that they do not make is called certain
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

// timedRunner measures the program's CPU time, so that it can be subtracted from the grader's.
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
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // it fails only for wrong arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func (m *meter) measure(ctx context.Context, row *tally, fault faults.Fault, made []reference.Made) error {
	program, before := &timedRunner{Runner: faults.Runner{Exercise: m.exercise, Player: fault.Player(made...)}}, cpuTime()
	result, err := m.suite.Grade(ctx, []runner.Runner{program}, grader.Program{}, m.options, nil)
	if err != nil || result.Verdict == grader.Accepted {
		return err
	}
	if result.Error != "" {
		return fmt.Errorf("grade %s: %s", fault.Name, result.Error)
	}
	row.programs++
	row.cpu = append(row.cpu, cpuTime()-before-program.used)
	if m.exact(program.Player, result) {
		row.exact++
		return nil
	}
	m.countNames(row, fault, made, result)
	for _, one := range m.showing(fault, made, m.graded) {
		words := m.exercise.Words(one.Entry)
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

func (m *meter) countNames(row *tally, fault faults.Fault, made []reference.Made, result grader.Result) {
	truth := slices.Clone(fault.Also)
	for _, one := range m.showing(fault, made, m.unseen) {
		words := m.exercise.Words(one.Entry)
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

// showing returns the mistakes whose removal changes the program's output on the traces.
func (m *meter) showing(fault faults.Fault, made []reference.Made, traces []*cases.Trace) []reference.Made {
	var shown []reference.Made
	for i, one := range made {
		if faults.Differ(fault.Player(made...), fault.Player(slices.Delete(slices.Clone(made), i, i+1)...), traces) {
			shown = append(shown, one)
		}
	}
	return shown
}

// exact reports whether the result names its mistakes with certainty, and the reference with those mistakes
// prints the same as the program on new traces. A result's mistakes do not include equivalent rewrites or
// wholly unimplemented stages, so exact also tries adding up to two of those.
func (m *meter) exact(program reference.Player, result grader.Result) bool {
	if len(result.Mistakes) == 0 && len(result.NotBegun) == 0 || len(result.Mistakes) > 0 && !result.Mistakes[0].Exact() {
		return false
	}
	var named, silent []reference.Made
	for _, claim := range result.Mistakes {
		named = append(named, reference.Made{Entry: m.exercise.Find(claim.ID), Variant: claim.Way})
	}
	for i, words := range m.exercise.Nameless {
		if !words.Unlisted {
			silent = append(silent, reference.Made{Entry: len(m.exercise.Catalogue) + i})
		}
	}
	same := func(more ...reference.Made) bool {
		return !faults.Differ(program, m.exercise.NewPlayer(slices.Concat(named, more)...), m.unseen)
	}
	found := same()
	for i := 0; i < len(silent) && !found; i++ {
		found = same(silent[i]) || slices.ContainsFunc(silent[:i], func(other reference.Made) bool { return same(silent[i], other) })
	}
	return found
}

func names(result grader.Result, id string) bool {
	return slices.ContainsFunc(result.Mistakes, func(claim grader.Claim) bool { return claim.ID == id })
}

func (m *meter) logf(fault faults.Fault, made []reference.Made, format string, args ...any) {
	if !m.verbose {
		return
	}
	var ids []string
	for _, one := range made {
		ids = append(ids, reference.NameOf(m.exercise.Words(one.Entry).ID, one.Variant))
	}
	log.Printf("%s with %v: %s", fault.Name, ids, fmt.Sprintf(format, args...))
}
