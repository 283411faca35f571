package gen

import (
	"context"

	"isrgrade/cases"
	"isrgrade/reference"
)

// A suite is chosen from a pool of random candidate traces. The pool grows in steps of [batch]
// traces. It stops growing when it holds [maxPool] traces, or when the chosen traces expose every
// mistake and tell all the mistakes apart.
const (
	batch   = 200
	maxPool = 12 * batch
)

// Suite generates a suite of cases. It is not an error if the suite misses some mistakes: the
// Result lists them. The error is either an *OptionError or ctx.Err().
func Suite(ctx context.Context, exercise *Exercise, options Options) (Result, error) {
	if err := options.check(exercise); err != nil {
		return Result{}, err
	}
	options = options.withDefaults(&exercise.Track)
	c, err := choose(ctx, exercise, options)
	if err != nil {
		return Result{}, err
	}
	aim := wordsOf(exercise.Model, options.Mistakes)
	result := Result{Aim: aim, Candidates: len(c.pool), Cases: c.cases(exercise, options)}
	result.Survivors, result.Unseparated = c.groups.remaining(aim)
	return result, nil
}

func wordsOf(model *reference.Model, entries []int) []reference.Metadata {
	words := make([]reference.Metadata, len(entries))
	for i, entry := range entries {
		words[i] = model.Catalogue[entry]
	}
	return words
}

// choose generates a pool of candidate traces and picks the traces of the suite from it.
func choose(ctx context.Context, exercise *Exercise, options Options) (*selection, error) {
	generator := &generator{
		exercise: exercise, options: options, taught: taughtAt(&exercise.Track, options.Stage),
		programs: newPrograms(exercise.Model, options.Mistakes),
	}
	limit := options.Count
	if limit == 0 {
		limit = MaxTraces
	}
	c := &selection{}
	for !c.complete() && len(c.pool) < maxPool {
		if err := generator.add(ctx, c, batch); err != nil {
			return nil, err
		}
		c.restart(len(options.Mistakes) + 1)
		c.takeBest(limit)
	}
	c.dropNeedless()
	for len(c.taken) < options.Count {
		if c.takeForLeastExposed() {
			continue
		}
		if err := generator.add(ctx, c, batch); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// cases returns the picked traces, each with its comment and its replies.
func (c *selection) cases(exercise *Exercise, options Options) []cases.Case {
	suite := make([]cases.Case, len(c.taken))
	seen := make([]bool, len(options.Mistakes))
	for i, taken := range c.taken {
		one := &c.pool[taken]
		trace := cases.NewTrace(exercise.Model, one.config, one.commands).WithReplies()
		trace.Intro = describe(&exercise.Track, options, one, i+1, len(c.taken), seen)
		suite[i] = cases.Case{Name: caseName(options, i+1), Stage: caseStage(options), Trace: trace}
	}
	exercise.Open.OmitDefaults(suite)
	return suite
}
