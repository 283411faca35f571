package inputfile

import "fmt"

// Error describes a mistake in a user's file, and how to correct it. A parser that sees only the content leaves File
// empty, and its caller adds the name with [Error.In].
type Error struct {
	File   string
	Line   int // counted from 1; 0 for the file as a whole
	What   string
	Remedy string
}

// ErrorAt returns the Error for a line of a file whose name is not known yet.
func ErrorAt(line int, what, remedy string) *Error {
	return &Error{Line: line, What: what, Remedy: remedy}
}

// In returns a copy of e that names the file.
func (e *Error) In(file string) *Error {
	named := *e
	named.File = file
	return &named
}

func (e *Error) Error() string {
	where := e.File
	if e.Line > 0 {
		where = fmt.Sprintf("%s:%d", e.File, e.Line)
	}
	return fmt.Sprintf("%s: %s; %s", where, e.What, e.Remedy)
}
