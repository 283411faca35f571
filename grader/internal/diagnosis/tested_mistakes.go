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

// withTestedMistakes tests the mistakes that have a [gen.MistakeTest], and returns e with those that the program makes.
//
// Unless the search has explained all output, the tests alone decide on these mistakes. They run outside the budget, so
// that check and batch agree.
func (s *subject) withTestedMistakes(ctx context.Context, e explanation) (explanation, error) {
	tests := s.openTests(e)
	if len(tests) == 0 || !s.begin(ctx, "tested mistakes") {
		return e, nil
	}
	defer s.leaveBudget()()
	for _, test := range tests {
		trigger, field, err := s.runTest(ctx, test)
		if err != nil {
			return e, err
		}
		if trigger == nil || s.isImitated(e, test) {
			e = s.withoutLikely(e, func(claim result.Claim) bool { return claim.ID == test.ID })
			continue
		}
		if e, err = s.withMistake(ctx, e, test.ID, trigger, field); err != nil {
			return e, err
		}
	}
	return e, nil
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

// openTests returns the tests that may add something to e.
func (s *subject) openTests(e explanation) []gen.MistakeTest {
	if !s.canTest() {
		return nil
	}
	return lists.Filter(s.exercise.Judge.Mistakes, func(test gen.MistakeTest) bool {
		at := e.indexOf(test.ID)
		if e.coverage.isExact() && at >= 0 {
			return !e.Mistakes[at].IsShown() || e.Mistakes[at].IsLikely()
		}
		// Several small edits can reproduce a mistake together with another fault, and so hide its name.
		if e.coverage == byMistakes || e.coverage == byEdits && len(e.Mistakes)+len(e.edits) == 1 {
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

func (e explanation) indexOf(id string) int {
	return slices.IndexFunc(e.Mistakes, func(claim result.Claim) bool { return claim.ID == id })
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
func (s *subject) isImitated(e explanation, test gen.MistakeTest) bool {
	others := s.shownMistakes(e)
	if e.indexOf(test.ID) >= 0 || others == nil {
		return false
	}
	simulator := s.exercise.NewSimulator(others...)
	trigger, _ := test.Test(&s.exercise.Track, func(trace *cases.Trace) []string {
		return slices.Concat(trace.RepliesOf(simulator)...)
	})
	return trigger != nil
}

// withoutLikely returns e without the likely mistakes that match.
func (s *subject) withoutLikely(e explanation, matches func(result.Claim) bool) explanation {
	if e.coverage.isExact() {
		return e
	}
	for _, claim := range lists.Filter(e.Mistakes, matches) {
		e.named = e.named.Except(mistakesearch.Hypothesis{s.mutationOf(claim)})
	}
	e.Mistakes = slices.DeleteFunc(slices.Clone(e.Mistakes), matches)
	return e
}

// withMistake returns e with a mistake that a test has confirmed, and with an example of it.
func (s *subject) withMistake(
	ctx context.Context, e explanation, id string, trigger *cases.Trace, field string,
) (explanation, error) {
	mutation := mistakesearch.Mutation{Entry: s.Engine().Find(id)}
	claim := s.newClaim(mutation, false, s.runs)
	claim.Proven = true
	if at := e.indexOf(id); at >= 0 {
		e.Mistakes[at].Proven = true
		claim = e.Mistakes[at]
	}
	if claim.Counterexample != nil {
		return e, nil
	}
	example, err := s.exampleOfTested(ctx, mutation, trigger, field)
	if err != nil || example == nil {
		return e, err
	}
	claim.Fields = example.Field
	setTrace(&claim, example)
	if e.coverage == byEdits && e.indexOf(id) < 0 {
		e.coverage = incomplete
		e.named = e.named.Except(e.edits)
		e.edits, e.Behavior = nil, nil
	}
	if !e.coverage.isExact() && !e.named.Has(mutation.Entry) {
		// A program cannot have two versions of one rule, so the test refutes what the search has guessed about that rule.
		fits := func(other mistakesearch.Mutation) bool { return s.Engine().Compatible(other.Entry, mutation.Entry) }
		e = s.withoutLikely(e, func(other result.Claim) bool { return !fits(s.mutationOf(other)) })
		e.named = mistakesearch.Hypothesis(lists.Filter(e.named, fits)).With(mutation)
		e.Likeness = lists.Filter(e.Likeness, func(other string) bool { return other != id })
		e.Explained = s.explainedBy(e.named, s.runs)
	}
	others := lists.Filter(e.Mistakes, func(other result.Claim) bool { return other.ID != id })
	e.Mistakes = slices.Insert(others, len(lists.Filter(others, result.Claim.IsShown)), claim)
	return e, nil
}
