package locate

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"isrgrade/grader"
)

const (
	maxPartial        = 40 // edits that help, per step, to run on all traces
	maxSecondSearches = 2
)

// An edit replaces the lines of a file from Start up to End, which count from 0.
type edit struct {
	ID         int // chosen by the source of edits
	File       string
	Line       int // the line to report, from 1
	Start, End int
	Change     string // as in grader.Location
}

func (e edit) sameLine(other edit) bool { return e.File == other.File && e.Line == other.Line }

func (e edit) overlaps(other edit) bool {
	return e.sameLine(other) || e.File == other.File && (e.Start == other.Start || e.Start < other.End && other.Start < e.End)
}

// An editSource lists the edits of one program and runs edited copies of it. Traces are identified by their
// index. An error, such as that of a deadline, ends the search.
type editSource interface {
	// round returns one group of edits of the original text, which may help the program with the edits
	// in base to pass the target. Earlier groups hold the likelier edits.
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
	edits    []edit
	failing  []int
	suffices bool // it passes the required traces
}

// A search looks for one edit, or two, with which a program passes.
type search struct {
	source   editSource
	passes   [][]int // the numbers of the rounds; pairs of edits are tried after each group
	workers  int
	maxFixes int    // how many lines with a fix of their own are sought
	maxCost  int    // of each step
	required []bool // for each trace, whether a fix must pass it
	failing  []int  // the traces that fail without an edit
	// omitted holds the traces that are run only to confirm a fix.
	omitted map[int]bool
	// requiredOnly seeks no second edit for the traces that are not required.
	requiredOnly bool

	found []candidate // the best first; they remain after an error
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

func (s *search) isRequired(trace int) bool { return s.required[trace] }

// run searches from the unedited program, and then from the edits that help most.
func (s *search) run(ctx context.Context) error {
	searched := map[[2]int]bool{} // by first edit and pass
	for i, rounds := range s.passes {
		if err := s.extend(ctx, candidate{failing: s.failing}, rounds); err != nil {
			return err
		}
		for _, first := range s.starts() {
			if s.requiredOnly && first.suffices {
				return nil
			}
			for j, second := range s.passes[:i+1] {
				best, key := s.found[0], [2]int{first.edits[0].ID, j}
				// A stage that seems unwritten may have a small fault, so try the first pass on it.
				if searched[key] || len(best.failing) == 0 || best.suffices && !first.suffices || first.suffices && j > 0 {
					continue
				}
				searched[key] = true
				if err := s.extend(ctx, first, second); err != nil {
					return err
				}
			}
		}
		if len(s.found) > 0 && len(s.found[0].failing) == 0 {
			break
		}
	}
	return nil
}

// starts returns the single edits that help most, each with different failures left.
func (s *search) starts() (chosen []candidate) {
	for _, one := range s.found {
		if len(one.edits) == 1 && !slices.ContainsFunc(chosen, func(c candidate) bool { return slices.Equal(c.failing, one.failing) }) {
			chosen = append(chosen, one)
		}
	}
	return chosen[:min(len(chosen), maxSecondSearches)]
}

// A step is the search for one more edit.
type step struct {
	base    candidate
	rest    []int // the traces that may still fail
	maxCost int

	sync.Mutex
	gate    []int // the target, then the traces that must pass too
	partial int   // how many edits helped without fixing everything
	fixes   []edit
	err     error
}

// extend finds the further edits that fix a required trace and break none. If base passes the required
// traces, a further edit must pass all.
func (s *search) extend(ctx context.Context, base candidate, rounds []int) error {
	target := base.failing[max(0, slices.IndexFunc(base.failing, s.isRequired))]
	at := &step{base: base, maxCost: s.source.cost() + s.maxCost}
	at.gate = append([]int{target}, s.traces(func(trace int) bool {
		return trace != target && (base.suffices || s.required[trace] && !slices.Contains(base.failing, trace))
	})...)
	at.rest = s.traces(func(trace int) bool { return !slices.Contains(at.gate, trace) })
	for _, number := range rounds {
		edits, err := s.source.round(ctx, number, base.edits, target)
		if err != nil {
			return err
		}
		if s.tryAll(ctx, at, edits); at.err != nil || len(at.fixes) > 0 || s.source.cost() >= at.maxCost {
			break
		}
	}
	return at.err
}

// tryAll hands the edits to the workers in order, and keeps those that help in that order, so that the
// first fix does not depend on timing.
func (s *search) tryAll(ctx context.Context, at *step, edits []edit) {
	helpful, next := make([]candidate, len(edits)), 0
	inParallel(s.workers, func(worker int) bool {
		at.Lock()
		i := next
		next++
		enough := len(at.fixes) >= s.maxFixes || len(at.fixes) > 0 && len(at.base.edits) > 0 // only one pair is reported
		done := i >= len(edits) || enough || at.err != nil || s.source.cost() >= at.maxCost
		skip := done || slices.ContainsFunc(at.fixes, edits[i].sameLine) || slices.ContainsFunc(at.base.edits, edits[i].overlaps)
		at.Unlock()
		if skip {
			return !done
		}
		one, err := s.try(ctx, worker, at, edits[i])
		at.Lock()
		defer at.Unlock()
		if at.err, helpful[i] = cmp.Or(at.err, err), one; one.edits != nil && len(one.failing) == 0 {
			at.fixes = append(at.fixes, edits[i])
		}
		return true
	})
	s.found = append(s.found, slices.DeleteFunc(helpful, func(one candidate) bool { return one.edits == nil })...)
	slices.SortStableFunc(s.found, func(a, b candidate) int {
		if a.suffices && !b.suffices {
			return -1
		}
		if b.suffices && !a.suffices {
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
func (s *search) try(ctx context.Context, worker int, at *step, next edit) (candidate, error) {
	edits := append(slices.Clone(at.base.edits), next)
	at.Lock()
	gate, wanted := slices.Clone(at.gate), at.partial < maxPartial
	at.Unlock()
	failing, err := s.source.failures(ctx, worker, edits, gate, false)
	if err != nil || len(failing) > 0 {
		at.promote(failing)
		return candidate{}, err
	}
	if failing, err = s.source.failures(ctx, worker, edits, at.rest, wanted); err != nil || len(failing) > 0 && !wanted {
		return candidate{}, err
	}
	if len(failing) > 0 {
		at.Lock()
		at.partial++
		at.Unlock()
	}
	if len(failing) > 0 && len(edits) > 1 {
		if helps, err := s.helpsAlone(ctx, worker, next); !helps {
			return candidate{}, err
		}
	}
	return candidate{edits, failing, !slices.ContainsFunc(failing, s.isRequired)}, nil
}

// promote moves a trace that failed to just after the target, because it is likely to fail the next edit too.
func (at *step) promote(failing []int) {
	at.Lock()
	defer at.Unlock()
	for _, trace := range failing {
		if i := slices.Index(at.gate, trace); i > 1 {
			at.gate = slices.Insert(slices.Delete(at.gate, i, i+1), 1, trace)
		}
	}
}

// helpsAlone reports whether an edit fixes a required trace and breaks none. If not, and its pair leaves
// traces failing, it may only offset another fault.
func (s *search) helpsAlone(ctx context.Context, worker int, one edit) (bool, error) {
	passed := s.traces(func(trace int) bool { return s.required[trace] && !slices.Contains(s.failing, trace) })
	if broken, err := s.source.failures(ctx, worker, []edit{one}, passed, false); err != nil || len(broken) > 0 {
		return false, err
	}
	failed := s.traces(func(trace int) bool { return s.required[trace] && slices.Contains(s.failing, trace) })
	failing, err := s.source.failures(ctx, worker, []edit{one}, failed, true)
	return err == nil && len(failing) < len(failed), err
}

// confirmed returns the best candidates that also pass as for a grade. It returns those that it has
// confirmed even with an error.
func (s *search) confirmed(ctx context.Context) (fixes []candidate, err error) {
	for _, one := range s.found {
		// A pair is reported alone.
		worse := len(fixes) > 0 && (len(fixes[0].edits)+len(one.edits) > 2 || len(one.failing) > len(fixes[0].failing))
		if !one.suffices || worse || len(fixes) == s.maxFixes {
			break
		}
		if slices.ContainsFunc(fixes, func(fix candidate) bool {
			// An edit within a statement that is not needed only disables it.
			return fix.edits[0].sameLine(one.edits[0]) || fix.edits[0].Change == grader.ChangeRemove && fix.edits[0].overlaps(one.edits[0])
		}) {
			continue
		}
		passes, err := s.confirm(ctx, one)
		if err != nil {
			return fixes, err
		}
		if passes {
			fixes = append(fixes, one)
		}
	}
	return fixes, nil
}

// confirm reports whether a candidate passes all that a report would claim, including the omitted traces.
func (s *search) confirm(ctx context.Context, one candidate) (bool, error) {
	var claimed []int
	for trace, required := range s.required {
		if required || len(one.failing) == 0 {
			claimed = append(claimed, trace)
		}
	}
	return s.source.confirm(ctx, one.edits, claimed)
}
