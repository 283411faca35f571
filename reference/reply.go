package reference

import "slices"

// Reply is what a program prints because of one command: no line, one or several.
// Its memory is reused from command to command.
type Reply struct {
	Lines []Line
}

// Line is one line of a reply, as data.
type Line struct {
	Shape int   // index in Grammar.Replies
	Time  int64 // the printed time in ms: the time of the command, or of a deadline that passed
	// Values holds the values of the Shape's fields in order. A field of kind Keyword has no value,
	// and a list is stored as its length followed by its elements.
	Values []int64
}

// Reset removes all lines but keeps their memory.
func (r *Reply) Reset() { r.Lines = r.Lines[:0] }

// initialValuesCap is the initial capacity of Line.Values.
const initialValuesCap = 12

// Print adds a line without values to the reply and returns it, so that the caller can add the values. shape is an
// index in Grammar.Replies. The returned pointer is valid until the next Print.
func (r *Reply) Print(shape int, time int64) *Line {
	if n := len(r.Lines); n < cap(r.Lines) {
		r.Lines = r.Lines[:n+1]
	} else {
		r.Lines = append(r.Lines, Line{Values: make([]int64, 0, initialValuesCap)})
	}
	line := &r.Lines[len(r.Lines)-1]
	line.Shape, line.Time, line.Values = shape, time, line.Values[:0]
	return line
}

// With appends the values of the line's next fields, and returns l.
func (l *Line) With(values ...int64) *Line {
	l.Values = append(l.Values, values...)
	return l
}

// WithList appends a list as the value of the line's next field, and returns l.
func (l *Line) WithList(values ...int64) *Line {
	l.Values = append(l.Values, int64(len(values)))
	l.Values = append(l.Values, values...)
	return l
}

// Equal reports whether two replies print the same.
func (r *Reply) Equal(other *Reply) bool {
	return slices.EqualFunc(r.Lines, other.Lines, func(a, b Line) bool { return a.Equal(&b) })
}

// Equal reports whether two lines are the same.
func (l *Line) Equal(other *Line) bool {
	return l.Shape == other.Shape && l.Time == other.Time && slices.Equal(l.Values, other.Values)
}

// Clone returns a copy that stays valid when the reply's memory is reused.
func (l *Line) Clone() Line {
	return Line{Shape: l.Shape, Time: l.Time, Values: slices.Clone(l.Values)}
}

// Clone returns a copy that stays valid when r is reused.
func (r *Reply) Clone() Reply {
	lines := slices.Clone(r.Lines)
	for i := range lines {
		lines[i] = lines[i].Clone()
	}
	return Reply{lines}
}
