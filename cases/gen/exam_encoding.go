package gen

import (
	"slices"

	"isrgrade/reference"
)

// This file converts between two forms of a [boundedModel]'s state. The first is two rows, one for the input validator and one
// for the simulator, with a number for each field. The second is the stored form, with one byte for each field, called the field's code. Codes are relative, so that states that behave alike are stored once:
//   - a past time is stored as its age, and a deadline as the time that is left;
//   - an offset is stored as its distance behind the anchor, a field that the track chooses, such
//     as the end of the leader's log;
//   - a request id is stored as its rank among the ids in the state.

// When a stored state is decoded, its anchor (the field from which offsets are measured) is set to baseOffset and the clock
// to baseTime. Both are large enough that no offset or time becomes negative.
const (
	baseOffset = 100
	baseTime   = 1000
)

// A deadline or a request id may have the value reference.Missing. That value is stored as the byte 0, and the codes of all
// real values begin at 1.
const (
	codeOfMissing = 0
	firstCode     = 1 // the code of a deadline that has passed, or of the lowest id
)

const (
	// defaultNumCodes is the number of values that a field can have in an encoded state, if the field does not declare it.
	defaultNumCodes = 128
	// typicalStateSize is the initial capacity of a buffer for one encoded state. It is a constant so that the buffer can stay on the stack.
	typicalStateSize = 128
)

// save returns the id of the state that the validator and the simulator are in at the time now, or
// outOfBounds.
func (m *boundedModel) save(now int64) stateID {
	var validatorFits, simulatorFits bool
	m.rows[validatorPart], validatorFits = m.validator.Row(m.rows[validatorPart][:0]) // Row reports false if the state is too large for a row
	m.rows[simulatorPart], simulatorFits = m.simulator.Row(m.rows[simulatorPart][:0])
	if !validatorFits || !simulatorFits || len(m.rows[validatorPart])+len(m.rows[simulatorPart]) != m.stateSize {
		return outOfBounds
	}
	m.ids = distinctIDs(m.ids, m.fields[:], m.rows[:])
	codes := make([]uint8, 0, typicalStateSize)
	for part, row := range m.rows {
		for i, value := range row {
			code, ok := m.encodeField(&m.fields[part][i], value, now)
			if !ok {
				return outOfBounds
			}
			codes = append(codes, code)
		}
	}
	return m.intern(codes)
}

// load puts the validator and the simulator into state s, at baseTime and baseOffset.
func (m *boundedModel) load(s stateID) {
	codes := m.codes(s)
	for part, startRow := range m.startRows {
		m.rows[part] = m.rows[part][:0]
		for i, startValue := range startRow {
			m.rows[part] = append(m.rows[part], m.decodeField(&m.fields[part][i], codes[i], startValue))
		}
		codes = codes[len(startRow):]
	}
	m.validator.SetRow(m.rows[validatorPart])
	m.simulator.SetRow(m.rows[simulatorPart])
}

// anchor returns the value in m.rows of the field from which offsets are measured (see ExamModel.Anchor), or 0 if the model
// has no such field.
func (m *boundedModel) anchor() int64 {
	if m.Anchor == NoAnchor {
		return 0
	}
	return m.rows[simulatorPart][m.Anchor]
}

func (m *boundedModel) isRelativeOffset(f *reference.Field) bool {
	return m.Anchor != NoAnchor && f.Kind == reference.FieldOffset
}

// numCodes returns how many different values (codes) the byte that stores the field can have in an encoded state.
func (m *boundedModel) numCodes(f *reference.Field) int64 {
	switch {
	case f.Base > 0: // the field declares its number of values
		return int64(f.Base)
	case f.Kind == reference.FieldAge || f.Kind == reference.FieldDeadline:
		// There is one code for each number of ms from 0 to the longest wait before a command.
		return m.Waits[len(m.Waits)-1] + 1
	default:
		return defaultNumCodes
	}
}

// encodeField returns the byte (code) that stores a field's value in an encoded state, and reports whether the value is
// within the model's bounds. The value must come from m.rows, because offsets and ids are encoded relative to that state.
func (m *boundedModel) encodeField(f *reference.Field, value, now int64) (code uint8, ok bool) {
	maxCode := m.numCodes(f) - 1
	switch {
	case maxCode == 0:
		return 0, true
	case f.Kind == reference.FieldAge:
		return uint8(min(now-value, maxCode)), true
	case value == reference.Missing:
		return codeOfMissing, true
	case f.Kind == reference.FieldDeadline:
		return uint8(firstCode + min(max(0, value-now), maxCode-firstCode)), true
	case f.Kind == reference.FieldID:
		rank, _ := slices.BinarySearch(m.ids, value)
		return uint8(firstCode + rank), true
	case m.isRelativeOffset(f):
		value = m.anchor() - value
	}
	// In a capped field, all values from maxCode on behave alike, so they share that code.
	if f.Capped {
		value = min(value, maxCode)
	}
	return uint8(value), 0 <= value && value <= maxCode
}

// decodeField is the inverse of encodeField. A field with only one code keeps startValue, its value
// in the start state.
func (m *boundedModel) decodeField(f *reference.Field, code uint8, startValue int64) int64 {
	maxCode := m.numCodes(f) - 1
	switch {
	case m.isRelativeOffset(f):
		return baseOffset - int64(code)
	case maxCode == 0:
		return startValue
	case f.Kind == reference.FieldAge:
		return baseTime - int64(code)
	case f.Kind != reference.FieldDeadline && f.Kind != reference.FieldID:
		return int64(code)
	case code == codeOfMissing:
		return reference.Missing
	case f.Kind == reference.FieldID:
		return int64(code) - firstCode
	case int64(code) == maxCode:
		// The highest code stands for every deadline that is too far away for a code of its own.
		return baseTime + farFuture
	default:
		return baseTime + int64(code) - firstCode
	}
}
