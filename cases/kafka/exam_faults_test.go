package kafka

import (
	"iter"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"isrgrade/cases/internal/stategraph"
	"isrgrade/internal/testing/gate"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// The test injects a random fault after a random transition, and checks whether the rest of the trace
// exposes it. A fault that the exam misses counts only if it is detectable at all.
func TestEvalTheExamExposesPlantedFaults(t *testing.T) {
	tier.Eval(t)
	scale := min(10, tier.Scale())
	faults := 100 * scale
	random := rand.New(rand.NewPCG(tier.SeedFrom(4), 1))
	tours := examTours(t)
	exposed, missed := 0, 0
	for i, tour := range tours {
		e, m := tour.plantFaults(random, faults*(i+1)/len(tours)-faults*i/len(tours))
		exposed, missed = exposed+e, missed+m
	}
	t.Logf("of %d planted faults the exam exposes %d", exposed+missed, exposed)
	sample := gate.Sample{Seed: tier.SeedFrom(1)}.With("scale", scale, 1)
	if err := sample.Check("exam/kafka", exposed, exposed+missed); err != nil {
		t.Error(err)
	}
}

func (t *tour) plantFaults(random *rand.Rand, faults int) (exposed, missed int) {
	occurrences, edges := t.occurrences(), t.graph.Edges
	for exposed+missed < faults {
		from := int32(random.IntN(len(edges)))
		f := randomFault(random, t.model.followers)
		move := random.IntN(len(edges[from]))
		if edges[from][move] == stategraph.None {
			continue
		}
		found, correct, faulty, isFault := t.exposes(f, occurrences[transition{from, move}])
		switch {
		case !isFault:
		case found:
			exposed++
		case t.model.isDetectable(random, correct, faulty):
			missed++
		}
	}
	return exposed, missed
}

// randomFault takes the follower and the delta from different bits of one random number. The figure in
// docs/development/performance.md depends on these draws.
func randomFault(random *rand.Rand, followers int) fault {
	corrupt, bits := corruptions[random.IntN(len(corruptions))], random.IntN(1<<10)
	return fault{corrupt: corrupt, follower: 1 + bits%followers, delta: faultDeltas[(bits>>3)%len(faultDeltas)]}
}

// isDetectable reports whether one of 600 random walks distinguishes the two states.
func (m *examModel) isDetectable(random *rand.Rand, correct timedState, faulty kafka.State) bool {
	for range 600 {
		if repliesDiffer(m.config(), correct.state, faulty, m.randomCommands(random, correct)) {
			return true
		}
	}
	return false
}

// repliesDiffer runs the commands on both states and reports whether any reply differs.
func repliesDiffer(c *kafka.Config, correct, faulty kafka.State, commands iter.Seq[kafka.Command]) bool {
	machine, r := kafka.Machine(), kafka.CorrectRules()
	correct, faulty = correct.Clone(), faulty.Clone()
	var want, got reference.Reply
	for command := range commands {
		uniform := kafka.ToGeneric(command)
		want.Reset()
		got.Reset()
		machine.Step(c, &correct, &r, &uniform, &want)
		machine.Step(c, &faulty, &r, &uniform, &got)
		if !want.Equal(&got) {
			return true
		}
	}
	return false
}

// randomCommands yields a random walk through the model, with a STATUS after each command.
func (m *examModel) randomCommands(random *rand.Rand, from timedState) iter.Seq[kafka.Command] {
	return func(yield func(kafka.Command) bool) {
		current := from.clone()
		for range 14 {
			moves := m.moves(&current.state)
			command, _ := current.step(m.config(), moves[random.IntN(len(moves))])
			if !yield(command) || !yield(kafka.Command{Kind: kafka.Status, Time: current.now}) {
				return
			}
		}
	}
}

// transition is an edge of the state graph.
type transition struct {
	from int32
	move int
}

// occurrence is the position of a command in a tour.
type occurrence struct{ trace, command int }

// occurrences replays the traces and finds up to twelve places where each transition is taken.
func (t *tour) occurrences() map[transition][]occurrence {
	found := map[transition][]occurrence{}
	for i, trace := range t.Traces {
		current := t.model.startState()
		for k, command := range trace[1:] {
			command.Time -= current.now
			if from := t.graph.Find(current); from != stategraph.None {
				for move, possible := range t.model.moves(&current.state) {
					if edge := (transition{from, move}); possible == command && len(found[edge]) < 12 {
						found[edge] = append(found[edge], occurrence{i, k + 1})
					}
				}
			}
			current.step(t.config, command)
		}
	}
	return found
}

// exposes injects the fault after each occurrence in turn, and reports whether the rest of that trace
// exposes it. It also returns the states after the first occurrence. isFault is false if the fault
// changes nothing.
func (t *tour) exposes(f fault, occurrences []occurrence) (found bool, correct timedState, faulty kafka.State, isFault bool) {
	for i, o := range occurrences {
		trace, current := t.Traces[o.trace], t.model.startState()
		for _, command := range trace[1 : o.command+1] {
			command.Time -= current.now
			current.step(t.config, command)
		}
		corrupted := f.inject(&current.state)
		if reflect.DeepEqual(corrupted, current.state.Clone()) {
			return false, correct, faulty, false
		}
		if i == 0 {
			correct, faulty = current, corrupted
		}
		if repliesDiffer(t.config, current.state, corrupted, slices.Values(trace[o.command+1:])) {
			return true, correct, faulty, true
		}
	}
	return false, correct, faulty, true
}
