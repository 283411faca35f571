package mistakesearch

import (
	"context"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/reference"
)

var engines = sync.OnceValue(func() (all []*Engine) {
	for _, exercise := range tracks.Exercises() {
		all = append(all, NewEngine(&exercise))
	}
	return all
})

func engineOf(_ *testing.T, track string) *Engine {
	return engines()[slices.Index(tracks.IDs(), track)]
}

func forEachTrack(t *testing.T, test func(*testing.T, *Engine)) {
	for _, engine := range engines() {
		t.Run(engine.exercise.ID, func(t *testing.T) { test(t, engine) })
	}
}

// simulated runs the program of a hypothesis in process.
type simulated struct {
	*Track
	hypothesis Hypothesis
}

func (simulated) Spent() bool { return false }

func (p simulated) Run(_ context.Context, traces []*cases.Trace) (runs []Observation, _ error) {
	for _, trace := range traces {
		runs = append(runs, Observation{Trace: trace, Printed: p.Lines(p.hypothesis, trace)})
	}
	return runs, nil
}

func builtIn(engine *Engine) (traces []*cases.Trace) {
	found, _ := engine.exercise.BuiltIn()
	for _, c := range found {
		traces = append(traces, c.Trace)
	}
	return traces
}

// sessionOf begins a diagnosis with the runs of the cases.
func sessionOf(t *testing.T, engine *Engine, h Hypothesis) *Session {
	t.Helper()
	program := simulated{engine.Track, h}
	runs, _ := program.Run(t.Context(), builtIn(engine))
	return engine.NewSession(program, runs)
}

// sessionWithoutRuns begins a diagnosis without any run.
func sessionWithoutRuns(engine *Engine, h Hypothesis) *Session {
	return engine.NewSession(simulated{engine.Track, h}, nil)
}

func TestRandomTracesDoNotDependOnEarlierCalls(t *testing.T) {
	exercise := engineOf(t, "isr").exercise
	atOnce, inTurn := NewEngine(exercise), NewEngine(exercise)
	inTurn.Random(0)
	same := func(a, b *cases.Trace) bool { return a.String() == b.String() }
	if want := atOnce.Random(1); len(want) == 0 || !slices.EqualFunc(inTurn.Random(1), want, same) {
		t.Error("the second batch differs")
	}
}

// The traces are stored so that users never wait for a search.
func TestStoredTracesAreValidAndEachMistakeHasOneThatShowsIt(t *testing.T) {
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		for _, pool := range []func() ([]*cases.Trace, error){engine.long, engine.rare} {
			if traces, err := pool(); err != nil || len(traces) == 0 {
				t.Errorf("a pool has %d traces: %v", len(traces), err)
			}
		}
		for entry, metadata := range engine.exercise.Catalogue {
			for variant := range engine.exercise.Variants[entry] {
				trace, err := stored.Shortest(&engine.exercise.Track, reference.Mutation{Entry: entry, Variant: variant})
				if trace == nil && err == nil && variant > 0 {
					continue // the bounded models may not show a variant
				}
				if trace == nil || !engine.Shows(Hypothesis{{Entry: entry, Variant: variant}}, trace) {
					t.Errorf("%s/%d has no trace that shows it (%v); run `make generate-shortest`", metadata.ID, variant, err)
				}
			}
		}
	})
}
