package mistakesearch

import (
	"sync"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/stored"
)

// Engine diagnoses the programs of one exercise. It holds the traces and caches that all these diagnoses
// share, and is safe for concurrent use.
type Engine struct {
	*Track
	exercise *gen.Exercise

	long, rare func() ([]*cases.Trace, error) // load the stored traces that tell similar mistakes apart
	outputs    Cache                          // caches the output of hypotheses on the stored and random traces
	examples   sync.Map                       // caches the results of Engine.Example

	mutex  sync.Mutex
	random []*cases.Trace // the random traces generated so far
}

// NewEngine returns the engine of an exercise.
func NewEngine(exercise *gen.Exercise) *Engine {
	load := func(pool stored.Pool) func() ([]*cases.Trace, error) {
		return sync.OnceValues(func() ([]*cases.Trace, error) { return pool.Traces(&exercise.Track) })
	}
	return &Engine{
		Track: NewTrack(&exercise.Track), exercise: exercise,
		long: load(stored.Long), rare: load(stored.Rare),
	}
}

// simulate returns the outputs of the hypotheses on the traces, using the engine's cache.
func (e *Engine) simulate(hypotheses []Hypothesis, traces []*cases.Trace) *Answers {
	return e.Answers(&e.outputs, hypotheses, traces)
}

// These constants define the random traces from which experiments are chosen.
const (
	randomSeed     = 20_117
	randomTraces   = 3_000
	randomCommands = 20
	randomBatch    = 400 // traces considered at a time
	firstBatch     = 0
)

// Random returns batch number n of short random traces. They are generated on demand, since
// most programs need only the first batch.
func (e *Engine) Random(n int) []*cases.Trace {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	from := n * randomBatch % randomTraces
	to := min(from+randomBatch, randomTraces)
	for len(e.random) < to {
		if e.exercise.Write == nil { // the exercise has no generator of traces
			return nil
		}
		trace, err := gen.Candidate(e.exercise, gen.Options{Seed: randomSeed, Commands: randomCommands}, len(e.random))
		if err != nil {
			return nil // cannot happen: the options are constants, and a test tries them on every track
		}
		e.random = append(e.random, trace)
	}
	return e.random[from:to:to]
}
