package gen

import "math/bits"

// fault is a possible bug in a program: one transition leaves one field of the program's state
// wrong. The event identifies the transition (see [graph.event]). The slot is an index into
// differences.slots, and says which field is wrong and by how much.
type fault struct {
	event int32
	slot  int32
}

// faultCoverage records which faults the exam's traces have exposed, that is, revealed by a wrong
// reply. It keeps two bit sets for each event, with one bit for each slot.
type faultCoverage struct {
	words   int
	exposed []uint64 // the exposed faults; the set of an event begins at index event*words
	pending []uint64 // likewise, the faults that the trace has triggered but not yet exposed
	wanted  int      // how many more faults to expose
}

func newFaultCoverage(d *differences, perMille int) *faultCoverage {
	return &faultCoverage{
		words:   d.words,
		exposed: make([]uint64, d.events()*d.words),
		pending: make([]uint64, d.events()*d.words),
		wanted:  d.faults() * perMille / 1000,
	}
}

// faults counts the faults that some trace in the model can expose.
func (d *differences) faults() int {
	counted := make([]bool, d.events())
	count := 0
	for state, edges := range d.Edges {
		for step, to := range edges {
			event := d.event(int32(state), step)
			if to == absent || counted[event] {
				continue
			}
			counted[event] = true
			for word := range d.words {
				count += bits.OnesCount64(d.visible[int(to)*d.words+word])
			}
		}
	}
	return count
}

// fresh returns the faults of an event that the trace should still trigger: those that are neither
// exposed nor already triggered. It returns none once enough faults have been exposed. The result
// is one 64-bit word of a bit set, selected by the second argument. The third argument is the
// corresponding word of the set of faults that a reply could reveal.
func (c *faultCoverage) fresh(event int32, word int, visible uint64) uint64 {
	if c.wanted <= 0 {
		return 0
	}
	at := int(event)*c.words + word
	return visible &^ c.exposed[at] &^ c.pending[at]
}

func (c *faultCoverage) expose(faults []fault) {
	c.retire(faults)
	for _, f := range faults {
		c.exposed[c.at(f)] |= 1 << (f.slot % wordBits)
	}
	c.wanted -= len(faults)
}

// retire removes faults from the pending set, so that a later step can trigger them again.
func (c *faultCoverage) retire(faults []fault) {
	for _, f := range faults {
		c.pending[c.at(f)] &^= 1 << (f.slot % wordBits)
	}
}

// at returns the index, in c.exposed and c.pending, of the word that holds the fault's bit.
func (c *faultCoverage) at(f fault) int { return int(f.event)*c.words + int(f.slot/wordBits) }
