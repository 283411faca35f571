package gradesheet

import (
	"fmt"
	"strings"
	"testing"
)

const (
	plainRoster  = "ID,Username,Name\n1,ada,Ada Ash\n2,jan-li,Jan Li\n3,li,Li Wang\n"
	canvasRoster = "Name,ID,SIS Login ID\nAda Ash,1,ada\nBen Birch,2,ben\n"
	groupsSheet  = "Identifier,Full name,Group,Maximum Grade\nParticipant 1,Ada Ash,Red,100\nParticipant 2,B,Blue,100\n"
	blindSheet   = "Identifier,Group,Maximum Grade\nParticipant 1,Red,100\nParticipant 2,Blue,100\n"
)

func TestWhichRowASubmissionBelongsTo(t *testing.T) {
	named := func(id, download string) Author { return Author{ID: id, DownloadName: download} }
	member := func(id, download string) Author { return Author{ID: id, DownloadName: download, IsGroupMember: true} }
	fromRoster := func(name string, keys ...string) Author { return Author{ID: "x", Name: name, RosterKeys: keys} }
	for _, test := range []struct {
		name, list string
		author     Author
		want       string
	}{
		{"a number from another roster", plainRoster, fromRoster("Zoe Zinn", "1"), "[]"},
		{"and a login too", plainRoster, fromRoster("Zoe Zinn", "1", "ada"), "[0]"},
		{"it has only a first name", plainRoster, fromRoster("Zoe", "1"), "[0]"},
		{"nobody has the number", plainRoster, fromRoster("Zoe Zinn", "9"), "[]"},
		{"its own id, and a nickname", plainRoster, Author{ID: "1", Name: "Zoe Zinn"}, "[0]"},
		{"two ids of two students", plainRoster, Author{ID: "1", RosterKeys: []string{"1", "2"}}, "[]"},
		{"more ids of one of them", plainRoster, Author{ID: "2", RosterKeys: []string{"1", "ada"}}, "[0]"},

		{"a clone with a longer login", plainRoster, named("li", "hw-jan-li"), "[1]"},
		{"a member of that clone's group", plainRoster, member("li", "hw-jan-li"), "[2]"},
		{"a login inside another name", plainRoster, named("hw-li", "hw-li"), "[]"},
		{"an id that is not the name", plainRoster, named("ada", "li"), "[0]"},
		{"an archive", plainRoster, named("ada.zip", "ada.zip"), "[0]"},
		{"a file", plainRoster, Author{ID: "ada.c", DownloadName: "ada.c", IsFile: true}, "[0]"},
		{"a folder with a dot", plainRoster, named("ada.b", "ada.b"), "[]"},

		{"Canvas, with a nickname", canvasRoster, named("1", "zinnzoe_1_17_main.c"), "[0]"},
		{"a member of its group", canvasRoster, member("ben", "red_1_17_main.c"), "[1]"},
		{"Canvas, and another numbering", plainRoster, named("1", "zinnzoe_1_17_main.c"), "[]"},
		{"a group in such a list", plainRoster, named("1", "red_team_1_17_main.c"), "[0]"},

		{"Moodle's group", groupsSheet, named("1", "Blue_1_assignsubmission_file"), "[1]"},
		{"a member of it", groupsSheet, member("1", "Blue_1_assignsubmission_file"), "[0]"},
		{"an unknown name", groupsSheet, named("1", "Zoe Zinn_1_assignsubmission_file"), "[]"},
		{"a middle name", groupsSheet, named("1", "Ada May Ash_1_assignsubmission_file"), "[0]"},
		{"an unknown number", groupsSheet, named("9", "Zoe Zinn_9_assignsubmission_file"), "[]"},
		{"blind marking", blindSheet, named("1", "Participant_1_assignsubmission_file"), "[0]"},
		{"an unknown group there", blindSheet, named("1", "Green_1_assignsubmission_file"), "[]"},
		{
			"blind marking in German", strings.ReplaceAll(blindSheet, "Participant", "Teilnehmer"),
			named("1", "Teilnehmer_1_assignsubmission_file"), "[0]",
		},
		{
			"only the worksheet is in German", strings.ReplaceAll(blindSheet, "Participant", "Teilnehmer"),
			named("1", "Participant_1_assignsubmission_file"), "[0]",
		},
	} {
		match := read(t, test.list).Matcher(nil).Match(test.author)
		if got := fmt.Sprint(match.Students); got != test.want {
			t.Errorf("%s: got %+v, want the rows %s", test.name, match, test.want)
		}
	}
}

func TestWhoMayHaveHandedInAnUnmatchedSubmission(t *testing.T) {
	l := read(t, plainRoster)
	for _, test := range []struct {
		author  Author
		likely  string
		anybody bool
	}{
		{Author{ID: "ada_final"}, "[0]", false},
		{Author{ID: "x", Name: "Ash, Ada"}, "[0]", false},
		{Author{ID: "wang"}, "[2]", false},
		{Author{ID: "x", Name: "Zoe Wang"}, "[]", false},
		{Author{ID: "x", Name: "Zoe Zinn"}, "[]", false},
		{Author{ID: "x"}, "[]", true},
	} {
		_, anybody := l.Claimants(test.author, Match{})
		whose := l.Matcher(nil).Whose(test.author, func(int) []string { return nil })
		got := fmt.Sprint(l.LikelyAuthors(test.author))
		if got != test.likely || anybody != test.anybody || (whose == "") != (got == "[]") {
			t.Errorf("%+v: got %s and %t, with the note %q", test, got, anybody, whose)
		}
	}
}

func TestAPersonIsOneRowOnlyIfTheNameDoesNotContradictTheID(t *testing.T) {
	for person, want := range map[[2]string]bool{
		{"3", ""}: true, {"3", "Li May Wang"}: true, {"3", "Ada Ash"}: false, {"9", ""}: false,
	} {
		if rows, got := read(t, plainRoster).RowsOfPerson(person[0], person[1]); got != want {
			t.Errorf("%q: got %v, %t", person, rows, got)
		}
	}
}

func TestAColumnWithAnUnknownHeadingHasIDsOnlyIfItExplainsMoreOfTheClass(t *testing.T) {
	const rows = "Ada,1,aa1\nBen,2,bb2\nCy,3,cc3\n"
	for _, test := range []struct {
		header, ids string
		want        int
	}{
		{"Name,ID,Code", "aa1 bb2 x", 1},
		{"Name,ID,Code", "aa1 x y", 0},
		{"Name,ID,Code", "aa1 2", 0},
		{"Name,ID,", "aa1 bb2", 0},
		{"Name,ID,Group", "aa1 bb2", 0},
		{"Name,ID,Code", "Ada Ben", 0},
		{"Student,ID,Code", "aa1 bb2", 0},
	} {
		var class []Author
		for id := range strings.FieldsSeq(test.ids) {
			class = append(class, Author{ID: id})
		}
		if got := read(t, test.header+"\n"+rows).WithIDColumnOf(class).Headings(); got.FoundByValues != test.want {
			t.Errorf("%+v: got %+v", test, got)
		}
	}
}
