package main

import (
	"regexp"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/reference"
)

// This file tests the claims that predict a program's output. It compares the program with the reference
// solution after applying mutations to it: the rule changes that the report names or describes. A mutation's
// Entry indexes the exercise's Catalogue of mistakes, followed by its Nameless rule changes: equivalent
// rewrites, and decoys (wrong rules without a name).

// The random traces come from seeds that the grader does not use.
const (
	shortSeed, longSeed, conditionSeed, plainSeed = 40_001, 40_002, 40_003, 40_004
	shortCommands, longCommands                   = 30, 300
)

// makesMistake reports whether the program's first wrong reply on the claim's trace is also the first wrong reply
// of the reference with this mistake alone.
func (a *claimAudit) makesMistake(claim result.Claim) bool {
	if claim.Counterexample == nil {
		return false
	}
	trace, err := a.exercise.Parse(claim.ID, []byte(claim.Counterexample.Trace))
	if err != nil {
		return false
	}
	got, _ := a.process.output(trace) // ignore the exit code, since the program may crash after the wrong reply
	if claim.Proven && faults.HasEffect(claim.ID, trace, strings.Join(got, " ")) {
		return true
	}
	if claim.ByEffect {
		return false
	}
	// Beside another fault, the example of a mistake may show it in just one field.
	if field := claim.Counterexample.Field + "="; field != "=" {
		last := func(words []string) string {
			values := append([]string{""}, where(words, func(word string) bool { return strings.HasPrefix(word, field) })...)
			return values[len(values)-1]
		}
		predicted := last(wordsOf(trace.RepliesOf(a.exercise.NewSimulator(a.mutations(claim)...))))
		if last(got) == predicted && predicted != last(wordsOf(trace.Expected())) {
			return true
		}
	}
	expected, predicted := trace.Expected(), trace.RepliesOf(a.exercise.NewSimulator(a.mutations(claim)...))
	for i := range expected {
		if !slices.Equal(predicted[i], expected[i]) {
			want := wordsOf(predicted[:i+1])
			return len(got) >= len(want) && slices.Equal(got[:len(want)], want)
		}
	}
	return false
}

// refutePrediction returns a new trace on which the reference, changed as the result's mistakes and behaviors describe,
// prints something else than the program, or "" if there is none. A result does not list equivalent rewrites (correct ways to write
// a rule that change the output only together with a mistake), so it also tries adding up to two of
// them.
func (a *claimAudit) refutePrediction(r result.Result) string {
	const count = 15
	traces := append(faults.Random(a.exercise, shortSeed, count, shortCommands), faults.Random(a.exercise, longSeed, count, longCommands)...)
	return a.refuteOn(traces, r)
}

// refuteOn is like refutePrediction, for the given traces.
func (a *claimAudit) refuteOn(traces []*cases.Trace, r result.Result) string {
	outputs := map[*cases.Trace][]string{}
	for _, trace := range traces {
		outputs[trace], _ = a.process.output(trace) // ignore the exit code, since a crash shows as missing output
	}
	refute := func(hypothesis []reference.Mutation) string {
		simulator := a.exercise.NewSimulator(hypothesis...)
		return firstWhere(traces, func(trace *cases.Trace) bool {
			return !slices.Equal(outputs[trace], wordsOf(trace.RepliesOf(simulator)))
		})
	}
	var rewrites []reference.Mutation
	for i, metadata := range a.exercise.Nameless {
		if !metadata.IsDecoy {
			rewrites = append(rewrites, reference.Mutation{Entry: len(a.exercise.Catalogue) + i})
		}
	}
	hypotheses := [][]reference.Mutation{a.mutations(r.SimulatedMistakes()...)}
	for _, behavior := range r.Behavior {
		hypotheses = extend(hypotheses, a.edits(behavior.Does))
	}
	withOneRewrite := extend(hypotheses, rewrites)
	for _, hypothesis := range slices.Concat(hypotheses, withOneRewrite, extend(withOneRewrite, rewrites)) {
		if refute(hypothesis) == "" {
			return ""
		}
	}
	if len(hypotheses) == 0 {
		return "(no edit of the reference has the report's description)"
	}
	return refute(hypotheses[0])
}

// refuteCondition tests that the program prints what its shown mistakes predict on new traces that do not meet the
// report's condition, and something else on one that does. It returns a counterexample, or "" if the claim holds.
func (a *claimAudit) refuteCondition() string {
	const count, maxPerSide = 300, 60
	at := slices.IndexFunc(a.exercise.Conditions, func(c gen.Condition) bool { return c.ID == a.result.FailsWhen.ID })
	holds := beyondAnySize(a.track, a.result.FailsWhen)
	if at >= 0 {
		holds = a.exercise.Conditions[at].Holds
	}
	shown := where(a.result.SimulatedMistakes(), func(claim result.Claim) bool { return claim.IsShown() })
	simulator := a.exercise.NewSimulator(a.mutations(shown...)...)
	fails := func(trace *cases.Trace) bool {
		got, ok := a.process.output(trace)
		return !ok || !slices.Equal(got, wordsOf(trace.RepliesOf(simulator)))
	}
	// The grader tests conditions only on the traces that gen.PlainTraces makes. Random ones are an independent
	// check, but lack the largest numbers.
	traces := faults.Random(a.exercise, conditionSeed, count, shortCommands)
	// Only a track that lists conditions for failing can generate those traces. The reports of the other tracks state only
	// conditions about size.
	if len(a.exercise.Conditions) > 0 {
		traces = append(traces, gen.PlainTraces(a.exercise, plainSeed, count)...)
	}
	if a.result.FailsWhen.Besides {
		// The program has a second fault, which the report describes separately: it rounds large numbers to a
		// float64.
		tooLongForFloat := regexp.MustCompile(`\d{16}`)
		traces = where(traces, func(trace *cases.Trace) bool { return !tooLongForFloat.Match(trace.Output()) })
	}
	firstFailure := func(meets bool) string {
		side := where(traces, func(trace *cases.Trace) bool { return holds(trace) == meets })
		return firstWhere(side[:min(len(side), maxPerSide)], fails)
	}
	// Check that the program fails some trace that meets the condition. Skip this for a condition about size, which is not in
	// exercise.Conditions (at < 0): few of these traces are large enough to meet it, and checkSize tests the report's own trace
	// instead.
	if at >= 0 && firstFailure(true) == "" {
		return "(it passes every new trace that meets the condition)"
	}
	return firstFailure(false)
}

// mutations returns the mutation of each named mistake.
func (a *claimAudit) mutations(claims ...result.Claim) []reference.Mutation {
	var all []reference.Mutation
	for _, claim := range claims {
		all = append(all, reference.Mutation{Entry: a.exercise.Find(claim.ID), Variant: claim.Variant})
	}
	return all
}

// edits returns the edits (small changes to the reference's rules) that have the given description.
func (a *claimAudit) edits(description string) []reference.Mutation {
	var found []reference.Mutation
	for i, metadata := range a.exercise.Nameless {
		entry := len(a.exercise.Catalogue) + i
		for variant := range a.exercise.Variants[entry] {
			if metadata.Describe != nil && metadata.Describe(variant).Does == description {
				found = append(found, reference.Mutation{Entry: entry, Variant: variant})
			}
		}
	}
	return found
}

// extend returns each hypothesis with each of the mutations added.
func extend(hypotheses [][]reference.Mutation, mutations []reference.Mutation) [][]reference.Mutation {
	var all [][]reference.Mutation
	for _, hypothesis := range hypotheses {
		for _, mutation := range mutations {
			all = append(all, append(slices.Clone(hypothesis), mutation))
		}
	}
	return all
}

// wordsOf returns the words in the replies to a trace's commands.
func wordsOf(replies [][]string) []string {
	return strings.Fields(strings.Join(slices.Concat(replies...), " "))
}
