package gen

import "math/bits"

// walk appends a step to the trace and updates the simulated faults (see [tour]). A fault is alive
// if the trace has triggered it but no reply has revealed it yet. The step is first applied to the
// faults that are already alive, and then the faults that it triggers itself become alive.
func (t *tour) walk(step int) {
	to, event := t.to(step), t.event(t.state, step)
	t.walked = append(t.walked, step)
	t.length += t.growth(t.state, step)
	t.idle++
	t.coverage.Take(t.state, step)
	if t.pursued != absent {
		t.pursued = max(absent, t.row(int(t.pursued))[step])
	}
	t.propagate(step)
	t.activate(event, to)
	for _, g := range t.alive {
		t.groupAt[g.difference] = 0
	}
	t.state = to
}

// propagate applies a step to each group of alive faults. If the faulty program would print a wrong
// reply, the group is exposed. If no later reply can reveal the faults, the group is dropped.
// Otherwise it stays alive.
func (t *tour) propagate(step int) {
	before := t.alive
	t.alive = t.spare[:0]
	t.spare = before
	for _, g := range before {
		switch after := t.row(int(g.difference))[step]; {
		case after == shown:
			t.expose(g.faults)
			t.idle = 0
		case after == gone || t.away[after] == 0:
			t.retire(g.faults)
		default:
			t.join(after, g.faults)
		}
	}
}

func (t *tour) activate(event, to int32) {
	for word := range t.differences.words {
		fresh := t.fresh(event, word, t.visibleAt(to, word))
		t.pending[int(event)*t.differences.words+word] |= fresh
		for ; fresh != 0; fresh &= fresh - 1 {
			slot := word*wordBits + bits.TrailingZeros64(fresh)
			t.join(t.single[int(to)*len(t.slots)+slot], []fault{{event, int32(slot)}})
		}
	}
}

func (t *tour) visibleAt(state int32, word int) uint64 {
	return t.visible[int(state)*t.differences.words+word]
}

// join adds faults to the group in t.alive that has the given difference (a pair of a correct and a
// wrong state), creating the group if necessary. The caller must not use the slice afterwards.
func (t *tour) join(difference int32, faults []fault) {
	if at := t.groupAt[difference]; at > 0 {
		g := &t.alive[at-1]
		g.faults = append(g.faults, faults...)
		return
	}
	t.alive = append(t.alive, group{difference, faults})
	t.groupAt[difference] = int32(len(t.alive))
}
