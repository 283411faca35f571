package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// testMistakes tests the mistakes that have a [gen.MistakeTest], and adds those that the program makes.
//
// Unless the search has explained all output, the tests alone decide on these mistakes. They run outside the budget, so
// that check and batch agree.
func (s *subject) testMistakes(ctx context.Context, d *Diagnosis) error {
	tests := s.openTests(d)
	if len(tests) == 0 || !s.begin(ctx, "tested mistakes") {
		return nil
	}
	defer s.leaveBudget()()
	for _, test := range tests {
		trigger, field, err := s.runTest(ctx, test)
		if err != nil {
			return err
		}
		if trigger == nil || s.isImitated(d, test) {
			s.withdrawLikely(d, func(claim result.Claim) bool { return claim.ID == test.ID })
			continue
		}
		if err := s.addTestedMistake(ctx, d, test.ID, trigger, field); err != nil {
			return err
		}
	}
	return nil
}

// leaveBudget lets an analysis run the program without using up the budget, until the returned function is called.
func (s *subject) leaveBudget() (restore func()) {
	runsLeft, limits := s.runsLeft, s.Limits
	if slices.ContainsFunc(s.runs, trial.TimedOut) {
		s.Limits = hangLimits(s.runs, limits)
	}
	return func() { s.runsLeft, s.Limits = runsLeft, limits }
}

// canTest reports whether the track can test single mistakes, and the program replies at all.
func (s *subject) canTest() bool {
	answers := func(r trial.Run) bool { return len(r.Lines) > 0 && !r.WasKilled() }
	return s.exercise.Judge != nil && !s.FailFast && slices.ContainsFunc(s.runs, answers)
}

// openTests returns the tests that may add something to d.
func (s *subject) openTests(d *Diagnosis) []gen.MistakeTest {
	if !s.canTest() {
		return nil
	}
	return lists.Filter(s.exercise.Judge.Mistakes, func(test gen.MistakeTest) bool {
		at := d.indexOf(test.ID)
		if d.coverage.isExact() && at >= 0 {
			return !d.Mistakes[at].IsShown() || d.Mistakes[at].IsLikely()
		}
		// Several small edits can reproduce a mistake together with another fault, and so hide its name.
		if d.coverage == byMistakes || d.coverage == byEdits && len(d.Mistakes)+len(d.edits) == 1 {
			return false
		}
		entry := s.exercise.Find(test.ID) // a dialect may allow the mistake
		if entry < 0 {
			return false
		}
		// The report on a selection of cases is about their failures alone.
		return at >= 0 || !s.IsSubset || s.newClaim(mistakesearch.Mutation{Entry: entry}, false, s.runs).Explains > 0
	})
}

func (d *Diagnosis) indexOf(id string) int {
	return slices.IndexFunc(d.Mistakes, func(claim result.Claim) bool { return claim.ID == id })
}

// runTest returns the trigger of a mistake that the program makes, or nil.
func (s *subject) runTest(ctx context.Context, test gen.MistakeTest) (trigger *cases.Trace, field string, err error) {
	trigger, field = test.Test(&s.exercise.Track, func(trace *cases.Trace) []string {
		var run trial.Run
		if err == nil && s.timeouts < maxTimeouts {
			run, err = s.runCached(ctx, trace)
		}
		return run.Lines
	})
	if err != nil || trigger == nil || !s.exercise.Open.Fair(trigger) {
		return nil, "", err
	}
	return trigger, field, nil
}

// isImitated reports whether the other named mistakes would pass a test too, so that it says nothing new.
func (s *subject) isImitated(d *Diagnosis, test gen.MistakeTest) bool {
	others := s.shownMistakes(d)
	if d.indexOf(test.ID) >= 0 || others == nil {
		return false
	}
	simulator := s.exercise.NewSimulator(others...)
	trigger, _ := test.Test(&s.exercise.Track, func(trace *cases.Trace) []string {
		return slices.Concat(trace.RepliesOf(simulator)...)
	})
	return trigger != nil
}

// withdrawLikely removes the likely mistakes that match.
func (s *subject) withdrawLikely(d *Diagnosis, matches func(result.Claim) bool) {
	if d.coverage.isExact() {
		return
	}
	for _, claim := range lists.Filter(d.Mistakes, matches) {
		d.named = d.named.Except(mistakesearch.Hypothesis{s.mutationOf(claim)})
	}
	d.Mistakes = slices.DeleteFunc(d.Mistakes, matches)
}

// addTestedMistake adds a mistake that a test has confirmed, with an example of it.
func (s *subject) addTestedMistake(
	ctx context.Context, d *Diagnosis, id string, trigger *cases.Trace, field string,
) error {
	mutation := mistakesearch.Mutation{Entry: s.Engine().Find(id)}
	claim := s.newClaim(mutation, false, s.runs)
	claim.Proven = true
	if at := d.indexOf(id); at >= 0 {
		d.Mistakes[at].Proven = true
		claim = d.Mistakes[at]
	}
	if claim.Counterexample != nil {
		return nil
	}
	example, err := s.exampleOfTested(ctx, mutation, trigger, field)
	if err != nil || example == nil {
		return err
	}
	claim.Fields = example.Field
	setTrace(&claim, example)
	if d.coverage == byEdits && d.indexOf(id) < 0 {
		d.coverage = incomplete
		d.named = d.named.Except(d.edits)
		d.edits, d.Behavior = nil, nil
	}
	if !d.coverage.isExact() && !d.named.Has(mutation.Entry) {
		// A program cannot have two versions of one rule, so the test refutes what the search has guessed about that rule.
		fits := func(other mistakesearch.Mutation) bool { return s.Engine().Compatible(other.Entry, mutation.Entry) }
		s.withdrawLikely(d, func(other result.Claim) bool { return !fits(s.mutationOf(other)) })
		d.named = mistakesearch.Hypothesis(lists.Filter(d.named, fits)).With(mutation)
		d.Likeness = lists.Filter(d.Likeness, func(other string) bool { return other != id })
		d.Explained = s.explainedBy(d.named, s.runs)
	}
	others := lists.Filter(d.Mistakes, func(other result.Claim) bool { return other.ID != id })
	d.Mistakes = slices.Insert(others, len(lists.Filter(others, result.Claim.IsShown)), claim)
	return nil
}
