package kafka

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/tier"
	rules "isrgrade/reference/kafka"
	"isrgrade/reference/kafka/mistakes"
)

// allTours makes the tours of all worlds, once for all tests.
var allTours = sync.OnceValues(func() (tours []*tour, err error) {
	for _, w := range examModels() {
		t, err := w.tour(context.Background())
		if err != nil {
			return nil, err
		}
		tours = append(tours, t)
	}
	return tours, nil
})

// examTours gives one tour, or all of them in `make eval`.
func examTours(t *testing.T) []*tour {
	t.Helper()
	if !tier.Large() {
		one, err := examModels()[1].tour(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		return []*tour{one}
	}
	tours, err := allTours()
	if err != nil {
		t.Fatal(err)
	}
	return tours
}

// The tour keeps situations by their keys, and knows where moves lead by one state
// of each. This replays its traces command by command and counts what they take; the
// numbers are those of docs/exam.md.
func TestTheExamTakesEveryTransition(t *testing.T) {
	want := map[string][2]int{
		"one-follower": {1_644, 20_796}, "min-isr": {723, 8_196}, "brokers": {1_215, 23_952},
		"two-epochs": {622, 15_374}, "two-followers": {3_207, 47_061}, "empty-log": {141, 4_128},
	}
	for _, tour := range examTours(t) {
		w := tour.world
		toured, taken := tour.Stats(w.name), map[string]bool{}
		for _, trace := range tour.Traces {
			if leo := w.replay(trace, taken); leo > mostRecords {
				t.Errorf("a trace of %s writes %d records", w.name, leo)
			}
		}
		if got := [2]int{toured.States, toured.Transitions}; got != want[w.name] || len(taken) != toured.Transitions || toured.Covered != toured.Transitions {
			t.Errorf("%s: %d states; %d transitions are taken, the tour says %d of %d; want %v",
				w.name, toured.States, len(taken), toured.Covered, toured.Transitions, want[w.name])
		}
		t.Logf("%s: %d traces, %d commands", w.name, len(tour.Traces), toured.Commands)
	}
}

// mostRecords is how many a trace may write in all, by the page's "Bad traces".
const mostRecords = 10_000

// replay notes each transition of the world that a trace takes, and gives the last LEO.
func (w *examModel) replay(trace []rules.Command, taken map[string]bool) int64 {
	at := w.begin()
	for _, command := range trace[1:] {
		command.Time -= at.now
		from, inside := w.stateKey(&at.state, at.now)
		number := -1
		for i, move := range w.moves(&at.state) {
			if move == command {
				number = i
			}
		}
		at.take(w.config(), command)
		if _, stays := w.stateKey(&at.state, at.now); inside && stays && number >= 0 {
			taken[fmt.Sprint(number, " ", from)] = true
		}
	}
	return at.state.LEO
}

func TestEvalTheExamIsValidAndExposesEveryMistake(t *testing.T) {
	tier.Eval(t)
	model := mistakes.Model()
	fewFirst := func(a, b *tour) int { return len(a.Traces) - len(b.Traces) }
	tours := slices.SortedFunc(slices.Values(examTours(t)), fewFirst) // the small worlds show most
	tracktest.Exam(t, model, func(yield func(*cases.Trace) bool) {
		for _, tour := range tours {
			for _, commands := range tour.Commands(rules.Uniform) {
				if !yield(cases.NewTrace(model, *tour.config.Uniform(), commands)) {
					return
				}
			}
		}
	})
}
