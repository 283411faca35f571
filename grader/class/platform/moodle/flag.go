package moodle

import "encoding/json/v2"

// This file has the types of the fields that Moodle leaves out, depending on its release, its settings and the
// teacher's rights. Their zero values mean that nothing is known.

// A Flag is a yes or a no that Moodle may not tell.
type Flag int8

// The values of a [Flag].
const (
	Unknown Flag = iota
	No
	Yes
)

func flagOf(isSet bool) Flag {
	if isSet {
		return Yes
	}
	return No
}

// UnmarshalJSON reads a boolean or a number. Moodle gives null for what the teacher may not see.
func (f *Flag) UnmarshalJSON(text []byte) error {
	*f = map[string]Flag{"true": Yes, "1": Yes, "false": No, "0": No}[string(text)]
	return nil
}

// A Cell is a cell of the gradebook. A course can hide these from its user report, which the web service reads.
type Cell struct {
	IsShown bool
	Value   *float64 // nil if the cell is empty, or not shown
}

// UnmarshalJSON reads a number, or null for an empty cell.
func (c *Cell) UnmarshalJSON(text []byte) error {
	c.IsShown = true
	return json.Unmarshal(text, &c.Value)
}

// IsEmpty reports whether the cell is known to be empty.
func (c Cell) IsEmpty() bool { return c.IsShown && c.Value == nil }
