package kafka

import (
	"math/rand/v2"
	"slices"

	"isrgrade/reference/kafka" // the track's rules
)

// This file finds witnesses by random testing. A faulty state is a corrupted copy of the leader's correct
// state. Its witness is a walk, a sequence of moves (commands), to which the two states print different
// replies. A faulty state for which no witness is found is taken to be undetectable, and the exam ignores
// it. Witnesses are also the fallback when the search in exam_beam.go finds no walk.

const (
	randomWalks      = 60
	randomWalkLength = 24 // not counting the STATUS that follows each move
)

// An exchange is a command and the correct reply to it.
type exchange struct {
	command kafka.Command
	reply   kafka.Reply
}

// keepDetectable tries random walks on each faulty state, and stores as its witness the first that causes a wrong reply. It
// returns only the states for which it found one.
func (p *planner) keepDetectable(faulty []faultyState) []faultyState {
	random := rand.New(rand.NewPCG(1, 1)) // a fixed seed
	for range randomWalks {
		w, exchanges := p.randomWalk(random)
		for i := range faulty {
			if faulty[i].witness != nil {
				continue
			}
			if step, found := p.firstWrongReply(faulty[i].state.Clone(), exchanges); found {
				faulty[i].witness = w[:step+1]
			}
		}
	}
	return slices.DeleteFunc(faulty, func(s faultyState) bool { return s.witness == nil })
}

// randomWalk returns a walk in which random moves alternate with STATUS, and the exchange of each
// of its moves.
func (p *planner) randomWalk(random *rand.Rand) (w walk, exchanges []exchange) {
	current := p.start.clone()
	for range randomWalkLength {
		moves := p.model.moves(&current.state)
		for _, move := range []int{random.IntN(len(moves)), statusMove} {
			command, reply := current.step(p.config, moves[move])
			w = append(w, move)
			exchanges = append(exchanges, exchange{command, reply})
		}
	}
	return w, exchanges
}

// firstWrongReply runs the exchanges' commands on a faulty state, which it modifies. It returns the
// index of the first exchange that gets a different reply.
func (p *planner) firstWrongReply(faulty kafka.State, exchanges []exchange) (index int, found bool) {
	var got kafka.Reply
	for i := range exchanges {
		p.rules.Step(p.config, &faulty, exchanges[i].command, &got)
		if !sameOutput(&exchanges[i].reply, &got) {
			return i, true
		}
	}
	return 0, false
}

// bestWitness is the fallback for when the beam search finds no walk. It shortens each faulty state's witness, the walk that
// random testing found to expose the state, and simulates it on all the faulty states. It returns the outcome with the best
// score, which rewards exposing many faults in few moves.
func (p *planner) bestWitness(faulty []faultyState) *candidate {
	best := &candidate{}
	for _, s := range faulty {
		if c := p.simulate(p.shrinkWitness(s), faulty...); c.score() > best.score() {
			best = c
		}
	}
	return best
}

// shrinkWitness returns the state's witness without the moves that are not needed to expose it. It
// tries to delete each move once, from the last to the first.
func (p *planner) shrinkWitness(faulty faultyState) walk {
	w := faulty.witness
	for i := range slices.Backward(w) {
		shorter := slices.Concat(w[:i], w[i+1:])
		c := p.simulate(shorter, faulty)
		if valid := len(c.walk) == len(shorter); valid && c.exposed > 0 {
			w = shorter
		}
	}
	return w
}
