package diagnosis

import (
	"bytes"
	"context"
	"math"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// This file applies spectrum-based fault localization to the reference instead of the program. Each kind of note stands
// for a branch of a rule, so the branch that goes with the failures is found without a run, even if its code is missing.

// minOchiai is the lowest score of a step that is reported. Lower scores are often misleading.
const minOchiai = 0.6

type stepKind struct {
	verb int
	note string
}

type notedStep struct {
	kind    stepKind
	command int // the position in the trace, from 1
	note    reference.Note
}

// A spectrum counts the visible cases, in all and for each kind of step.
type spectrum struct {
	total  caseCounts
	byKind map[stepKind]caseCounts
}

type caseCounts struct {
	passed, failed int
	// blamed counts the failed cases that trigger no named mistake, and have the step up to their first wrong reply.
	blamed int
}

// findSuspectStep returns the step of an example that goes best with the failed cases, or nil.
func (s *subject) findSuspectStep(ctx context.Context, example *result.Counterexample, named mistakesearch.Hypothesis) *result.SuspectStep {
	if !s.begin(ctx, "spectrum") || example.Difference == nil || s.IsSubset || s.Scored.NotRun > 0 {
		return nil
	}
	trace, err := s.exercise.Parse("counterexample", []byte(example.Trace))
	if err != nil || !s.isVisible(trace.Input()) {
		return nil
	}
	counted := s.spectrumOf(named)
	var best *result.SuspectStep
	bestScore := 0.0
	for _, step := range stepsOf(trace) {
		counts := counted.byKind[step.kind]
		if score := counted.score(counts); score >= minOchiai && score > bestScore && step.command <= example.Difference.Step {
			bestScore = score
			best = &result.SuspectStep{
				Step: step.command, Keyword: trace.Model.Word(trace.Model.Grammar.Verbs[step.kind.verb].Name),
				Note: step.note.String(), Failed: counts.failed, Of: counts.failed + counts.passed,
			}
		}
	}
	return best
}

// isVisible reports whether the program has run on an input that derives from no hidden case.
func (s *subject) isVisible(input []byte) bool {
	return s.Latest(input) != nil || slices.ContainsFunc(s.runs, func(r trial.Run) bool { return !r.Hidden && bytes.Equal(r.Input, input) })
}

// score returns the Ochiai score of a kind. It is 0 for a kind that most passed cases have too, which would score high
// only because many cases fail, and for one that rests on a single failure.
func (sp spectrum) score(kind caseCounts) float64 {
	if kind.blamed < 2 || 2*kind.passed >= sp.total.passed {
		return 0
	}
	return float64(kind.blamed) / math.Sqrt(float64(sp.total.blamed*(kind.blamed+kind.passed)))
}

func (s *subject) spectrumOf(named mistakesearch.Hypothesis) spectrum {
	sp := spectrum{byKind: map[stepKind]caseCounts{}}
	for _, run := range lists.Filter(s.runs, trial.IsVisible) {
		lastBlamed := len(run.Trace.Steps) // a crash may have lost replies, so any command may be the wrong one
		if difference := run.Difference(); difference != nil && difference.Step > 0 {
			lastBlamed = difference.Step
		}
		if len(named) > 0 && s.Engine().Shows(named, run.Trace) {
			lastBlamed = 0
		}
		sp.total = sp.total.with(run, lastBlamed > 0)
		seen := map[stepKind]bool{}
		for _, step := range stepsOf(run.Trace) {
			if !seen[step.kind] {
				seen[step.kind] = true
				sp.byKind[step.kind] = sp.byKind[step.kind].with(run, step.command <= lastBlamed)
			}
		}
	}
	return sp
}

func (c caseCounts) with(run trial.Run, isBlamed bool) caseCounts {
	if !run.Failed() {
		c.passed++
		return c
	}
	c.failed++
	if isBlamed {
		c.blamed++
	}
	return c
}

func stepsOf(trace *cases.Trace) (steps []notedStep) {
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	var reply reference.Reply
	for i := range trace.Steps {
		command := &trace.Steps[i].Command
		for _, note := range reference.NotesOf(simulator, command) {
			steps = append(steps, notedStep{stepKind{int(command.Verb), note.Kind}, i + 1, note})
		}
		simulator.Step(command, &reply)
	}
	return steps
}
