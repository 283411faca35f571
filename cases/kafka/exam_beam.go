package kafka

import (
	"cmp"
	"slices"

	"isrgrade/reference/kafka" // the track's rules
)

// This file finds one walk, a short sequence of moves (commands), that exposes many faulty states. A
// walk exposes a faulty state if that state and the correct one print different replies to it.
//
// The algorithm is beam search. It extends each walk in the beam by every possible move, and keeps
// only the most promising results as the next beam.

const maxWalkLength = 12

// The beam search ranks a walk (a short sequence of commands) by these points.
const (
	pointsPerExposed = 100 // for each fault that the walk has exposed
	pointsPerLatent  = 60  // for each fault that a longer walk could still expose
	penaltyPerMove   = 10
)

// A candidate is a walk (a short sequence of commands) that the beam search considers, together with its effect on the
// correct state and on the corrupted copies of that state.
type candidate struct {
	walk    walk
	correct timedState // the state of a right program after the commands that have been chosen so far
	// latent holds the corrupted states, after the walk's commands, whose faults have neither caused a wrong reply nor been
	// overwritten.
	latent  []faultyState
	exposed int // the number of faults that caused a wrong reply
	// masked is the number of faults whose wrong value was overwritten before it caused a wrong reply.
	masked int
}

// potential estimates how many faults the candidate's walk could expose if it were extended. The beam search keeps the
// candidates with the highest potential for its next round.
func (c *candidate) potential() int {
	return pointsPerExposed*c.exposed + pointsPerLatent*countFaults(c.latent)
}

// score rates a candidate's walk as it is, without further moves. The beam search returns the candidate with the highest
// score.
func (c *candidate) score() int { return pointsPerExposed*c.exposed - penaltyPerMove*len(c.walk) }

// candidateKey identifies the candidates that the search treats as duplicates.
type candidateKey struct {
	correct                 string
	exposed, masked, latent int
}

func (c *candidate) key() candidateKey {
	return candidateKey{behaviorKey(&c.correct.state, c.correct.now), c.exposed, c.masked, len(c.latent)}
}

// beamSearch returns the candidate with the best score that a beam of the given width finds. Its walk
// is empty if no fault was exposed.
func (p *planner) beamSearch(faulty []faultyState, width int) *candidate {
	best := &candidate{correct: p.start, latent: faulty}
	beam := []*candidate{best}
	seen := map[candidateKey]bool{}
	for range maxWalkLength {
		beam = p.prune(p.expand(beam, seen), width)
		for _, c := range beam {
			if c.score() > best.score() {
				best = c
			}
		}
	}
	return best
}

// expand extends each candidate by each move. It omits the results that are in seen, and adds the
// others to seen.
func (p *planner) expand(beam []*candidate, seen map[candidateKey]bool) []*candidate {
	var children []*candidate
	for _, parent := range beam {
		if len(parent.latent) == 0 {
			continue
		}
		for move := range p.model.moves(&parent.correct.state) {
			child := p.extend(parent, move)
			if key := child.key(); !seen[key] {
				seen[key] = true
				children = append(children, child)
			}
		}
	}
	return children
}

// prune returns at most width candidates, those with the most potential. To keep the beam diverse,
// no two of them end in the same state of the model.
func (p *planner) prune(candidates []*candidate, width int) []*candidate {
	slices.SortStableFunc(candidates, func(a, b *candidate) int { return cmp.Compare(b.potential(), a.potential()) })
	var beam []*candidate
	inBeam := map[string]bool{}
	for _, c := range candidates {
		key, _ := p.model.stateKey(c.correct) // all states outside the model share the empty key
		if !inBeam[key] && len(beam) < width {
			inBeam[key] = true
			beam = append(beam, c)
		}
	}
	return beam
}

// extend returns the candidate that results from one more move. Faulty states that become equal are
// merged, so that each is simulated only once.
func (p *planner) extend(parent *candidate, move int) *candidate {
	child := &candidate{
		walk: append(slices.Clone(parent.walk), move), correct: parent.correct.clone(),
		latent: make([]faultyState, 0, len(parent.latent)), exposed: parent.exposed, masked: parent.masked,
	}
	command, want := child.correct.step(p.config, p.model.moves(&parent.correct.state)[move])
	correctKey := behaviorKey(&child.correct.state, command.Time)
	indexOf := map[string]int{} // from a faulty state's key to its index in child.latent
	var got kafka.Reply
	for _, faulty := range parent.latent {
		faulty.state = faulty.state.Clone()
		p.rules.Step(p.config, &faulty.state, command, &got)
		key := behaviorKey(&faulty.state, command.Time)
		switch i, duplicate := indexOf[key]; {
		case !sameOutput(&want, &got):
			child.exposed += faulty.faults
		case key == correctKey:
			child.masked += faulty.faults
		case duplicate:
			child.latent[i].faults += faulty.faults
		default:
			indexOf[key] = len(child.latent)
			child.latent = append(child.latent, faulty)
		}
	}
	return child
}

// simulate runs the walk w on the correct state and the given faulty states, and returns the outcome as a candidate. A move
// is an index into the list of commands that are possible in the current state. If an index is beyond that list, simulate
// stops there, so the result's walk may be shorter than w.
func (p *planner) simulate(w walk, faulty ...faultyState) *candidate {
	c := &candidate{correct: p.start, latent: faulty}
	for _, move := range w {
		if move >= len(p.model.moves(&c.correct.state)) {
			break
		}
		c = p.extend(c, move)
	}
	return c
}
