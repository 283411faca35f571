package students

import (
	"slices"
	"testing"
)

func TestAStudentIsRecognizedInALaterRun(t *testing.T) {
	with := func(id string, keys ...string) Student { return Student{ID: id, Keys: keys} }
	group := func(id string, keys ...string) Student {
		return Student{ID: id, Keys: keys, Members: []Member{{Name: "Alan"}, {Name: "Grace"}}}
	}
	for _, test := range []struct {
		rule    string
		earlier Student
		present []Student
		want    string
	}{
		{"An id that is still there is kept.", with("al17", "al17"), []Student{with("501", "al17"), with("al17")}, "al17"},
		{"A student who hands in gets the id of the submission.", with("al17", "al17"), []Student{with("502", "ben"), with("501", "al17")}, "501"},
		{"A student whose submission is removed gets the roster's id.", with("501", "77", "al17"), []Student{with("al17")}, "al17"},
		{"An email address matches in any letter case.", Student{ID: "1", Email: "Ada@x.org"}, []Student{{ID: "2", Email: "ada@x.org"}}, "2"},
		{"A number matches if it is the first key of both.", with("77", "77"), []Student{with("501", "77")}, "501"},
		{"A number from another column is a coincidence.", with("77", "77"), []Student{with("501", "12", "77")}, "77"},
		{"A name alone does not identify a student.", Student{ID: "1", Name: "Ada"}, []Student{{ID: "2", Name: "Ada"}}, "1"},
		{"With two candidates, the old id is kept.", with("al17", "al17"), []Student{with("501", "al17"), with("502", "al17")}, "al17"},
		{"A student does not become the group that the student is in.", with("al17", "al17"), []Student{group("7", "al17")}, "al17"},
		{"A student whose number a group now has gets the new id.", with("7", "7"), []Student{group("7"), with("student-7", "7")}, "student-7"},
		{"A group keeps its id.", group("7", "al17"), []Student{with("501", "al17"), group("7")}, "7"},
	} {
		if got := NewDirectory(test.present).CurrentID(test.earlier); got != test.want {
			t.Errorf("%s\ngot %q; want %q", test.rule, got, test.want)
		}
	}
}

func TestAMissingStudentNeverSharesAnIDWithASubmission(t *testing.T) {
	for _, test := range []struct {
		rule  string
		other Student
		want  string // the id of the missing student 7
	}{
		{"An id that no submission has is kept.", Student{ID: "8", Program: "Team B"}, "7"},
		{"An id that a submission has gets a prefix.", Student{ID: "7", Program: "Team A"}, "student-7"},
		{"The student's own record without a submission is no conflict.", Student{ID: "7"}, "7"},
	} {
		gaps := &RosterGaps{Missing: []Person{{ID: "7"}}}
		if got := WithDistinctIDs(gaps, []Student{test.other}).Missing[0].ID; got != test.want || gaps.Missing[0].ID != "7" {
			t.Errorf("%s\ngot %q, and %q in the argument; want %q, and the argument unchanged", test.rule, got, gaps.Missing[0].ID, test.want)
		}
	}
	if got := WithDistinctIDs(nil, exampleClass()); got != nil {
		t.Errorf("without a roster, the gaps are %v; want nil", got)
	}
}

func TestAGradeSheetAddsNamesAndMembers(t *testing.T) {
	sheet := []Student{
		{ID: "501", Name: "Ada Lovelace", Email: "ada@example.org", Keys: []string{"al17"}},
		{ID: "7", Name: "Alan Turing", Keys: []string{"70"}},
		{ID: "7", Name: "Grace Hopper", Keys: []string{"80"}},
	}
	known := []Member{{Name: "Alan Turing"}, {Name: "Emmy Noether"}}
	for _, test := range []struct {
		rule        string
		student     Student
		names       []string // those that must refer to the student afterwards
		wantMembers []Member
	}{
		{"One row adds its name, login and address, but no members.", Student{ID: "501"}, []string{"Ada Lovelace", "al17", "ada@example.org"}, nil},
		{"Several rows become the members.", Student{ID: "7"}, []string{"Grace Hopper", "70"}, []Member{{ID: "70", Name: "Alan Turing"}, {ID: "80", Name: "Grace Hopper"}}},
		{"Members that are already known are kept.", Student{ID: "7", Members: known}, []string{"Emmy Noether", "Grace Hopper"}, known},
	} {
		got := test.student.WithSheet(sheet)
		if !slices.Equal(got.Members, test.wantMembers) {
			t.Errorf("%s\nthe members are %v; want %v", test.rule, got.Members, test.wantMembers)
		}
		for _, name := range test.names {
			if _, err := Resolve(name, []Student{got}); err != nil {
				t.Errorf("%s\n%v", test.rule, err)
			}
		}
	}
}

func TestAGroupIsNamedAfterItsMembers(t *testing.T) {
	for _, test := range []struct {
		rule    string
		members []Member
		want    string
	}{
		{"Commas separate the names.", []Member{{ID: "70", Name: "Alan Turing"}, {Name: "Grace Hopper"}}, "Alan Turing, Grace Hopper"},
		{"Semicolons separate them if a name has a comma.", []Member{{Name: "Turing, Alan"}, {Name: "Grace"}}, "Turing, Alan; Grace"},
		{"The id, or else the address, replaces a missing name.", []Member{{ID: "70", Email: "a@x.org"}, {Email: "g@x.org"}}, "70, g@x.org"},
		{"A member of whom nothing is known is left out.", []Member{{}, {Name: "Grace"}}, "Grace"},
	} {
		if got := JoinNames(test.members); got != test.want {
			t.Errorf("%s\ngot %q; want %q", test.rule, got, test.want)
		}
	}
}
