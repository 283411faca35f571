package gen

import (
	"encoding/binary"
	"slices"

	"isrgrade/reference"
)

// layout encodes states in a canonical form, so that a search can recognize states that it has
// seen. States with the same form behave the same on all future commands. A state is given as
// several rows, one for the input validator and one for each simulated program. A row is a slice
// with one number for each field.
//
// The form drops only details that cannot affect behaviour. The rules use a stored time only
// through its age, and compare ages only with numbers up to l.oldest, so all greater ages are
// encoded alike. Deadlines further than l.oldest in the future are treated as never reached.
// Request ids are only compared with each other, so each id is replaced by its rank in sorted
// order.
//
// States that differ only in the order of the brokers get different forms, because a program may
// scan the brokers in order and stop early.
type layout struct {
	fields [][]reference.Field // fields[i] describes the numbers in row i
	oldest int64
	ids    bool // whether any field holds a request id
}

func newLayout(oldest int64, fields ...[]reference.Field) layout {
	l := layout{fields: fields, oldest: oldest}
	for _, part := range fields {
		l.ids = l.ids || slices.ContainsFunc(part, func(f reference.Field) bool { return f.Kind == reference.FieldID })
	}
	return l
}

// never is the time, in ms, that remains until a deadline that is treated as never reached.
const never = 1 << 40

// none encodes reference.Missing.
const none = -1 << 40

// encode appends the canonical form of the rows at the time now.
func (l *layout) encode(bytes []byte, rows [][]int64, now int64) []byte {
	var ids []int64
	if l.ids {
		ids = l.idsIn(rows)
	}
	for part, row := range rows {
		bytes = binary.AppendUvarint(bytes, uint64(len(row)))
		for i, value := range row {
			bytes = binary.AppendVarint(bytes, l.code(l.fields[part][i].Kind, value, now, ids))
		}
	}
	return bytes
}

// code returns the canonical form of one field.
func (l *layout) code(kind reference.FieldKind, value, now int64, ids []int64) int64 {
	switch kind {
	case reference.FieldAge:
		return min(now-value, l.oldest)
	case reference.FieldDeadline:
		if value == reference.Missing {
			return none
		}
		return min(max(-l.oldest, value-now), l.oldest+1)
	case reference.FieldID:
		rank, found := slices.BinarySearch(ids, value)
		if !found {
			return none
		}
		return int64(rank)
	default:
		return value
	}
}

// value converts a field's canonical form back to a value, taking l.oldest as the current time.
func (l *layout) value(kind reference.FieldKind, code int64) int64 {
	switch kind {
	case reference.FieldAge:
		return l.oldest - code
	case reference.FieldDeadline:
		if code == none {
			return reference.Missing
		}
		if code > l.oldest {
			return l.oldest + never
		}
		return l.oldest + code
	case reference.FieldID:
		if code == none {
			return reference.Missing
		}
		return code
	default:
		return code
	}
}

// idsIn returns the distinct ids in the rows, sorted.
func (l *layout) idsIn(rows [][]int64) []int64 {
	var ids []int64
	for part, row := range rows {
		for i, value := range row {
			if l.fields[part][i].Kind == reference.FieldID && value != reference.Missing {
				ids = append(ids, value)
			}
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// decode fills the rows from a canonical form.
func (l *layout) decode(bytes string, rows [][]int64) {
	r := reader{rest: bytes}
	for part := range rows {
		rows[part] = rows[part][:0]
		for i := range r.length() {
			rows[part] = append(rows[part], l.value(l.fields[part][i].Kind, r.number()))
		}
	}
}

// reader takes numbers from the front of a canonical form.
type reader struct{ rest string }

// number reads a signed integer in the format of binary.AppendVarint.
func (r *reader) number() int64 {
	n := r.unsigned()
	return int64(n>>1) ^ -int64(n&1)
}

func (r *reader) length() int { return int(r.unsigned()) }

func (r *reader) unsigned() uint64 {
	n, shift := uint64(0), 0
	for i := 0; ; i++ {
		b := r.rest[i]
		n |= uint64(b&0x7f) << shift
		if b < 0x80 {
			r.rest = r.rest[i+1:]
			return n
		}
		shift += 7
	}
}
