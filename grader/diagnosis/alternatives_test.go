package diagnosis

import (
	"slices"
	"testing"

	"isrgrade/cases"
)

func verified(t *testing.T, q *Session, set Hypothesis) bool {
	t.Helper()
	sets, err := q.verify(t.Context(), []Hypothesis{set})
	if err != nil {
		t.Fatal(err)
	}
	return len(sets) > 0
}

// Neighbours of a mistake are rules that the cases and probes do not tell from it. A
// program with the mistake is found to have it; a program with a neighbour, though all that
// it has printed so far is what the mistake prints, is not.
func TestASetIsCertainOnlyWhereTheProgramRefutesItsNeighbours(t *testing.T) {
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		refuted := 0
		for entry := range engine.exercise.Catalogue {
			set := Hypothesis{{Entry: entry}}
			q := sessionOf(t, engine, set)
			neighbour := aNeighbour(t, q, set)
			if neighbour == nil {
				continue
			}
			id := engine.exercise.Catalogue[entry].ID
			if !verified(t, q, set) {
				t.Errorf("a program with %s is not found to have it", id)
			}
			if verified(t, sessionOf(t, engine, neighbour), set) {
				t.Errorf("a program with a neighbour of %s, %v, is taken for it", id, neighbour)
			}
			if refuted++; refuted == 3 {
				return
			}
		}
		t.Errorf("only %d mistakes have a neighbour that the cases and probes do not refute", refuted)
	})
}

// aNeighbour gives a neighbour that prints otherwise than the set on one of the traces that
// every program is asked about before a name is certain, or nil.
func aNeighbour(t *testing.T, q *Session, set Hypothesis) Hypothesis {
	t.Helper()
	telling, err := q.engine.long()
	if err != nil {
		t.Fatal(err)
	}
	for _, neighbour := range q.search.ExactAlternatives(set, every) {
		program := q.search.Program(neighbour)
		if slices.ContainsFunc(telling, func(trace *cases.Trace) bool { return Differ(program, q.search.Program(set), trace) }) {
			return neighbour
		}
	}
	return nil
}
