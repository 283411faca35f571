package locate

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"isrgrade/grader"
)

// This file is generate-and-validate program repair, limited to two edits. It applies each small edit of the
// source in turn, and runs the edited program on the traces (test inputs, identified by index). If no single
// edit fixes everything, it greedily looks for a second edit on top of those that help most.
//
// A fix must pass the required traces; the others belong to stages that the student has not written yet. The
// edits come in numbered rounds, the likeliest first. An [editSource] lists and runs them.

const (
	maxPartialFixes = 40 // how many edits that leave traces failing are kept in the search for one edit
	maxPairSearches = 2  // for how many first edits a second one is sought
)

// Values for the last argument of editSource.failures.
const firstFailure, allFailures = false, true

// An edit replaces the lines of a file from Start up to End, which count from 0.
type edit struct {
	ID         int // chosen by the source of edits
	File       string
	Line       int // the line to report, from 1
	Start, End int
	Change     string // the kind of edit, such as grader.ChangeRemove
}

func (e edit) sameLine(other edit) bool { return e.File == other.File && e.Line == other.Line }

func (e edit) overlaps(other edit) bool {
	return e.sameLine(other) || e.File == other.File && (e.Start == other.Start || e.Start < other.End && other.Start < e.End)
}

// An editSource lists the edits of one program and runs edited copies of it. An error, such as that of a
// deadline, ends the search.
type editSource interface {
	// round returns one round's edits of the original text. They are meant to make the program, with the
	// edits in base applied, pass the target trace.
	round(ctx context.Context, number int, base []edit, target int) ([]edit, error)
	// failures returns the traces that an edited program fails, or only the first of them unless all is set.
	// A program that does not compile fails every trace. Calls for different workers may be concurrent.
	failures(ctx context.Context, worker int, edits []edit, traces []int, all bool) ([]int, error)
	// confirm reports whether an edited program passes the traces when it is built and run as for a grade.
	confirm(ctx context.Context, edits []edit, traces []int) (bool, error)
	// cost returns the work that has been done, in the unit of search.maxCost.
	cost() int
}

// A candidate is one edit, or two, with which the program passes more traces.
type candidate struct {
	edits          []edit
	failing        []int
	passesRequired bool
}

// A search looks for one edit, or two, with which a program passes.
type search struct {
	source      editSource
	roundGroups [][]int // the numbers of the rounds; pairs of edits are tried after each group
	workers     int
	maxFixes    int    // the search stops once it has fixes on this many different lines
	maxCost     int    // the budget of each step; see editSource.cost
	required    []bool // for each trace, whether a fix must pass it
	failing     []int  // the traces that fail without an edit
	// omitted holds the traces that are run only to confirm a fix.
	omitted map[int]bool
	// requiredOnly ends the search as soon as one edit makes the required traces pass.
	requiredOnly bool

	candidates []candidate // the best first; they remain after an error
}

// traces returns the traces that meet a condition and are not omitted.
func (s *search) traces(keep func(trace int) bool) (traces []int) {
	for trace := range s.required {
		if keep(trace) && !s.omitted[trace] {
			traces = append(traces, trace)
		}
	}
	return traces
}

func (s *search) allTraces() []int { return s.traces(func(int) bool { return true }) }

func (s *search) isRequired(trace int) bool { return s.required[trace] }

// run searches for a single edit, and then for a second one on top of the edits that help most.
func (s *search) run(ctx context.Context) error {
	type pairSearch struct{ firstEdit, group int }
	searched := map[pairSearch]bool{}
	for i, rounds := range s.roundGroups {
		if err := s.extend(ctx, candidate{failing: s.failing}, rounds); err != nil {
			return err
		}
		for _, first := range s.bestSingleEdits() {
			if s.requiredOnly && first.passesRequired {
				return nil
			}
			for group, secondRounds := range s.roundGroups[:i+1] {
				key := pairSearch{first.edits[0].ID, group}
				if searched[key] || !s.worthExtending(first, group) {
					continue
				}
				searched[key] = true
				if err := s.extend(ctx, first, secondRounds); err != nil {
					return err
				}
			}
		}
		if len(s.candidates) > 0 && len(s.candidates[0].failing) == 0 {
			break
		}
	}
	return nil
}

// worthExtending reports whether to seek a second edit for first in a group of rounds.
func (s *search) worthExtending(first candidate, group int) bool {
	best := s.candidates[0]
	switch {
	case len(best.failing) == 0:
		return false
	case first.passesRequired: // a stage that seems unwritten may have a small fault, so try the likeliest edits
		return group == 0
	}
	return !best.passesRequired
}

// bestSingleEdits returns the single edits that help most, each with different failures left.
func (s *search) bestSingleEdits() (chosen []candidate) {
	for _, c := range s.candidates {
		if len(c.edits) == 1 && !slices.ContainsFunc(chosen, func(other candidate) bool { return slices.Equal(other.failing, c.failing) }) {
			chosen = append(chosen, c)
		}
	}
	return chosen[:min(len(chosen), maxPairSearches)]
}

// A step is the search for one more edit.
type step struct {
	base    candidate
	mayFail []int // the traces that may still fail
	maxCost int

	sync.Mutex
	mustPass     []int // the trace to fix, then the traces that must pass too
	partialFixes int   // how many edits helped without fixing everything
	fixes        []edit
	err          error
}

// extend finds the further edits that fix a required trace and break none. If base passes the required
// traces, a further edit must pass all.
func (s *search) extend(ctx context.Context, base candidate, rounds []int) error {
	target := base.failing[max(0, slices.IndexFunc(base.failing, s.isRequired))]
	st := &step{base: base, maxCost: s.source.cost() + s.maxCost}
	st.mustPass = append([]int{target}, s.traces(func(trace int) bool {
		return trace != target && (base.passesRequired || s.required[trace] && !slices.Contains(base.failing, trace))
	})...)
	st.mayFail = s.traces(func(trace int) bool { return !slices.Contains(st.mustPass, trace) })
	for _, number := range rounds {
		edits, err := s.source.round(ctx, number, base.edits, target)
		if err != nil {
			return err
		}
		s.tryAll(ctx, st, edits)
		if st.err != nil || len(st.fixes) > 0 || s.source.cost() >= st.maxCost {
			break
		}
	}
	return st.err
}

// tryAll hands the edits to the workers in order, and keeps those that help in that order, so that the
// first fix does not depend on timing.
func (s *search) tryAll(ctx context.Context, st *step, edits []edit) {
	helpful, next := make([]candidate, len(edits)), 0
	inParallel(s.workers, func(worker int) bool {
		st.Lock()
		i := next
		next++
		enough := len(st.fixes) >= s.maxFixes || len(st.fixes) > 0 && len(st.base.edits) > 0 // only one pair is reported
		done := i >= len(edits) || enough || st.err != nil || s.source.cost() >= st.maxCost
		skip := done || slices.ContainsFunc(st.fixes, edits[i].sameLine) || slices.ContainsFunc(st.base.edits, edits[i].overlaps)
		st.Unlock()
		if skip {
			return !done
		}
		c, err := s.try(ctx, worker, st, edits[i])
		st.Lock()
		defer st.Unlock()
		st.err, helpful[i] = cmp.Or(st.err, err), c
		if c.edits != nil && len(c.failing) == 0 {
			st.fixes = append(st.fixes, edits[i])
		}
		return true
	})
	s.candidates = append(s.candidates, slices.DeleteFunc(helpful, func(c candidate) bool { return c.edits == nil })...)
	slices.SortStableFunc(s.candidates, func(a, b candidate) int {
		if a.passesRequired && !b.passesRequired {
			return -1
		}
		if b.passesRequired && !a.passesRequired {
			return 1
		}
		return cmp.Or(len(a.failing)-len(b.failing), len(a.edits)-len(b.edits))
	})
}

// inParallel calls work for each worker, again and again until it returns false.
func inParallel(workers int, work func(worker int) bool) {
	var running sync.WaitGroup
	for worker := range workers {
		running.Go(func() {
			for work(worker) {
			}
		})
	}
	running.Wait()
}

// try returns the candidate of one more edit, or the zero value if the edit does not help.
func (s *search) try(ctx context.Context, worker int, st *step, next edit) (candidate, error) {
	edits := append(slices.Clone(st.base.edits), next)
	st.Lock()
	mustPass, acceptPartial := slices.Clone(st.mustPass), st.partialFixes < maxPartialFixes
	st.Unlock()
	failing, err := s.source.failures(ctx, worker, edits, mustPass, firstFailure)
	if err != nil || len(failing) > 0 {
		st.promote(failing)
		return candidate{}, err
	}
	if failing, err = s.source.failures(ctx, worker, edits, st.mayFail, acceptPartial); err != nil || len(failing) > 0 && !acceptPartial {
		return candidate{}, err
	}
	if len(failing) > 0 {
		st.Lock()
		st.partialFixes++
		st.Unlock()
	}
	if len(failing) > 0 && len(edits) > 1 {
		if helps, err := s.helpsAlone(ctx, worker, next); !helps {
			return candidate{}, err
		}
	}
	return candidate{edits, failing, !slices.ContainsFunc(failing, s.isRequired)}, nil
}

// promote moves a trace that failed to just after the trace to fix, because it is likely to fail the next edit too.
func (st *step) promote(failing []int) {
	st.Lock()
	defer st.Unlock()
	for _, trace := range failing {
		if i := slices.Index(st.mustPass, trace); i > 1 {
			st.mustPass = slices.Insert(slices.Delete(st.mustPass, i, i+1), 1, trace)
		}
	}
}

// helpsAlone reports whether an edit on its own fixes a required trace and breaks none. If it does not, and the
// pair that it belongs to leaves traces failing, the edit may only hide another fault.
func (s *search) helpsAlone(ctx context.Context, worker int, e edit) (bool, error) {
	passed := s.traces(func(trace int) bool { return s.required[trace] && !slices.Contains(s.failing, trace) })
	if broken, err := s.source.failures(ctx, worker, []edit{e}, passed, firstFailure); err != nil || len(broken) > 0 {
		return false, err
	}
	failed := s.traces(func(trace int) bool { return s.required[trace] && slices.Contains(s.failing, trace) })
	failing, err := s.source.failures(ctx, worker, []edit{e}, failed, allFailures)
	return err == nil && len(failing) < len(failed), err
}

// confirmedFixes returns the best candidates that also pass in the build that is used for grading. After an
// error it returns those confirmed so far.
func (s *search) confirmedFixes(ctx context.Context) (fixes []candidate, err error) {
	for _, c := range s.candidates {
		// A pair is reported alone.
		worse := len(fixes) > 0 && (len(fixes[0].edits)+len(c.edits) > 2 || len(c.failing) > len(fixes[0].failing))
		if !c.passesRequired || worse || len(fixes) == s.maxFixes {
			break
		}
		if slices.ContainsFunc(fixes, func(fix candidate) bool {
			// If removing a statement is a fix, another edit of that statement only disables it.
			return fix.edits[0].sameLine(c.edits[0]) || fix.edits[0].Change == grader.ChangeRemove && fix.edits[0].overlaps(c.edits[0])
		}) {
			continue
		}
		passes, err := s.confirm(ctx, c)
		if err != nil {
			return fixes, err
		}
		if passes {
			fixes = append(fixes, c)
		}
	}
	return fixes, nil
}

// confirm reports whether a candidate passes all that a report would claim, including the omitted traces.
func (s *search) confirm(ctx context.Context, c candidate) (bool, error) {
	var claimed []int
	for trace, required := range s.required {
		if required || len(c.failing) == 0 {
			claimed = append(claimed, trace)
		}
	}
	return s.source.confirm(ctx, c.edits, claimed)
}
