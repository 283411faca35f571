package gen

import (
	"context"

	"isrgrade/cases"
	"isrgrade/reference"
)

// candidate is one of the random traces from which [Suite] selects its cases. Candidates are
// numbered from 0, and each depends only on its number and the options, which include the seed.
type candidate struct {
	isFromSearch bool   // It is false for a random trace.
	description  string // what happens in the trace, for its opening comment
	config       reference.Config
	commands     []reference.Command
	outputs      fingerprints // a hash of the output of the reference and of each mutant; set by grow
	selected     bool         // whether the trace is in the suite
}

// Candidate returns the random trace with the given index, without replies. It is one of the traces from which [Suite]
// chooses its cases for these options.
func Candidate(exercise *Exercise, options Options, index int) (*cases.Trace, error) {
	if err := options.check(exercise); err != nil {
		return nil, err
	}
	return newGenerator(exercise, options.withDefaults(&exercise.Track)).trace(index), nil
}

// generator generates the random traces (candidates) from which the cases of a suite are chosen.
type generator struct {
	exercise *Exercise
	options  Options
	limits   stageLimits
}

func newGenerator(exercise *Exercise, options Options) generator {
	return generator{exercise, options, limitsOfStage(&exercise.Track, options.Stage)}
}

// generate returns the candidate with the given number.
//
// If the trace format in use leaves some behaviour unspecified (see [cases.OpenPoints]), the trace
// must not depend on it. generate then uses rejection sampling: it draws traces until one can be
// adapted to the format and is still short enough.
func (g generator) generate(number int) candidate {
	model, unspecified := g.exercise.Model, g.exercise.Open
	for attempt := 0; ; attempt++ {
		stream := uint64(attempt)<<32 + uint64(number) // each candidate and attempt gets a different random sequence
		draft := &Draft{Rand: NewRand(g.options.Seed, stream), model: model, limits: g.limits}
		description := g.exercise.Write(draft, g.options, number+attempt) // fills the draft with commands
		if unspecified == nil {
			return candidate{description: description, config: draft.Config, commands: draft.commands}
		}
		adapted := unspecified.Adapt(cases.NewTrace(model, draft.Config, draft.commands))
		if adapted != nil && len(adapted.Steps) <= g.options.Commands {
			return candidate{description: description, config: adapted.Config, commands: adapted.Commands()}
		}
	}
}

// trace returns the candidate with the given number as a trace without replies.
func (g generator) trace(number int) *cases.Trace {
	c := g.generate(number)
	return cases.NewTrace(g.exercise.Model, c.config, c.commands)
}

// batchSize is the number of random traces that [candidatePool.grow] generates in one call.
const batchSize = 200

// candidatePool holds the candidates that have been generated so far, in order of their numbers.
type candidatePool struct {
	generator  generator
	programs   *programs
	candidates []*candidate
}

// grow generates the next batch of candidates and runs the simulated programs on each.
func (p *candidatePool) grow(ctx context.Context) error {
	for range batchSize {
		if err := ctx.Err(); err != nil {
			return err
		}
		c := p.generator.generate(len(p.candidates))
		c.outputs = p.programs.run(&c.config, c.commands)
		p.candidates = append(p.candidates, &c)
		if progress := p.generator.options.Progress; progress != nil {
			progress(len(p.candidates))
		}
	}
	return nil
}
