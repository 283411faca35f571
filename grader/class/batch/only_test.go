package batch

import (
	"slices"
	"testing"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
)

// The rules for names are tested in the package students. This test checks that the names from the download, the
// roster and a group's members all reach them.
func TestOnlyAcceptsTheNamesFromEverySource(t *testing.T) {
	t.Parallel()
	const text = "Student,ID,SIS Login ID,Email\n\"Lovelace, Ada\",123,al17,ada@example.org\n"
	roster, err := collect.ParseRoster("roster.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	submissions := collect.FromStored([]students.Student{
		{ID: "123", Name: "lovelaceada", Program: "lovelaceada_LATE_123_4567_leader.py"},
		{ID: "submission_12", Program: "submission_12", Members: []students.Member{
			{ID: "70", Name: "Alan Turing"}, {ID: "80", Name: "Grace Hopper"},
		}},
	})
	roster.Join(submissions)
	for name, want := range map[string]string{"lovelaceada": "123", "Lovelace, Ada": "123", "al17": "123", "Grace Hopper": "submission_12"} {
		got, err := Plan{Only: []string{name}, Submissions: submissions}.selectedIDs()
		if err != nil || !slices.Equal(got, []string{want}) {
			t.Errorf("%q selects %q (%v); want %s", name, got, err, want)
		}
	}
}
