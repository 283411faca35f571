package students

import (
	"errors"
	"fmt"
	"slices"
	"testing"
)

// exampleClass returns a student from Canvas with the names from a roster, two students of the same name, a group,
// two plain files, and a student without a submission.
func exampleClass() []Student {
	return []Student{
		{
			ID: "123", Name: "Lovelace, Ada", Program: "lovelaceada_LATE_123_4567_leader.py",
			Email: "ada@example.org", Keys: []string{"123", "al17"}, Aliases: []string{"lovelaceada"},
		},
		{ID: "7", Name: "Kurt Gödel", Program: "Kurt Gödel_7_assignsubmission_file"},
		{ID: "8", Name: "Kurt Gödel", Program: "Kurt Gödel_8_assignsubmission_file"},
		exampleGroup(),
		{ID: "al17-old", Program: "al17-old.c"},
		{ID: "eve\u202e", Program: "eve\u202e.c"},
		{ID: "ben", Name: "Ben Bitdiddle", Keys: []string{"ben"}},
	}
}

func exampleGroup() Student {
	return Student{
		ID: "submission_12", Name: "Alan Turing, Grace Hopper", Program: "submission_12",
		Members: []Member{{ID: "70", Name: "Alan Turing"}, {ID: "80", Name: "Grace Hopper", Email: "grace@example.org"}},
	}
}

func TestAStudentIsFoundByAnyUniqueName(t *testing.T) {
	for _, test := range []struct{ rule, name, want string }{
		{"An id names a student, even one who shares a name with another.", "8", "8"},
		{"The name in the roster names a student.", "Lovelace, Ada", "123"},
		{"Word order, punctuation and letter case do not matter.", "ada lovelace", "123"},
		{"The name in the platform's download names a student.", "lovelaceada", "123"},
		{"A login names a student, even if another id begins with it.", "al17", "123"},
		{"An email address names a student.", "ada@example.org", "123"},
		{"The submission's file name names a student.", "lovelaceada_LATE_123_4567_leader.py", "123"},
		{"A name with its id, as the lists print it, names a student.", "Kurt Gödel (7)", "7"},
		{"An id with an invisible character can be typed as it is printed.", `eve\u202e`, "eve\u202e"},
		{"A member's name stands for the whole group.", "Grace Hopper", "submission_12"},
		{"A member's id stands for the whole group.", "70", "submission_12"},
		{"A member's email address stands for the whole group.", "grace@example.org", "submission_12"},
		{"A student without a submission can be named too.", "Ben Bitdiddle", "ben"},
	} {
		if got, err := Resolve(test.name, exampleClass()); err != nil || got.ID != test.want {
			t.Errorf("%s\nResolve(%q) = %q, %v; want %q", test.rule, test.name, got.ID, err, test.want)
		}
	}
}

func TestAnUnknownOrAmbiguousNameIsAnErrorThatOffersIDs(t *testing.T) {
	const ambiguous, unknown = "%q does not identify one submission; give the id, which is in parentheses: ", "no submission has the id %q; the ids include "
	for _, test := range []struct{ rule, name, want string }{
		{"A name that two students share lists both.", "Kurt Gödel", ambiguous + "Kurt Gödel (7); Kurt Gödel (8)"},
		{"One word of a name is not enough, but the student is suggested.", "Lovelace", ambiguous + "Lovelace, Ada (123)"},
		{"A name that nobody has shows the first three ids as examples.", "Emmy", unknown + `["123" "7" "8"]`},
		{"A part of a word matches nobody.", "Love", unknown + `["123" "7" "8"]`},
		{"A name without words does not match a student's empty fields.", "-", unknown + `["123" "7" "8"]`},
	} {
		_, err := Resolve(test.name, exampleClass())
		var unknownID *UnknownIDError
		if want := fmt.Sprintf(test.want, test.name); !errors.As(err, &unknownID) || err.Error() != want {
			t.Errorf("%s\ngot  %v\nwant %s", test.rule, err, want)
		}
	}
}

func TestANameThatFitsSeveralRecords(t *testing.T) {
	ada := Student{ID: "123", Name: "Ada", Program: "a.py", Keys: []string{"al17"}}
	for _, test := range []struct {
		rule  string
		other Student // comes after ada
		want  string  // the program of the student whom "Ada" refers to; "" for an error
	}{
		{"An id wins over another student's name.", Student{ID: "Ada", Program: "b.py"}, "b.py"},
		{"A whole name wins over a longer name that contains it.", Student{ID: "9", Name: "Ada King", Program: "b.py"}, "a.py"},
		{"Of two records with the same id, the first is returned.", Student{ID: "123", Name: "Ada", Program: "old.py"}, "a.py"},
		{"A record from before the student handed in is the same student.", Student{ID: "al17", Name: "Ada"}, "a.py"},
		{"Two submissions of one student are ambiguous.", Student{ID: "9", Name: "Ada", Program: "b.py", Keys: []string{"al17"}}, ""},
		{"Another student of that name is ambiguous even without a submission.", Student{ID: "ak3", Name: "Ada"}, ""},
	} {
		if got, err := Resolve("Ada", []Student{ada, test.other}); got.Program != test.want || (err != nil) != (test.want == "") {
			t.Errorf("%s\ngot %q, %v; want %q", test.rule, got.Program, err, test.want)
		}
	}
}

func TestAListOfNamesMayContainCommas(t *testing.T) {
	for _, test := range []struct {
		rule        string
		names, want []string
		unknown     string // the name that the error is about
	}{
		{rule: "An empty list selects nobody."},
		{rule: "Each value names one student.", names: []string{"8", "al17"}, want: []string{"8", "123"}},
		{rule: "A name that was split at its comma is joined again.", names: []string{"7", "Lovelace", " Ada", "8"}, want: []string{"7", "123", "8"}},
		{rule: "One unknown name fails the whole list, and the error names it.", names: []string{"7", "Emmy", "8"}, unknown: "Emmy"},
	} {
		found, err := SplitNames(test.names, func(name string) (Student, error) { return Resolve(name, exampleClass()) })
		var got []string
		for _, student := range found {
			got = append(got, student.ID)
		}
		unknown := new(UnknownIDError)
		if errors.As(err, &unknown) != (err != nil) || unknown.ID != test.unknown || !slices.Equal(got, test.want) {
			t.Errorf("%s\ngot %q, %v; want %q, with the unknown name %q", test.rule, got, err, test.want, test.unknown)
		}
	}
}
