package decision

import "strings"

// Parts returns the entry's message. Folders of release 1.13.0 and earlier give only the
// whole line. This is the only place that takes one apart.
func (e Entry) Parts() Message {
	if e.Message != (Message{}) {
		return e.Message
	}
	var m Message
	m.Student, m.Problem, _ = strings.Cut(e.Text, ": ")
	return m
}
