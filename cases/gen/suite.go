package gen

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// maxPoolSize is the number of candidates (random traces) at which Suite stops looking for a better suite.
const maxPoolSize = 12 * batchSize

// maxUselessPoolSize is the number of candidates at which Suite gives up if none exposes a mistake.
const maxUselessPoolSize = 10 * maxPoolSize

// Suite generates a suite of cases. It is not an error if the suite misses some mistakes: the
// Result lists them. The error is either an *OptionError or ctx.Err().
func Suite(ctx context.Context, exercise *Exercise, options Options) (Result, error) {
	if err := options.check(exercise); err != nil {
		return Result{}, err
	}
	options = options.withDefaults(&exercise.Track)
	pool := &candidatePool{generator: newGenerator(exercise, options), programs: newPrograms(exercise.Model, options.Mistakes)}
	selected, err := selectFrom(ctx, pool, options)
	if err != nil {
		return Result{}, err
	}
	mistakes := make([]reference.Metadata, len(options.Mistakes))
	for i, entry := range options.Mistakes {
		mistakes[i] = exercise.Catalogue[entry]
	}
	random := len(selected.traces)
	inseparable, err := complete(ctx, pool, selected)
	if err != nil {
		return Result{}, err
	}
	result := Result{Aim: mistakes, Candidates: len(pool.candidates), Cases: newCases(exercise, options, selected.traces, random)}
	// Report the mistakes that no trace exposes, and the pairs of mistakes that none tells apart.
	result.Survivors, result.Unseparated = selected.partition.gaps(mistakes)
	if options.Variants != nil {
		table := matrixOf(withVariants(exercise.Model, options), options.Mistakes, result.Cases)
		result.Aim, result.Survivors, result.Unseparated = table.Mistakes, table.Unexposed, table.Unseparated
	}
	for _, pair := range result.Unseparated {
		if inseparable[[2]string{pair[0].ID, pair[1].ID}] {
			result.Inseparable = append(result.Inseparable, pair)
		}
	}
	return result, nil
}

// withVariants returns a copy of the model in which each mistake in options.Mistakes is simulated by, and named after, the
// variant that options.Variants selects for it.
func withVariants(model *reference.Model, options Options) *reference.Model {
	changed, variants := *model, map[int]int{}
	changed.Catalogue = slices.Clone(model.Catalogue)
	for i, entry := range options.Mistakes {
		variants[entry] = options.Variants[i]
		changed.Catalogue[entry].ID = reference.NameOf(model.Catalogue[entry].ID, variants[entry])
	}
	changed.NewPlayer = func(mutations ...reference.Mutation) reference.Simulator {
		for i := range mutations {
			mutations[i].Variant = variants[mutations[i].Entry]
		}
		return model.NewPlayer(mutations...)
	}
	return &changed
}

// selectFrom selects the traces of a suite from a pool of random candidates. It grows the pool
// until the selected traces expose every mistake and tell all mistakes apart, or the pool is full.
// If options.Count asks for more traces than that takes, it then adds extra ones.
func selectFrom(ctx context.Context, pool *candidatePool, options Options) (*selection, error) {
	s := &selection{numMistakes: len(options.Mistakes)}
	for len(pool.candidates) < maxPoolSize {
		if err := pool.grow(ctx); err != nil {
			return nil, err
		}
		s.selectGreedily(pool.candidates, cmp.Or(options.Count, MaxTraces))
		if s.partition.unseparatedPairs() == 0 {
			break
		}
	}
	s.removeRedundant()
	for len(s.traces) < options.Count {
		if s.addExtra(pool.candidates) {
			continue
		}
		if len(s.traces) == 0 && len(pool.candidates) >= maxUselessPoolSize {
			break
		}
		if err := pool.grow(ctx); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// newCases turns the selected candidates into cases, each with its comment and its replies. The candidates in
// selected[:random] are random traces, and the rest were found by search.
func newCases(exercise *Exercise, options Options, selected []*candidate, random int) []cases.Case {
	suite := make([]cases.Case, len(selected))
	exposedBefore := make([]bool, len(options.Mistakes))
	for i, c := range selected {
		trace := cases.NewTrace(exercise.Model, c.config, c.commands).WithReplies()
		place := fmt.Sprintf("trace %d of %d", i+1, random)
		// The traces found by search are numbered separately, so that they do not change the N in the "trace i of N" of the
		// random traces.
		if i >= random {
			place = fmt.Sprintf("additional trace %d", i+1-random)
		}
		trace.Intro = describe(&exercise.Track, options, c, place, exposedBefore)
		suite[i] = cases.Case{Name: caseName(options, i+1), Stage: cmp.Or(options.Stage, cases.OwnStage), Trace: trace}
	}
	exercise.Open.OmitDefaults(suite) // if the trace format allows it, some cases omit header lines
	return suite
}
