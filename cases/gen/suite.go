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
	pool := newPool(exercise, options)
	if options.Focused {
		return focusedSuite(ctx, pool)
	}
	selected, inseparable, err := selectCount(ctx, pool)
	if err != nil {
		return Result{}, err
	}
	// The traces that selectCount adds leave no room for those of the search. It is tried first all the same, because a
	// seed must keep the bytes of a complete suite.
	result := resultOf(pool, selected, inseparable)
	if !result.Complete() && options.Count > 0 && !options.RandomOnly {
		pool = newPool(exercise, options)
		if selected, inseparable, err = selectNeededFirst(ctx, pool); err != nil {
			return Result{}, err
		}
	}
	if err := addShort(ctx, pool, selected, selected.traces, options.Count); err != nil {
		return Result{}, err
	}
	return resultOf(pool, selected, inseparable), nil
}

func newPool(exercise *Exercise, options Options) *candidatePool {
	programs := newPrograms(exercise.Model, options.Mistakes)
	return &candidatePool{generator: newGenerator(exercise, options), programs: programs}
}

// selectCount selects Options.Count random traces, or as few as needed, and searches for more if there is room.
// It also returns the result of [complete].
func selectCount(ctx context.Context, pool *candidatePool) (*selection, map[[2]string]bool, error) {
	selected, err := selectFrom(ctx, pool, pool.generator.options.Count)
	if err != nil {
		return nil, nil, err
	}
	inseparable, err := complete(ctx, pool, selected, pool.generator.options.Count)
	return selected, inseparable, err
}

// selectNeededFirst selects the traces of a suite without a count, and then cuts or extends that list to Options.Count.
func selectNeededFirst(ctx context.Context, pool *candidatePool) (*selection, map[[2]string]bool, error) {
	const noCount = 0
	selected, err := selectFrom(ctx, pool, noCount)
	if err != nil {
		return nil, nil, err
	}
	inseparable, err := complete(ctx, pool, selected, noCount)
	if err != nil {
		return nil, nil, err
	}
	count := pool.generator.options.Count
	selected.replace(selected.traces[:min(count, len(selected.traces))])
	return selected, inseparable, fill(ctx, pool, selected, count)
}

// resultOf describes the selected traces. The argument inseparable is the result of [complete].
func resultOf(pool *candidatePool, selected *selection, inseparable map[[2]string]bool) Result {
	exercise, options := pool.generator.exercise, pool.generator.options
	mistakes := make([]reference.Metadata, len(options.Mistakes))
	for i, entry := range options.Mistakes {
		mistakes[i] = exercise.Catalogue[entry]
	}
	result := Result{Aim: mistakes, Cases: newCases(exercise, options, selected.traces)}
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
	return result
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
	changed.NewSimulator = func(mutations ...reference.Mutation) reference.Simulator {
		for i := range mutations {
			mutations[i].Variant = variants[mutations[i].Entry]
		}
		return model.NewSimulator(mutations...)
	}
	return &changed
}

// selectFrom selects the traces of a suite from a pool of random candidates. It grows the pool
// until the selected traces expose every mistake and tell all mistakes apart, or the pool is full.
// If count asks for more traces than that takes, it then adds extra ones.
func selectFrom(ctx context.Context, pool *candidatePool, count int) (*selection, error) {
	s := &selection{numMistakes: len(pool.generator.options.Mistakes)}
	for len(pool.candidates) < maxPoolSize {
		if err := pool.grow(ctx); err != nil {
			return nil, err
		}
		s.selectGreedily(pool.candidates, cmp.Or(count, MaxTraces))
		if s.partition.unseparatedPairs() == 0 {
			break
		}
	}
	s.removeRedundant()
	return s, fill(ctx, pool, s, count)
}

// fill adds random traces to s until it has count traces. It gives up if no random trace exposes a mistake.
func fill(ctx context.Context, pool *candidatePool, s *selection, count int) error {
	for len(s.traces) < count {
		if s.addExtra(pool.candidates) {
			continue
		}
		if numRandom(s.traces) == 0 && len(pool.candidates) >= maxUselessPoolSize {
			break
		}
		if err := pool.grow(ctx); err != nil {
			return err
		}
	}
	return nil
}

// numRandom counts the traces that were not found by search.
func numRandom(traces []*candidate) (count int) {
	for _, c := range traces {
		if !c.isFromSearch {
			count++
		}
	}
	return count
}

// newCases turns the selected candidates into cases, each with its comment and its replies.
func newCases(exercise *Exercise, options Options, selected []*candidate) []cases.Case {
	suite := make([]cases.Case, len(selected))
	exposedBefore := make([]bool, len(options.Mistakes))
	random, searched := numRandom(selected), 0
	for i, c := range selected {
		trace := cases.NewTrace(exercise.Model, c.config, c.commands).WithReplies()
		place := fmt.Sprintf("trace %d of %d", i+1-searched, random)
		// The traces found by search are numbered separately, so that they do not change the N in the "trace i of N" of the
		// random traces.
		if c.isFromSearch {
			searched++
			place = fmt.Sprintf("additional trace %d", searched)
		}
		trace.Intro = describe(&exercise.Track, options, c, place, exposedBefore)
		suite[i] = cases.Case{Name: caseName(options, i+1), Stage: cmp.Or(options.Stage, cases.OwnStage), Trace: trace}
	}
	exercise.Open.OmitDefaults(suite) // if the trace format allows it, some cases omit header lines
	return suite
}
