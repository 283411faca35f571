package planreport

import (
	"strings"
	"testing"
)

func TestWhenAListOfStudentsIsShortenedToAll(t *testing.T) {
	for _, test := range []struct {
		name, ids     string
		left          Difference
		hasStudentAll bool
		want          string
	}{
		{"most of the class", "5,6", Difference{Key: "7"}, false, "all"},
		{"and a student whom it leaves out", "5,6,8", Difference{}, false, "all,8"},
		{"and a zero", "5,6,9", Difference{}, false, "all"},
		{"a student is called all", "5,6", Difference{}, true, "5,6"},
		{"the other student has a typed grade", "5,6", Difference{Key: "7", Grade: "40"}, false, "5,6"},
		{"or one that fill replaces anyway", "5,6", Difference{Key: "7", Grade: "40", CanWrite: true}, false, "all"},
		{"a named student has one", "5,6", Difference{Key: "5", Grade: "40"}, false, "all"},
	} {
		f := Report{Differences: []Difference{test.left, {}}}
		f.All = All{map[string]bool{"5": true, "6": true, "7": true}, map[string]bool{"9": true}, test.hasStudentAll}
		if got := f.ReplaceList(strings.Split(test.ids, ",")); got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
	if got := (Report{All: All{Scores: map[string]bool{"5": true}}}).ReplaceList([]string{"5"}); got != "5" {
		t.Errorf("a class of one: got %s", got)
	}
}
