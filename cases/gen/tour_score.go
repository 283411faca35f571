package gen

// This file holds the heuristic by which a [tour], the walk that generates the exam, rates its next
// step (a wait and a command). A step earns points for being new, and for each simulated fault that it
// exposes or leaves close to being exposed. A fault is pending while it has made a program's state
// wrong, but not yet its output. It is tracked as a pair of the correct and the wrong state, and its
// distance is the length of the shortest sequence of steps that exposes it. A transition triggers a fault
// by making one field of the state wrong; that change is the fault's corruption.

// The tour rates each possible step with these scores, and prefers the highest total. The values were tuned to make the
// exam's traces short.
const (
	newStepScore = 60  // for a step that was never taken from this node
	exposedScore = 100 // for each fault that the step exposes
)

// scoreByDistance is the score of a pending fault, indexed by the number of steps that are needed to expose it. Larger
// numbers get the last score. The index 0, named inseparable, means that no steps expose the fault.
var scoreByDistance = [...]int32{inseparable: 0, 80, 50, 30, 15, 10, 5, 3, 2}

// scorePair returns the score of one pending fault that has led to this pair of states.
func scorePair(pairs *pairAutomaton, pair pairID) int32 {
	return scoreByDistance[min(int(pairs.distance[pair]), len(scoreByDistance)-1)]
}

// scoreOutcomes returns the score that one pending fault earns for each pair and step, indexed
// like pairs.next.
func scoreOutcomes(pairs *pairAutomaton) []int32 {
	scores := make([]int32, len(pairs.next))
	for i, next := range pairs.next {
		if next == separated { // the two states reply differently
			scores[i] = exposedScore
		} else if next != masked { // masked would mean that the two states have become equal
			scores[i] = scorePair(pairs, next)
		}
	}
	return scores
}

// currentScore returns the score of the pending faults before any step. A step makes progress if it
// scores more than that.
func (t *tour) currentScore() int32 {
	sum := int32(0)
	for _, group := range t.pending {
		sum += int32(len(group.faults)) * scorePair(t.pairs, group.pair)
	}
	return sum
}

// scoreSteps fills in t.stepScores for the steps from the current node.
func (t *tour) scoreSteps() {
	for step := range t.stepScores {
		t.stepScores[step] = t.scoreNewCoverage(step)
	}
	for _, group := range t.pending {
		scorePerFault := t.outcomeScores[int(group.pair)*len(t.stepScores):]
		for step := range t.stepScores {
			t.stepScores[step] += int32(len(group.faults)) * scorePerFault[step]
		}
	}
}

// scoreNewCoverage returns what a step earns for being new and for the faults that it triggers.
func (t *tour) scoreNewCoverage(step int) int32 {
	to, sum := t.successor(step), int32(0)
	if to == none {
		return 0
	}
	if t.edges.IsUncovered(t.node, step) {
		sum = newStepScore
	}
	for f := range t.faults.untriggered(t.graph.transition(t.node, step), to) {
		sum += scorePair(t.pairs, t.pairs.corrupted(to, int(f.corruption)))
	}
	return sum
}
