package diagnosis

import (
	"context"
	"slices"
	"strings"
	"time"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/analysis/size"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// A sizeFault describes the sizes of input beyond which a program fails. The zero value means that none is known.
type sizeFault struct {
	search *size.Search
	limits []size.Limit
}

func (f sizeFault) isTooLarge(trace *cases.Trace) bool {
	return len(f.limits) > 0 && f.search.Exceeds(trace, f.limits...)
}

// within drops the runs that exceed a limit. In those, the failure due to size would mask the program's other faults.
func (f sizeFault) within(runs []trial.Run) []trial.Run {
	return lists.Filter(runs, func(r trial.Run) bool { return !f.isTooLarge(r.Trace) })
}

// addSizeFault adds the sizes beyond which the program fails. Its runs are outside the budget.
func (s *subject) addSizeFault(ctx context.Context, d *Diagnosis) error {
	if !s.begin(ctx, "size limits") {
		return nil
	}
	// Start from the visible cases only, because the experiments so far may derive from hidden ones. For a program that
	// passed, the experiments come from the unscored traces, and can be used too.
	search := &size.Search{Exercise: s.exercise, Runs: lists.Filter(s.runs, trial.IsVisible)}
	if s.passed() {
		search.Runs = append(search.Runs, s.visibleRuns()...)
	}
	found, err := s.findLimits(ctx, search)
	if err != nil {
		return err
	}
	s.describeLimits(d, search, found)
	return nil
}

const (
	// maxLimits is how many limits are searched for. A program may use too small a type for times, for offsets and for ids.
	maxLimits = 3
	// sizeRuns is the budget of runs for shrinking the example of one limit. Testing the limit gets the same number again.
	sizeRuns = 300
)

// renewBudget gives the search for size limits a new experimenter with sizeRuns runs, and returns it. The deadline stays the
// same.
func (s *subject) renewBudget(search *size.Search) *Experimenter {
	e := NewExperimenter(s.run, s.Limits, sizeRuns, 0)
	e.Settings, e.deadline, search.Experimenter = s.Settings, s.deadline, e
	return e
}

func (s *subject) findLimits(ctx context.Context, search *size.Search) ([]size.Limit, error) {
	var found []size.Limit
	for range maxLimits {
		if slices.ContainsFunc(search.Runs, trial.TimedOut) {
			break
		}
		candidates, err := s.nextLimits(ctx, search, found)
		s.expired = s.expired || time.Now().After(s.deadline)
		if err != nil || len(candidates) == 0 {
			return found, err
		}
		best := search.Best(candidates)
		isCovered := func(l size.Limit) bool {
			both, _ := search.Count(l, best)
			alone, _ := search.Count(best)
			return both == alone
		}
		found = append(slices.DeleteFunc(found, isCovered), best)
	}
	return found, nil
}

// nextLimits picks a failed run that the limits found so far do not explain, and returns the limits that might explain it.
func (s *subject) nextLimits(ctx context.Context, search *size.Search, found []size.Limit) ([]size.Limit, error) {
	s.renewBudget(search)
	failing, hasOtherFaults, err := largeFailure(ctx, search, found)
	if err != nil || failing == nil {
		return nil, err
	}
	first := len(search.Runs)
	smallest, err := search.Shrink(ctx, *failing, hasOtherFaults || s.IsSubset)
	if err != nil || slices.ContainsFunc(search.Runs, trial.TimedOut) {
		return nil, err
	}
	e := s.renewBudget(search)
	candidates, err := search.Limits(ctx, smallest, search.Runs[first:])
	if err != nil || len(candidates) == 0 {
		return nil, err
	}
	// Also run the long unscored traces. They tell apart sizes that grow together in the cases, such as the number of commands
	// and the number of waiting requests.
	if len(found) == 0 && !s.passed() && s.coversAllRules() && !e.Spent() {
		long, err := s.Unscored()
		if err != nil {
			return nil, err
		}
		runs, err := e.tryCases(ctx, lists.Filter(long, func(c trial.Case) bool { return s.exercise.Open.Fair(c.Trace) }))
		if err != nil {
			return nil, err
		}
		search.Runs = append(search.Runs, runs...)
	}
	for _, limit := range candidates {
		if err := search.TryWithin(ctx, limit); err != nil {
			return nil, err
		}
	}
	return candidates, nil
}

// largeFailure returns a failed run that may be due to size and that exceeds none of the limits found so far, or nil. It also
// reports whether the program fails traces of ordinary size, and so has another fault.
//
// If it has none, any wrong answer or crash will do. Otherwise the run must be a crash, where no ordinary trace crashes; or
// have a number of more than 31 bits, and either show rounding or fail in a way that no ordinary trace does. The last resort is
// a failed case that the program passes once its numbers are lowered to ordinary sizes.
func largeFailure(ctx context.Context, search *size.Search, found []size.Limit) (failing *trial.Run, failsOrdinary bool, err error) {
	failures := lists.Filter(search.Runs, func(r trial.Run) bool { return r.Failed() && !search.Exceeds(r.Trace, found...) })
	ordinary := map[string]bool{}
	for _, r := range failures {
		if !search.IsLarge(r) {
			ordinary[r.FailureKind()], ordinary[string(r.Verdict)] = true, true
		}
	}
	failing = shortestRun(failures, func(r trial.Run) bool {
		if r.Verdict == result.RunTimeError {
			return !ordinary[string(r.Verdict)]
		}
		return isReducible(r) && (len(ordinary) == 0 || search.IsWide(r) && (!ordinary[r.FailureKind()] || hints.RoundsNumbers([]trial.Run{r})))
	})
	if failing == nil {
		failures = lists.Filter(failures, func(r trial.Run) bool { return r.Stage != "" && isReducible(r) })
		slices.SortStableFunc(failures, func(a, b trial.Run) int { return len(a.Input) - len(b.Input) })
		failing, err = search.FirstDueToValues(ctx, failures)
	}
	return failing, len(ordinary) > 0, err
}

// describeLimits describes all the limits as one fault. If the program also has another fault, it drops the limits that
// could be due to that fault.
func (s *subject) describeLimits(d *Diagnosis, search *size.Search, found []size.Limit) {
	failed, passed := search.Count(found...)
	title, isOnlyFault := "the program fails only when ", failed == trial.CountFailures(search.Runs)
	if !isOnlyFault || s.Scored.NotRun > 0 || s.IsSubset {
		title = "the program has a fault that shows only when "
	}
	if !isOnlyFault {
		found = slices.DeleteFunc(found, size.Limit.MayBeWrongRule)
	}
	if len(found) == 0 {
		return
	}
	condition := result.Condition{ID: found[0].ID(), Failed: failed, Of: failed + passed, Others: len(search.Runs) - failed - passed}
	for _, limit := range found[1:] {
		condition.Or = append(condition.Or, limit.ID())
	}
	var texts []string
	for _, limit := range found {
		texts = append(texts, s.translate(limit.String()))
		condition.Slips = lists.AppendNew(condition.Slips, limit.Hint(s.Scored.Language))
	}
	condition.Text = strings.Join(texts, ", or when ")
	finding := result.Finding{
		ID: result.FaultSize, Title: title + condition.Text, Counterexample: newCounterexample(&found[0].Example, result.Reduced),
		Text: s.translate(found[0].Evidence()) + " " + strings.Join(condition.Slips, " "),
	}
	d.size = sizeFault{search: search, limits: found}
	d.Findings = append(d.Findings, finding)
	for _, r := range s.runs {
		if r.Failed() && !r.Hidden && d.size.isTooLarge(r.Trace) {
			d.TooLarge = append(d.TooLarge, r.Name)
		}
	}
	if isOnlyFault {
		d.coverage = bySize
		d.FailsWhen, d.Counterexample = &condition, finding.Counterexample
	}
}
