package faults

import (
	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference"
)

// Random returns count random traces, each with at most the given number of commands.
func Random(exercise *gen.Exercise, seed uint64, count, commands int) []*cases.Trace {
	traces := make([]*cases.Trace, count)
	for i := range traces {
		// Candidate fails only for invalid options, and these are valid.
		traces[i], _ = gen.Candidate(exercise, gen.Options{Seed: seed, Commands: commands}, i)
	}
	return traces
}

// Unseen returns thousands of random traces for evaluation. The diagnosis never uses their seeds.
func Unseen(exercise *gen.Exercise) []*cases.Trace {
	const shortSeed, shortTraces, shortCommands = 20_119, 2_000, 20
	const longSeed, longTraces, longCommands = 20_120, 100, 320
	return append(Random(exercise, shortSeed, shortTraces, shortCommands), Random(exercise, longSeed, longTraces, longCommands)...)
}

// Differ reports whether two programs print different output for any of the traces.
func Differ(a, b reference.Simulator, traces []*cases.Trace) bool {
	var replyA, replyB reference.Reply
	for _, trace := range traces {
		a.Begin(&trace.Config)
		b.Begin(&trace.Config)
		for i := range trace.Steps {
			a.Step(&trace.Steps[i].Command, &replyA)
			b.Step(&trace.Steps[i].Command, &replyB)
			if !replyA.Equal(&replyB) {
				return true
			}
		}
	}
	return false
}
