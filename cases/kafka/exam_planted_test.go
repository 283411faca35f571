package kafka

import (
	"math/rand/v2"
	"testing"

	"isrgrade/cases/internal/stategraph"
	"isrgrade/internal/tier"
	"isrgrade/reference"
	rules "isrgrade/reference/kafka"
)

// shows plays on from two states and says whether a reply differs.
func shows(c *rules.Config, right, wrong rules.State, commands func(yield func(rules.Command) bool)) bool {
	machine, r := rules.Machine(), rules.Right()
	right, wrong = right.Clone(), wrong.Clone()
	var a, b reference.Reply
	for command := range commands {
		uniform := rules.Uniform(command)
		a.Reset()
		b.Reset()
		machine.Step(c, &right, &r, &uniform, &a)
		machine.Step(c, &wrong, &r, &uniform, &b)
		if !a.Equal(&b) {
			return true
		}
	}
	return false
}

// randomWalk gives a random walk through the world from a moment, with a STATUS
// after each command.
func (w *examModel) randomWalk(random *rand.Rand, from moment) func(yield func(rules.Command) bool) {
	return func(yield func(rules.Command) bool) {
		at := moment{from.state.Clone(), from.now}
		for range 14 {
			moves := w.moves(&at.state)
			command := at.take(w.config(), moves[random.IntN(len(moves))])
			if !yield(command) || !yield(rules.Command{Kind: rules.Status, Time: at.now}) {
				return
			}
		}
	}
}

// Faults that no continuation shows are no faults: each that the exam misses is
// tried on 600 random walks from where it was planted.
func TestEvalTheExamExposesPlantedFaults(t *testing.T) {
	tier.Eval(t)
	const perMille = 950 // the large run shows 954, the small one 96 of 100
	const faults = 1_000
	random := rand.New(rand.NewPCG(4, 1))
	tours := examTours(t)
	exposed, missed := 0, 0
	for i, tour := range tours {
		e, m := tour.world.plantFaults(random, tour, faults*(i+1)/len(tours)-faults*i/len(tours))
		exposed, missed = exposed+e, missed+m
	}
	t.Logf("of %d planted faults the exam exposes %d", exposed+missed, exposed)
	if 1000*exposed < perMille*(exposed+missed) {
		t.Errorf("of %d planted faults the exam exposes %d, want %d in 1000", exposed+missed, exposed, perMille)
	}
}

func (w *examModel) plantFaults(random *rand.Rand, tour *tour, faults int) (exposed, missed int) {
	where := tour.occurrences()
	for exposed+missed < faults {
		p := plant{from: int32(random.IntN(len(tour.Edges))), kind: random.IntN(len(faultKinds)), n: random.IntN(1 << 10)}
		if p.move = random.IntN(len(tour.Edges[p.from])); tour.Edges[p.from][p.move] == stategraph.None {
			continue
		}
		found, right, wrong, isFault := tour.exposes(p, where[transition{p.from, p.move}])
		switch {
		case !isFault:
		case found:
			exposed++
		case w.canShow(random, right, wrong):
			missed++
		}
	}
	return exposed, missed
}

func (w *examModel) canShow(random *rand.Rand, right moment, wrong rules.State) bool {
	for range 600 {
		if shows(w.config(), right.state, wrong, w.randomWalk(random, right)) {
			return true
		}
	}
	return false
}

// transition is a move out of a situation; occurrence is where a tour takes it.
type transition struct {
	from int32
	move int
}

type occurrence struct{ trace, at int }

// occurrences replays the traces and finds up to twelve of each transition.
func (t *tour) occurrences() map[transition][]occurrence {
	where := map[transition][]occurrence{}
	for i, trace := range t.Traces {
		at := t.world.begin()
		for k, command := range trace[1:] {
			command.Time -= at.now
			if from := t.Find(at); from != stategraph.None {
				for move, possible := range t.world.moves(&at.state) {
					if one := (transition{from, move}); possible == command && len(where[one]) < 12 {
						where[one] = append(where[one], occurrence{i, k + 1})
					}
				}
			}
			at.take(t.config, command)
		}
	}
	return where
}

// exposes plants the fault at one occurrence after the other, and gives the states
// at the first.
func (t *tour) exposes(p plant, where []occurrence) (found bool, right moment, wrong rules.State, isFault bool) {
	for i, o := range where {
		at := t.world.begin()
		for _, command := range t.Traces[o.trace][1 : o.at+1] {
			command.Time -= at.now
			at.take(t.config, command)
		}
		faulty, differs := p.faulty(&at.state, t.world.followers)
		if !differs {
			return false, right, wrong, false
		}
		if i == 0 {
			right, wrong = at, faulty
		}
		rest := t.Traces[o.trace][o.at+1:]
		if shows(t.config, at.state, faulty, func(yield func(rules.Command) bool) {
			for _, command := range rest {
				if !yield(command) {
					return
				}
			}
		}) {
			return true, right, wrong, true
		}
	}
	return false, right, wrong, true
}
