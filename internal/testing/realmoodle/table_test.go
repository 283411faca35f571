// Package realmoodle tests isrgrade against a Moodle that is served on loopback; see "make moodle". Each row of
// testdata/table.txt is a course with other settings, and Moodle's own code says what is right.
package realmoodle

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// factors has the values of each column of the table.
var factors = map[string][]string{
	"role":       {"teacher", "assistant"},
	"course":     {"none", "separate", "visible"}, // the course's group mode
	"forced":     {"no", "yes"},                   // whether that applies to every activity
	"assignment": {"none", "separate", "visible"}, // the assignment's group mode
	"grouping":   {"no", "yes"},                   // whether that is limited to the sections
	"groups":     {"0", "1", "2"},                 // the number of sections that the account is in
	"work":       {"single", "group"},
	"dates":      {"class", "group", "user", "extension"},
	"attempts":   {"one", "manual", "automatic"},
	"workflow":   {"no", "yes"},
	"blind":      {"no", "yes"},
}

// A row has a value for each of the factors.
type row map[string]string

func readTable(t *testing.T) (rows []row) {
	text, err := os.ReadFile("testdata/table.txt")
	if err != nil {
		t.Fatal(err)
	}
	lines := slices.Collect(strings.Lines(string(text)))
	for _, line := range lines[1:] {
		r, cells := row{}, strings.Fields(line)
		for at, name := range strings.Fields(lines[0]) {
			if !slices.Contains(factors[name], cells[at]) {
				t.Fatalf("%q is no value of %q", cells[at], name)
			}
			r[name] = cells[at]
		}
		rows = append(rows, r)
	}
	return rows
}

func TestTheTableHasEveryPairOfSettings(t *testing.T) {
	type setting struct{ name, value string }
	var all []setting
	for name, values := range factors {
		for _, value := range values {
			all = append(all, setting{name, value})
		}
	}
	rows := readTable(t)
	for _, a := range all {
		for _, b := range all {
			hasBoth := func(r row) bool { return r[a.name] == a.value && r[b.name] == b.value }
			if a.name < b.name && !slices.ContainsFunc(rows, hasBoth) {
				t.Errorf("no row has both %v and %v", a, b)
			}
		}
	}
}
