package gen

// differences is a table of the ways in which a program's internal state can be wrong, which the
// exam uses to find commands that reveal a wrong state. A difference is a pair of a correct state
// and a wrong state, and is identified by its index in pairs. The table records what each step (a
// wait followed by a command) does to each difference. It starts with all pairs that differ in one
// field, and adds the pairs that steps lead to, which may differ in several fields.
type differences struct {
	*graph
	slots []slot
	// first[i] is the index in slots of the first entry for the field digits[i].
	first []int
	pairs [][2]stateID // for each difference, the correct state and the wrong state
	// single[state*len(slots)+slot] is the difference that results from corrupting the state as the
	// slot describes. The entry is absent if the corrupted value would be out of range.
	single []int32
	// wider maps a pair of states that differ in several fields to its index in pairs.
	wider map[[2]stateID]int32
	// after[difference*steps+step] is the difference that remains after the step, or one of the
	// constants gone and shown.
	after []int32
	// away[difference] is the minimum number of steps until a reply reveals the difference, or 0 if
	// no reply ever does.
	away []uint8
	// words is the number of 64-bit words in a bit set with one bit for each slot.
	words int
	// visible holds one such bit set for each state, beginning at index state*words. A slot's bit
	// is set if some later reply can reveal that corruption of the state.
	visible []uint64
}

// slot is one way to corrupt a state: slot.off is added to the field that slot.digit identifies.
type slot struct {
	digit
	off int
}

// These are the outcomes of a step that leaves no difference to track. The outcome is [gone] if the
// two states become equal or one of them exceeds the model's bounds. It is [shown] if the two
// states produce different replies.
const (
	gone  int32 = -1
	shown int32 = -2
)

func newDifferences(g *graph) *differences {
	d := &differences{graph: g, wider: map[[2]stateID]int32{}}
	d.listSlots()
	d.words = (len(d.slots) + wordBits - 1) / wordBits
	d.numberSingle()
	for i := 0; i < len(d.pairs); i++ {
		d.follow(d.pairs[i])
	}
	d.measure()
	return d
}

const wordBits = 64

func (d *differences) listSlots() {
	for _, digit := range d.digits {
		d.first = append(d.first, len(d.slots))
		for off := 1 - digit.base; off < digit.base; off++ {
			if off != 0 {
				d.slots = append(d.slots, slot{digit, off})
			}
		}
	}
}

// slotAt returns the index of the slot that adds off to the field d.digits[digit].
func (d *differences) slotAt(digit, off int) int {
	at := d.first[digit] + off + d.digits[digit].base - 1
	if off > 0 {
		at-- // there is no slot for an error of 0
	}
	return at
}

// apply returns the state s corrupted as the slot describes. It returns false if the corrupted
// value is out of the field's range.
func (d *differences) apply(l slot, s stateID) (other stateID, ok bool) {
	var memory [128]uint8
	codes := append(memory[:0], d.codesOf(s)...)
	value := int(codes[l.at]) + l.off
	if value < 0 || value >= l.base {
		return s, false
	}
	codes[l.at] = uint8(value)
	return d.number(codes), true
}

func (d *differences) numberSingle() {
	for _, s := range d.Nodes {
		for _, slot := range d.slots {
			other, ok := d.apply(slot, s)
			if !ok {
				d.single = append(d.single, absent)
				continue
			}
			d.single = append(d.single, d.add(s, other))
		}
	}
}

func (d *differences) add(right, wrong stateID) int32 {
	d.pairs = append(d.pairs, [2]stateID{right, wrong})
	return int32(len(d.pairs) - 1)
}

// follow applies each step to both states of the pair, and appends the outcomes to d.after.
func (d *differences) follow(pair [2]stateID) {
	right, wrong := pair[0], pair[1]
	for wait := range d.Waits {
		right, wrong = d.graph.after(right, wait), d.graph.after(wrong, wait)
		for m := range d.Moves {
			d.after = append(d.after, d.between(m, right, wrong))
		}
	}
}

// between applies the command d.Moves[m] to both states. It returns the resulting difference, or
// one of the constants gone and shown.
func (d *differences) between(m int, right, wrong stateID) int32 {
	if wrong == outside {
		return gone
	}
	toRight, toWrong := d.then(right, m), d.then(wrong, m)
	switch {
	case toRight == outside || toWrong == outside:
		return gone
	case d.output[int(right)*len(d.Moves)+m] != d.output[int(wrong)*len(d.Moves)+m]:
		return shown
	case toRight == toWrong:
		return gone
	default:
		return d.find(toRight, toWrong)
	}
}

// find returns the index in d.pairs of the given pair of states, adding the pair if it is new.
func (d *differences) find(right, wrong stateID) int32 {
	if slot := d.onlySlot(right, wrong); slot >= 0 {
		return d.single[int(d.Find(right))*len(d.slots)+slot]
	}
	pair := [2]stateID{right, wrong}
	difference, known := d.wider[pair]
	if !known {
		difference = d.add(right, wrong)
		d.wider[pair] = difference
	}
	return difference
}

// onlySlot returns the index of the slot that turns the correct state into the wrong one, or -1 if
// the states differ in several fields.
func (d *differences) onlySlot(right, wrong stateID) int {
	a, b := d.codesOf(right), d.codesOf(wrong)
	slot := -1
	for i, digit := range d.digits {
		if a[digit.at] == b[digit.at] {
			continue
		}
		if slot >= 0 {
			return -1
		}
		slot = d.slotAt(i, int(b[digit.at])-int(a[digit.at]))
	}
	return slot
}

// measure fills in d.away and d.visible.
func (d *differences) measure() {
	d.away = make([]uint8, len(d.after)/d.steps())
	for distance := uint8(1); d.measureAt(distance); distance++ {
	}
	d.visible = make([]uint64, len(d.Nodes)*d.words)
	for i, difference := range d.single {
		if difference != absent && d.away[difference] > 0 {
			state, slot := i/len(d.slots), i%len(d.slots)
			d.visible[state*d.words+slot/wordBits] |= 1 << (slot % wordBits)
		}
	}
}

// measureAt records in d.away the differences that take exactly distance steps to reveal, and
// reports whether there are any. All smaller distances must have been recorded already.
func (d *differences) measureAt(distance uint8) (found bool) {
	for difference := range d.away {
		if d.away[difference] == 0 && d.leadsTo(difference, distance-1) {
			d.away[difference] = distance
			found = true
		}
	}
	return found
}

// leadsTo reports whether some step turns the difference into one that takes distance more steps to
// reveal. For a distance of 0, it reports whether some step reveals the difference itself.
func (d *differences) leadsTo(difference int, distance uint8) bool {
	for _, after := range d.row(difference) {
		if distance == 0 && after == shown || distance > 0 && after >= 0 && d.away[after] == distance {
			return true
		}
	}
	return false
}

func (d *differences) row(difference int) []int32 {
	return d.after[difference*d.steps() : (difference+1)*d.steps()]
}
