package kafka

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/kafka"
	"isrgrade/reference/kafka/mistakes"
)

// allTours generates the tours of all models, once for all tests.
var allTours = sync.OnceValues(func() (tours []*tour, err error) {
	for _, m := range examModels() {
		t, err := m.tour(context.Background())
		if err != nil {
			return nil, err
		}
		tours = append(tours, t)
	}
	return tours, nil
})

// examTours returns one tour, or all of them in `make eval`.
func examTours(t *testing.T) []*tour {
	t.Helper()
	if !tier.Large() {
		small, err := examModels()[1].tour(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		return []*tour{small}
	}
	tours, err := allTours()
	if err != nil {
		t.Fatal(err)
	}
	return tours
}

// The tour identifies states by their keys, and computes the edges from one state with each key. This
// test replays its traces command by command and counts the transitions taken. The expected numbers
// add up to those of docs/students/check.md.
func TestIntegrationTheExamTakesEveryTransition(t *testing.T) {
	tier.IntegrationAndEval(t)
	want := map[string][2]int{
		"one-follower": {1_644, 20_796}, "min-isr": {723, 8_196}, "brokers": {1_215, 23_952},
		"two-epochs": {622, 15_374}, "two-followers": {3_207, 47_061}, "empty-log": {141, 4_128},
	}
	for _, tour := range examTours(t) {
		m := tour.model
		stats, taken := tour.Stats(m.name), map[string]bool{}
		for _, trace := range tour.Traces {
			if leo := m.replay(trace, taken); leo > maxRecords {
				t.Errorf("a trace of %s writes %d records", m.name, leo)
			}
		}
		if got := [2]int{stats.States, stats.Transitions}; got != want[m.name] || len(taken) != stats.Transitions || stats.Covered != stats.Transitions {
			t.Errorf("%s: %d states; %d transitions are taken, the tour says %d of %d; want %v",
				m.name, stats.States, len(taken), stats.Covered, stats.Transitions, want[m.name])
		}
		t.Logf("%s: %d traces, %d commands", m.name, len(tour.Traces), stats.Commands)
	}
}

// maxRecords is the number of records that a trace may write, from "Bad traces" in docs/exercises/kafka.md.
const maxRecords = 10_000

// replay adds each transition of the model that a trace takes to taken, and returns the last LEO.
func (m *examModel) replay(trace []kafka.Command, taken map[string]bool) int64 {
	current := m.startState()
	for _, command := range trace[1:] {
		command.Time -= current.now
		from, inside := m.stateKey(current)
		number := -1
		for i, move := range m.moves(&current.state) {
			if move == command {
				number = i
			}
		}
		current.step(m.config(), command)
		if _, stays := m.stateKey(current); inside && stays && number >= 0 {
			taken[fmt.Sprint(number, " ", from)] = true
		}
	}
	return current.state.LEO
}

func TestEvalTheExamIsValidAndExposesEveryMistake(t *testing.T) {
	tier.Eval(t)
	model := mistakes.Model()
	smallestFirst := func(a, b *tour) int { return len(a.Traces) - len(b.Traces) }
	tours := slices.SortedFunc(slices.Values(examTours(t)), smallestFirst) // the small models expose most mistakes
	tracktest.Exam(t, model, func(yield func(*cases.Trace) bool) {
		for _, tour := range tours {
			for _, commands := range tour.Commands(kafka.ToGeneric) {
				if !yield(cases.NewTrace(model, *tour.config.ToGeneric(), commands)) {
					return
				}
			}
		}
	})
}
