package main

import (
	"slices"
	"strings"

	"isrgrade/cases"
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
	shortSeed, longSeed, conditionSeed = 40_001, 40_002, 40_003
	shortCommands, longCommands        = 30, 300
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

// refuteCondition returns a new trace within the reported size on which the program fails, or "" if there is none. Few
// random traces exceed a size, so checkSize tests the report's own trace for the converse.
func (a *claimAudit) refuteCondition() string {
	const count, maxTried = 300, 60
	isBeyond := beyondAnySize(a.track, a.result.FailsWhen)
	traces := faults.Random(a.exercise, conditionSeed, count, shortCommands)
	within := where(traces, func(trace *cases.Trace) bool { return !isBeyond(trace) })
	return firstWhere(within[:min(len(within), maxTried)], a.process.fails)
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
