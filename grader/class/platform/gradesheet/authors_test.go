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
	numberLogins = "Student ID,Username,Name\n7,ada,Ada Ash\n8,7,Ben Birch\n"
	attempt      = "_attempt_2026-03-01-10-00-00_main.c"
)

func named(id, download string) Author { return Author{ID: id, DownloadName: download} }

func member(id, download string) Author {
	return Author{ID: id, DownloadName: download, IsGroupMember: true}
}

type matchTest struct {
	name, list string
	author     Author
	want       string
}

func checkMatches(t *testing.T, tests []matchTest) {
	t.Helper()
	for _, test := range tests {
		match := read(t, test.list).Matcher(nil).Match(test.author)
		if got := fmt.Sprint(match.Students); got != test.want {
			t.Errorf("%s: got %+v, want the rows %s", test.name, match, test.want)
		}
	}
}

func TestWhichRowASubmissionBelongsTo(t *testing.T) {
	fromRoster := func(name string, keys ...string) Author { return Author{ID: "x", Name: name, RosterKeys: keys} }
	checkMatches(t, []matchTest{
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
		{"a group whose name ends in a number", canvasRoster, named("x", "team_7_2_17_main.c"), "[1]"},
		{"a member of such a group", canvasRoster, member("ben", "team_2_1_17_main.c"), "[1]"},
		{"a file that is named like Canvas's", canvasRoster, named("ben", "notes_1_17_main.c"), "[1]"},
		{"one with more numbers", plainRoster, named("ada", "week_2_1_17_main.c"), "[0]"},

		{"Blackboard, with a login like another's id", numberLogins, named("7", "Lab_7"+attempt), "[1]"},
		{"a member of its group", numberLogins, member("8", "Lab_Red"+attempt), "[1]"},
	})
}

func TestWhichRowADownloadFromMoodleBelongsTo(t *testing.T) {
	checkMatches(t, []matchTest{
		{"Moodle's group", groupsSheet, named("1", "Blue_1_assignsubmission_file"), "[1]"},
		{"a member of it", groupsSheet, member("1", "Blue_1_assignsubmission_file"), "[0]"},
		{"an unknown name", groupsSheet, named("1", "Zoe Zinn_1_assignsubmission_file"), "[]"},
		{"a middle name", groupsSheet, named("1", "Ada May Ash_1_assignsubmission_file"), "[0]"},
		{"an unknown number", groupsSheet, named("9", "Zoe Zinn_9_assignsubmission_file"), "[]"},
		{"blind marking", blindSheet, named("1", "Participant_1_assignsubmission_file"), "[0]"},
		{"an unknown group there", blindSheet, named("1", "Green_1_assignsubmission_file"), "[]"},
		{"a roster without names", "ID,Group\n1,Red\n2,Red\n", named("1", "Ada Ash_1_assignsubmission_file"), "[0]"},
		{
			"a worksheet without names or groups", strings.Replace(blindSheet, "Group", "Status,Grade", 1),
			named("1", "Ada Ash_1_assignsubmission_file"), "[0]",
		},
		{
			"a group that is named after her", strings.Replace(groupsSheet, "Blue", "Ada Ash", 1),
			named("1", "Ada Ash_1_assignsubmission_file"), "[0]",
		},
		{"a first name like a whole name", plainRoster, named("2", "Janli Smith_2_assignsubmission_file"), "[]"},
		{
			"blind marking in German", strings.ReplaceAll(blindSheet, "Participant", "Teilnehmer"),
			named("1", "Teilnehmer_1_assignsubmission_file"), "[0]",
		},
		{
			"only the worksheet is in German", strings.ReplaceAll(blindSheet, "Participant", "Teilnehmer"),
			named("1", "Participant_1_assignsubmission_file"), "[0]",
		},
	})
}

func TestALateCloneIsReadLikeThoseOfTheClass(t *testing.T) {
	for _, test := range []struct {
		name          string
		earlier, late Author
		want          string
	}{
		{"another clone has its short id", named("li", "hw-jan-li"), named("hw-li", "hw-li"), "[2]"},
		{"another clone has its prefix", named("ada", "hw-ada"), named("hw-li", "hw-li"), "[2]"},
		{"the others have another prefix", named("ada", "lab-ada"), named("hw-li", "hw-li"), "[]"},
		{"it has a longer prefix and login", named("ada", "hw-ada"), named("li", "hw-2-jan-li"), "[1]"},
	} {
		match := read(t, plainRoster).Matcher([]Author{test.earlier}).Match(test.late)
		if got := fmt.Sprint(match.Students); got != test.want {
			t.Errorf("%s: got %+v, want the rows %s", test.name, match, test.want)
		}
	}
}

func TestTheWorksheetIsAdvisedOnlyIfAGroupMayBeMissing(t *testing.T) {
	for _, test := range []struct {
		situation, list, name string
		want                  bool
	}{
		{"an unknown name in a roster", plainRoster, "Red Team", true},
		{"a middle name in a roster", plainRoster, "Ada May Ash", false},
		{"the list has the groups already", groupsSheet, "Green Team", false},
	} {
		author := Author{ID: "1", DownloadName: test.name + "_1_assignsubmission_file"}
		if note := read(t, test.list).Matcher(nil).Match(author).Note; strings.Contains(note, "Group") != test.want {
			t.Errorf("%s: got the note %q", test.situation, note)
		}
	}
}

func TestHowToMakeAnUnmatchedSubmissionCount(t *testing.T) {
	const list = "ID,Username,Name\n1,ada,Ada Ash\n2,,Ben Birch\n3,cy,Cy Cedar\n"
	const ofSakai = "Ash, Ada(9)"
	for _, test := range []struct {
		situation, classID string
		author             Author
		want               string
	}{
		{"the class uses logins", "cy", Author{ID: "ada_v2", DownloadName: "ada_v2.c"}, "rename it to ada.c"},
		{"the class uses numbers", "3", Author{ID: "ada_v2", DownloadName: "ada_v2.c"}, "rename it to 1.c"},
		{"he has no login", "cy", Author{ID: "ben_birch", DownloadName: "ben_birch.c"}, "rename it to 2.c"},
		{"a file with a name inside", "cy", Author{ID: "x", Name: "Ada Ash", DownloadName: "x.c"}, "to ada.c"},
		{"a clone", "cy", Author{ID: "ada_v2", DownloadName: "hw-ada_v2"}, "a roster"},
		{"a file that only looks like Canvas's", "cy", Author{ID: "ada_7_17_a", DownloadName: "ada_7_17_a.c"}, "ada.c"},
		{"a platform has named it", "cy", Author{ID: "9", Name: "Ada Ash", DownloadName: ofSakai}, "a roster"},
		{
			"a platform has put its id first", "cy",
			Author{ID: "41", Name: "Ada Ash", DownloadName: "41-62 - Ada Ash - Mar 1, 2026 930 AM"}, "a roster",
		},
	} {
		matcher := read(t, list).Matcher([]Author{{ID: test.classID}})
		if got := matcher.Whose(test.author, func(int) []string { return nil }); !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
	}
}

func TestWhichUnknownColumnsMayHoldIDs(t *testing.T) {
	for _, test := range []struct {
		situation, cells string
		want             bool
	}{
		{"everybody has a code", "a1,b2,c3,d4", true},
		{"some have none yet", "a1,,,d4", true},
		{"sections were pasted together with their headers", "a1,Code,Code,Code", true},
		{"many have the same", "a1,a1,b2,b2", false},
	} {
		text := "ID,Code\n"
		for i, cell := range strings.Split(test.cells, ",") {
			text += fmt.Sprintf("%d,%s\n", i+1, cell)
		}
		if got := read(t, text).possibleIDs(1); (got != nil) != test.want {
			t.Errorf("%s: got the ids %q", test.situation, got)
		}
	}
}

func TestOnlyAnUnknownHeadingIsListedAsUnread(t *testing.T) {
	got := read(t, "ID,Name,Group,,Room\n1,Ada,Red,x,a\n2,Ben,Red,y,b\n").Headings().Others
	if fmt.Sprintf("%q", got) != `["Room"]` {
		t.Errorf("got %q", got)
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
		{Author{ID: "ada_wang"}, "[0]", false},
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

func TestAnIDWithoutLettersOrDigitsNamesNobody(t *testing.T) {
	if got := read(t, "ID,Name\n??,Ada Ash\n2,Ben Birch\n").LikelyAuthors(Author{ID: "_"}); len(got) > 0 {
		t.Errorf("got the rows %v", got)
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
		{"Maximum Grade,Identifier,Code,Status", "aa1 bb2", 0},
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
