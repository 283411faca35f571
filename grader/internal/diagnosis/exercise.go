package diagnosis

import (
	"cmp"
	"slices"
	"sync"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
)

// Exercise is an exercise with its stored traces and the caches of the diagnosis. It is safe for concurrent use.
type Exercise struct {
	exercise  *gen.Exercise
	Engine    func() *mistakesearch.Engine
	Unscored  func() ([]trial.Case, error) // extra traces for a program that passes every case
	caseCache *sync.Map                    // maps each trace that the diagnosis has run to its trial.Case
}

// NewExercise returns an exercise that loads what the analyses need on first use.
func NewExercise(exercise *gen.Exercise) *Exercise {
	return &Exercise{
		exercise: exercise, caseCache: new(sync.Map),
		Engine:   sync.OnceValue(func() *mistakesearch.Engine { return mistakesearch.NewEngine(exercise) }),
		Unscored: sync.OnceValues(func() ([]trial.Case, error) { return unscoredCases(exercise, listsIDsAscending(exercise)) }),
	}
}

// translate translates the commands and fields that a sentence quotes into the dialect.
func (x *Exercise) translate(text string) string {
	if x.exercise.Dialect == nil {
		return text
	}
	return x.exercise.Dialect.Prose(text)
}

// UsableRuns returns the runs that the diagnosis can use. It drops long cases, and traces that rely on something that the
// dialect leaves unspecified. For example, if a trace omits a header line, each program assumes
// its own default. That default could change the output of a program with a mistake in a way that the diagnosis cannot predict.
// It also drops the run on a variation (a copy of a case with other numbers) if it had the same outcome as the original case.
func (x *Exercise) UsableRuns(runs []trial.Run) []trial.Run {
	unspecified, repeats := x.exercise.Open, trial.RepeatsOriginal(runs)
	return slices.DeleteFunc(slices.Clone(runs), func(r trial.Run) bool {
		return r.Long || repeats(r) || unspecified.Adapt(r.Trace) != r.Trace || len(unspecified.OtherDefaults(r.Trace.Model, &r.Trace.Config)) > 0
	})
}

// ClosestMistakes returns the known mistakes that best reproduce the runs, by a quick search.
func (x *Exercise) ClosestMistakes(runs []trial.Run) mistakesearch.ScoredHypothesis {
	search := mistakesearch.Search{Track: x.Engine().Track, Reach: mistakesearch.Quick}
	for _, run := range runs {
		search.Runs = append(search.Runs, mistakesearch.Observation{Trace: run.Trace, Printed: run.Replies})
	}
	return search.Best()[0]
}

// Exposes reports whether a program with these mistakes, and no other, fails a trace.
func (x *Exercise) Exposes(trace *cases.Trace, mistakes []result.Claim) bool {
	var hypothesis mistakesearch.Hypothesis
	for _, claim := range (result.Diagnosis{Mistakes: mistakes}).SimulatedMistakes() {
		hypothesis = append(hypothesis, x.mutationOf(claim))
	}
	return x.Engine().Shows(hypothesis, trace)
}

// newExperimentCase wraps a trace as an unscored case.
func newExperimentCase(trace *cases.Trace, hidden bool) trial.Case {
	c := trial.NewCase(cases.Case{Name: "counterexample", Trace: trace})
	c.Hidden = hidden
	return c
}

// CounterexampleCase converts a counterexample to a case.
func (x *Exercise) CounterexampleCase(example *result.Counterexample) (trial.Case, error) {
	trace, err := x.exercise.Parse("counterexample", []byte(example.Trace))
	if err != nil {
		return trial.Case{}, err
	}
	return newExperimentCase(trace, trial.Visible), nil
}

// VisibleCases returns every trace that may be revealed to the student, shortest first. Besides the visible
// cases, these are the unscored traces that are run on a passing program. A correct program passes them all.
func (x *Exercise) VisibleCases(scored []trial.Case) ([]trial.Case, error) {
	// Do not reorder the ids: a correct program may then print them in either of two orders, and a strict comparison accepts
	// only one.
	unscored, err := unscoredCases(x.exercise, false /* reorder */)
	if err != nil {
		return nil, err
	}
	all := slices.Concat(scored, unscored)
	slices.SortStableFunc(all, func(a, b trial.Case) int { return cmp.Compare(len(a.Input), len(b.Input)) })
	return slices.DeleteFunc(all, func(c trial.Case) bool { return c.Hidden }), nil
}
