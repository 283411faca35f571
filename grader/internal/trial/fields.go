package trial

import (
	"slices"
	"strings"
)

// FieldNames returns the names of a line's NAME=VALUE fields, in order. The line need not be a valid reply.
func FieldNames(line string) []string {
	var names []string
	for word := range strings.FieldsSeq(line) {
		if name, _, named := strings.Cut(word, "="); named {
			names = append(names, name)
		}
	}
	return names
}

// FieldValues returns the values of a line's NAME=VALUE fields, by name.
func FieldValues(line string) map[string]string {
	values := map[string]string{}
	for word := range strings.FieldsSeq(line) {
		if name, value, named := strings.Cut(word, "="); named {
			values[name] = value
		}
	}
	return values
}

// DifferingFields returns the names of the fields in which two lines differ. It returns nil if the lines do not have
// the same fields.
func DifferingFields(a, b string) []string {
	names, inA, inB := FieldNames(a), FieldValues(a), FieldValues(b)
	if !slices.Equal(names, FieldNames(b)) {
		return nil
	}
	return slices.DeleteFunc(names, func(name string) bool { return inA[name] == inB[name] })
}
