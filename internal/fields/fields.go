// Package fields splits a line of output into its NAME=VALUE fields. The line need not be a
// valid reply.
package fields

import "strings"

// Names returns the names of a line's fields, in order.
func Names(line string) []string {
	var names []string
	for word := range strings.FieldsSeq(line) {
		if name, _, named := strings.Cut(word, "="); named {
			names = append(names, name)
		}
	}
	return names
}

// Values returns the values of a line's fields, by name.
func Values(line string) map[string]string {
	values := map[string]string{}
	for word := range strings.FieldsSeq(line) {
		if name, value, named := strings.Cut(word, "="); named {
			values[name] = value
		}
	}
	return values
}
