package main

import (
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader"
	"isrgrade/grader/internal/measure/faults"
	"isrgrade/reference"
)

// failsOnlyWhen reports whether the program prints what its shown mistakes print on new traces that do not
// meet the result's condition, and something else on one that does.
func (a auditor) failsOnlyWhen(faulty process, result grader.Result) bool {
	const tracesPerSide = 60
	at := slices.IndexFunc(a.exercise.Conditions, func(c gen.Condition) bool { return c.ID == result.FailsWhen.ID })
	if at < 0 {
		return false
	}
	var named []reference.Mutation
	for _, claim := range result.Mistakes {
		if claim.IsShown() {
			named = append(named, reference.Mutation{Entry: a.exercise.Find(claim.ID), Variant: claim.Way})
		}
	}
	fails := func(trace *cases.Trace) bool {
		words, ok := faulty.output(trace)
		return !ok || !slices.Equal(words, strings.Fields(strings.Join(slices.Concat(trace.RepliesOf(a.exercise.NewPlayer(named...))...), " ")))
	}
	// The suites' generator is not the one that the grader tests conditions with, but it lacks the largest numbers.
	sides := map[bool][]*cases.Trace{}
	for _, trace := range slices.Concat(faults.Random(a.exercise, 40_003, 300, 30), gen.PlainTraces(a.exercise, 40_004, 300)) {
		holds := a.exercise.Conditions[at].Holds(trace)
		if len(sides[holds]) < tracesPerSide && !(result.FailsWhen.Besides && exceedsFloat(trace)) {
			sides[holds] = append(sides[holds], trace)
		}
	}
	return !slices.ContainsFunc(sides[false], fails) && slices.ContainsFunc(sides[true], fails)
}

// exceedsFloat reports whether a reply may have a number that a float64 rounds. Another finding describes that.
func exceedsFloat(trace *cases.Trace) bool {
	return slices.ContainsFunc(strings.FieldsFunc(string(trace.Output()), func(r rune) bool { return r < '0' || r > '9' }), func(number string) bool { return len(number) > 15 })
}
