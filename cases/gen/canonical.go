package gen

import (
	"encoding/binary"
	"slices"

	"isrgrade/reference"
)

// stateCodec encodes states in a canonical form, so that a search can recognize states that it has
// seen. States with the same form behave the same on all future commands. A state is given as
// several rows, one for the input validator and one for each simulated program. A row is a slice
// with one number for each field.
//
// The form drops only details that cannot affect behaviour. The rules use a stored time only
// through its age, and compare ages only with numbers up to maxAge, so all greater ages are
// encoded alike. Deadlines further than maxAge in the future are treated as never reached.
// Request ids are only compared with each other, so each id is replaced by its rank in sorted
// order.
//
// States that differ only in the order of the brokers get different forms, because a program may
// scan the brokers in order and stop early.
type stateCodec struct {
	fields [][]reference.Field // fields[i] describes the numbers in row i
	maxAge int64               // ms
	hasIDs bool                // whether any field holds a request id
}

func newStateCodec(maxAge int64, fields ...[]reference.Field) stateCodec {
	isID := func(f reference.Field) bool { return f.Kind == reference.FieldID }
	return stateCodec{fields: fields, maxAge: maxAge, hasIDs: slices.ContainsFunc(slices.Concat(fields...), isID)}
}

const (
	// farFuture is the time left, in ms, that a decoded state gives to a deadline that is treated as never reached.
	farFuture = 1 << 40
	// missingCode is the canonical form of a deadline or a request id that is not set (reference.Missing).
	missingCode = -1 << 40
)

// encode appends the canonical form of the rows at the time now. Each row becomes a sequence of
// varints: its length, and then the code of each field.
func (c *stateCodec) encode(data []byte, rows [][]int64, now int64) []byte {
	var ids []int64
	if c.hasIDs {
		ids = distinctIDs(nil, c.fields, rows)
	}
	for r, row := range rows {
		data = binary.AppendVarint(data, int64(len(row)))
		for i, value := range row {
			data = binary.AppendVarint(data, c.encodeField(c.fields[r][i].Kind, value, now, ids))
		}
	}
	return data
}

func (c *stateCodec) encodeField(kind reference.FieldKind, value, now int64, ids []int64) int64 {
	switch {
	case kind == reference.FieldAge:
		return min(now-value, c.maxAge)
	case kind != reference.FieldDeadline && kind != reference.FieldID:
		return value
	case value == reference.Missing:
		return missingCode
	case kind == reference.FieldDeadline:
		return min(max(-c.maxAge, value-now), c.maxAge+1)
	default:
		rank, _ := slices.BinarySearch(ids, value)
		return int64(rank)
	}
}

// decode fills the rows from a canonical form. It takes maxAge as the current time, so that no
// stored time is negative.
func (c *stateCodec) decode(data []byte, rows [][]int64) {
	next := func() int64 {
		number, size := binary.Varint(data)
		data = data[size:]
		return number
	}
	for r := range rows {
		rows[r] = rows[r][:0]
		for i := range next() {
			rows[r] = append(rows[r], c.decodeField(c.fields[r][i].Kind, next()))
		}
	}
}

func (c *stateCodec) decodeField(kind reference.FieldKind, code int64) int64 {
	now := c.maxAge
	switch {
	case kind == reference.FieldAge:
		return now - code
	case kind != reference.FieldDeadline && kind != reference.FieldID:
		return code
	case code == missingCode:
		return reference.Missing
	case kind == reference.FieldID:
		// The code is the original id's rank in sorted order. Ids are only compared, so the rank can replace the id.
		return code
	case code > c.maxAge:
		return now + farFuture
	default:
		return now + code
	}
}

// distinctIDs returns the distinct request ids in the rows, sorted. It reuses the memory of buffer.
func distinctIDs(buffer []int64, fields [][]reference.Field, rows [][]int64) []int64 {
	ids := buffer[:0]
	for r, row := range rows {
		for i, value := range row {
			if fields[r][i].Kind == reference.FieldID && value != reference.Missing {
				ids = append(ids, value)
			}
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
