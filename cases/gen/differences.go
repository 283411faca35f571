package gen

// differences enumerates how a program's hidden state can differ from the correct one,
// and what each step does to each difference. It starts from all differences in one
// field, and adds those in several fields that steps lead to.
type differences struct {
	*graph
	slots []slot
	// first[d] is the number of the first slot of digit d; see slotAt.
	first []int
	pairs [][2]stateID // by difference: the correct state and the wrong one
	// single[state*len(slots)+slot] is the difference in this one field, or absent.
	single []int32
	// wider finds the differences in more than one field.
	wider map[[2]stateID]int32
	// after[difference*steps+step] is the difference that is left, or gone, or
	// shown.
	after []int32
	// away is the minimum number of steps until a reply shows the difference, or 0 if
	// none ever does.
	away []uint8
	// words is how many words of 64 bits hold a bit for each slot.
	words int
	// visible[state*words:] has a bit for each slot whose difference can be shown.
	visible []uint64
}

// slot is a kind of difference: which digit is wrong, and by how much.
type slot struct {
	digit
	off int
}

// Special outcomes of a step. A difference is gone when the two states become equal or
// one of them leaves the model. It is shown when the replies differ.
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

// slotAt returns the slot in which a digit is wrong by off.
func (d *differences) slotAt(digit, off int) int {
	at := d.first[digit] + off + d.digits[digit].base - 1
	if off > 0 {
		at-- // there is none for 0
	}
	return at
}

// apply returns s with the slot's difference, if the result is in the digit's range.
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

// follow appends the outcome of each step on a pair of states to d.after.
func (d *differences) follow(pair [2]stateID) {
	right, wrong := pair[0], pair[1]
	for wait := range d.Waits {
		right, wrong = d.graph.after(right, wait), d.graph.after(wrong, wait)
		for m := range d.Moves {
			d.after = append(d.after, d.between(m, right, wrong))
		}
	}
}

// between returns the outcome of move m on a pair of states.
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

// find returns the number of a difference, adding it if it is new.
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

// onlySlot returns the slot in which two states differ, or -1 if they differ in several.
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

// measure computes away and visible.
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

// measureAt marks the differences at this distance, and reports whether there are any.
func (d *differences) measureAt(distance uint8) (found bool) {
	for difference := range d.away {
		if d.away[difference] == 0 && d.leadsTo(difference, distance-1) {
			d.away[difference] = distance
			found = true
		}
	}
	return found
}

// leadsTo reports whether some step brings the difference to this distance (0 is shown).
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
