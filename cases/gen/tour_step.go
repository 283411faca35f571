package gen

// take appends a step (a wait and a command) to the current exam trace, and simulates its effect on
// the faults, which are possible bugs; see [tour]. A fault is pending if it has made a program's state
// wrong, but not yet its output. It is tracked as a pair of the correct and the wrong state. The step
// is first applied to the faults that are already pending, and then triggers faults of its own.
func (t *tour) take(step int) {
	to := t.successor(step)
	t.steps = append(t.steps, step)
	t.logLength += t.graph.growth(t.node, step)
	t.idleSteps++
	t.edges.Take(t.node, step)
	if t.target != none { // the tour is following one pair in order to expose its faults
		t.target = t.pairs.successors(t.target)[step]
		if t.target == separated || t.target == masked { // exposed, or no longer exposable
			t.target = none
		}
	}
	t.propagateFaults(step)
	for f := range t.faults.untriggered(t.graph.transition(t.node, step), to) {
		t.faults.trigger(f)
		t.addPending(t.pairs.corrupted(to, int(f.corruption)), []fault{f})
	}
	// Reset groupIndex, which addPending fills, so that the next step begins with no groups.
	for _, group := range t.pending {
		t.groupIndex[group.pair] = none
	}
	t.node = to
}

// propagateFaults applies a step to each group of pending faults. If the faulty program would print
// a wrong reply, the faults are exposed. If a later reply can still reveal them, they stay pending.
// Otherwise they are abandoned.
func (t *tour) propagateFaults(step int) {
	groups := t.pending
	t.pending, t.spareGroups = t.spareGroups[:0], groups
	for _, group := range groups {
		switch next := t.pairs.successors(group.pair)[step]; {
		case next == separated:
			t.faults.expose(group.faults)
			t.idleSteps = 0
		case t.pairs.isSeparable(next):
			t.addPending(next, group.faults)
		default:
			t.faults.abandon(group.faults)
		}
	}
}

// addPending adds faults to the group for a pair of a correct and a wrong state, creating the group
// if necessary. It takes ownership of the slice. It finds the group through t.groupIndex, which is
// filled in only during a call of take.
func (t *tour) addPending(pair pairID, faults []fault) {
	if i := t.groupIndex[pair]; i != none {
		t.pending[i].faults = append(t.pending[i].faults, faults...)
		return
	}
	t.groupIndex[pair] = int32(len(t.pending))
	t.pending = append(t.pending, faultGroup{pair, faults})
}
