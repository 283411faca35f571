package gen

import (
	"context"

	"isrgrade/cases"
	"isrgrade/reference"
)

// candidate is a trace that may be chosen for a suite.
type candidate struct {
	words    string // a short description
	config   reference.Config
	commands []reference.Command
	// prints holds hashes of the output on this trace. The first is for the correct program, and
	// one follows for each mistake in Options.Mistakes.
	prints []fingerprint
}

// newCandidate generates the candidate with this index.
func newCandidate(exercise *Exercise, options Options, taught taught, index int) candidate {
	for attempt := 0; ; attempt++ {
		draft := &Draft{Chance: NewRand(options.Seed, uint64(index)+uint64(attempt)<<32), model: exercise.Model, taught: taught}
		words := exercise.Write(draft, options, index+attempt)
		if exercise.Open == nil {
			return candidate{words: words, config: draft.Config, commands: draft.commands}
		}
		trace := exercise.Open.Adapt(cases.NewTrace(exercise.Model, draft.Config, draft.commands))
		if trace != nil && len(trace.Steps) <= options.Commands {
			return candidate{words: words, config: trace.Config, commands: trace.Commands()}
		}
	}
}

// exposes reports whether the candidate exposes Options.Mistakes[m].
func (one *candidate) exposes(m int) bool { return one.prints[m+1] != one.prints[right] }

// generator generates candidates in order of their index.
type generator struct {
	exercise *Exercise
	options  Options
	taught   taught
	programs *programs
	next     int
}

// add generates count more candidates and appends them to the pool of c.
func (v *generator) add(ctx context.Context, c *selection, count int) error {
	for range count {
		if err := ctx.Err(); err != nil {
			return err
		}
		one := newCandidate(v.exercise, v.options, v.taught, v.next)
		v.next++
		one.prints = v.programs.prints(&one.config, one.commands)
		c.pool = append(c.pool, one)
		c.picked = append(c.picked, false)
	}
	return nil
}

// Candidate returns one of the traces from which Suite chooses, without replies.
func Candidate(exercise *Exercise, options Options, index int) (*cases.Trace, error) {
	if err := options.check(exercise); err != nil {
		return nil, err
	}
	options = options.withDefaults(&exercise.Track)
	one := newCandidate(exercise, options, taughtAt(&exercise.Track, options.Stage), index)
	return cases.NewTrace(exercise.Model, one.config, one.commands), nil
}
