package gen

import "slices"

// pairAutomaton tells the exam which commands reveal that a program's internal state is wrong. It
// is the product of a bounded model with itself, as used in state machine testing to find
// separating sequences: inputs to which two states give different replies.
//
// Each of its states is a pair of a correct state and a wrong one, and each of its inputs is a step
// of the [examGraph], which is applied to both. A step is a wait followed by a move (a command). The
// automaton starts with every pair in which one field is corrupted, and adds the pairs that steps lead
// to, which may differ in several fields.
type pairAutomaton struct {
	graph       *examGraph
	fields      []corruptibleField
	corruptions []corruption // ordered by field, and then by delta

	pairs []statePair // indexed by pairID
	// singleFieldPairs[node*len(corruptions)+c] pairs the state of a node with that state after
	// corruption c. It is none if the corrupted code would be out of range.
	singleFieldPairs []pairID
	multiFieldPairs  map[statePair]pairID
	// next[pair*graph.numSteps()+step] is the pair of states that a step leads to. If it leads to none, the entry is one of
	// the constants masked and separated.
	next []pairID
	// distance holds, for each pair, the smallest number of steps that make its two states reply differently. It is
	// inseparable if no steps do.
	distance []uint8
}

type statePair struct{ correct, wrong stateID }

// pairID is an index into pairAutomaton.pairs.
type pairID = int32

// The outcomes of a step that does not lead to another pair.
const (
	masked    pairID = -1 // the two states become equal, or one of them exceeds the model's bounds
	separated pairID = -2 // the two states reply differently
)

// inseparable is the value of pairAutomaton.distance for a pair whose two states give the same replies to all inputs.
const inseparable = 0

// corruptibleField is a field of the simulator's state that has more than one value. In an encoded
// state, the field is one byte, called its code.
type corruptibleField struct {
	position        int // the index of that byte
	numCodes        int // the code is between 0 and numCodes-1
	firstCorruption int // the index of the field's first entry in pairAutomaton.corruptions
}

// corruption makes a state wrong by adding delta to the code of one field.
type corruption struct {
	field corruptibleField
	delta int
}

func newPairAutomaton(g *examGraph) *pairAutomaton {
	a := &pairAutomaton{graph: g, multiFieldPairs: map[statePair]pairID{}}
	a.listCorruptions()
	for _, s := range g.Nodes {
		for _, c := range a.corruptions {
			a.singleFieldPairs = append(a.singleFieldPairs, a.addCorrupted(s, c))
		}
	}
	for i := 0; i < len(a.pairs); i++ { // breadth first: expand appends to a.pairs
		a.expand(a.pairs[i])
	}
	a.computeDistances()
	return a
}

func (a *pairAutomaton) listCorruptions() {
	g := a.graph
	for i := range g.startRows[simulatorPart] {
		field := corruptibleField{
			position:        len(g.startRows[validatorPart]) + i, // the input validator's fields come first
			numCodes:        g.fields[simulatorPart][i].Base,     // the field's number of values
			firstCorruption: len(a.corruptions),
		}
		if field.numCodes <= 1 {
			continue
		}
		a.fields = append(a.fields, field)
		maxDelta := field.numCodes - 1
		for delta := -maxDelta; delta <= maxDelta; delta++ {
			if delta != 0 {
				a.corruptions = append(a.corruptions, corruption{field, delta})
			}
		}
	}
}

// corruptionIndex returns the index of the corruption that adds delta to the field.
func (f corruptibleField) corruptionIndex(delta int) int {
	maxDelta := f.numCodes - 1
	index := f.firstCorruption + maxDelta + delta
	if delta > 0 {
		index-- // there is no corruption with a delta of 0
	}
	return index
}

// addCorrupted adds the pair of the correct state s and the wrong state that results from applying c to s. It returns the
// pair's id, or none if c would take the field outside its range.
func (a *pairAutomaton) addCorrupted(s stateID, c corruption) pairID {
	codes := append(make([]uint8, 0, typicalStateSize), a.graph.codes(s)...)
	code := int(codes[c.field.position]) + c.delta
	if code < 0 || code >= c.field.numCodes {
		return none
	}
	codes[c.field.position] = uint8(code)
	return a.add(statePair{correct: s, wrong: a.graph.intern(codes)})
}

func (a *pairAutomaton) add(pair statePair) pairID {
	a.pairs = append(a.pairs, pair)
	return pairID(len(a.pairs) - 1)
}

// corrupted returns the pair of a node's state and that state after a.corruptions[c], or none.
func (a *pairAutomaton) corrupted(node int32, c int) pairID {
	return a.singleFieldPairs[int(node)*len(a.corruptions)+c]
}

// expand appends the outcome of each step from the pair to a.next.
func (a *pairAutomaton) expand(pair statePair) {
	g := a.graph
	for wait := range g.Waits {
		waited := statePair{g.afterWait(pair.correct, wait), g.afterWait(pair.wrong, wait)}
		for move := range g.Moves {
			a.next = append(a.next, a.applyMove(waited, move))
		}
	}
}

// applyMove makes a move in both states. It returns the resulting pair, or masked or separated.
func (a *pairAutomaton) applyMove(pair statePair, move int) pairID {
	if pair.wrong == outOfBounds {
		return masked
	}
	correct, wrong := a.graph.applyMove(pair.correct, move), a.graph.applyMove(pair.wrong, move)
	switch {
	case correct.next == outOfBounds || wrong.next == outOfBounds:
		return masked
	case correct.output != wrong.output:
		return separated
	case correct.next == wrong.next:
		return masked
	default:
		return a.intern(statePair{correct.next, wrong.next})
	}
}

// intern returns the id of a pair, adding the pair if it is new.
func (a *pairAutomaton) intern(pair statePair) pairID {
	if c, ok := a.singleCorruption(pair); ok {
		return a.corrupted(a.graph.Find(pair.correct), c)
	}
	id, known := a.multiFieldPairs[pair]
	if !known {
		id = a.add(pair)
		a.multiFieldPairs[pair] = id
	}
	return id
}

// singleCorruption returns the index of the corruption that turns the correct state into the wrong
// one. It returns false unless the states differ in exactly one corruptible field.
func (a *pairAutomaton) singleCorruption(pair statePair) (index int, ok bool) {
	correct, wrong := a.graph.codes(pair.correct), a.graph.codes(pair.wrong)
	for _, field := range a.fields {
		delta := int(wrong[field.position]) - int(correct[field.position])
		if delta == 0 {
			continue
		}
		if ok {
			return 0, false
		}
		index, ok = field.corruptionIndex(delta), true
	}
	return index, ok
}

// successors returns, for each step of the model, the pair of states into which it turns the given pair of states. For a step
// on which the two states reply differently, the element is the constant separated.
func (a *pairAutomaton) successors(pair pairID) []pairID {
	numSteps := a.graph.numSteps()
	return a.next[int(pair)*numSteps:][:numSteps]
}

// computeDistances fills in a.distance by a backward breadth-first search. Round 1 finds the pairs
// that one step separates, and round n those from which a step leads to a pair of round n-1.
func (a *pairAutomaton) computeDistances() {
	a.distance = make([]uint8, len(a.pairs))
	for round, found := uint8(1), true; found; round++ {
		inPreviousRound := func(next pairID) bool {
			if round == 1 {
				return next == separated
			}
			return next >= 0 && a.distance[next] == round-1
		}
		found = false
		for pair, distance := range a.distance {
			if distance == inseparable && slices.ContainsFunc(a.successors(pairID(pair)), inPreviousRound) {
				a.distance[pair], found = round, true
			}
		}
	}
}

// isSeparable reports whether id is a pair whose two states reply differently to some sequence of steps. It is false for the
// special ids none, masked and separated.
func (a *pairAutomaton) isSeparable(id pairID) bool { return id >= 0 && a.distance[id] != inseparable }
