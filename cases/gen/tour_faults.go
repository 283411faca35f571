package gen

import "math/bits"

// fault is an event after which one field of the hidden state is wrong, as slot
// describes.
type fault struct {
	event int32
	slot  int32
}

// faultCoverage records which faults a tour has exposed.
type faultCoverage struct {
	words   int
	exposed []uint64 // exposed[event*words:] has a bit for each slot
	pending []uint64 // the same for faults that are alive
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

// fresh returns one word of the bit set of an event's visible faults that are neither
// exposed nor alive.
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

// retire marks faults as no longer alive.
func (c *faultCoverage) retire(faults []fault) {
	for _, f := range faults {
		c.pending[c.at(f)] &^= 1 << (f.slot % wordBits)
	}
}

// at returns the index of a fault's word in exposed and pending.
func (c *faultCoverage) at(f fault) int { return int(f.event)*c.words + int(f.slot/wordBits) }
