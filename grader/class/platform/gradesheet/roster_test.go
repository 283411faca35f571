package gradesheet

import (
	"isrgrade/grader/class/record/students"
	"strings"
	"testing"
)

// joined returns a roster, and its gaps for submissions with the given ids.
func joined(t *testing.T, text, ids string) (*Roster, []students.Student, *students.RosterGaps) {
	t.Helper()
	roster, err := ParseRoster("class.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	var class []students.Student
	for id := range strings.FieldsSeq(ids) {
		class = append(class, students.Student{ID: id, Program: id + ".c"})
	}
	return roster, class, roster.Join(class)
}

const (
	worksheet = "Identifier,Status,Grade,Maximum Grade,Grade can be changed,Room\n" +
		"Participant 1,Submitted for grading,,100,Yes,a\nParticipant 2,No submission,,100,No,b\n" +
		"Participant 3,No submission - Overdue by: 1 day,,100,Yes,c\n"
	canvas = "Student,ID,SIS User ID,SIS Login ID,Section,Lab (7)\n    Points Possible,,,,,100\n" +
		"\"Ash, Ada\",1,,ada,A,\n\"Birch, Ben\",2,,ben,A,\n"
)

func TestWhatIsSaidAboutTheColumnsOfARoster(t *testing.T) {
	const (
		read  = "read"
		names = "read names"
		ids   = "read ids"
	)
	for _, test := range []struct{ name, roster, ids, want string }{
		{"ids and names", "id,name,room\nada,Ada,1\nben,Ben,2\n", "ada ben", ""},
		{"nothing but ids", "id\nada\nben\n", "ada ben", ""},
		{"names under an unknown heading", "id,who\nada,Ada\nben,Ben\n", "ada ben", names},
		{"ids under an unknown heading", "name,Campus Code\nAda Ash,aa1\nBen Birch,bb2\n", "aa1 bb2", read},
		{"half of the ids are unknown", "id,name,room\nada,Ada,1\nben,Ben,2\n", "x ben", ""},
		{"all are, and there is another column", "id,name,room\nada,Ada,1\nben,Ben,2\n", "x y", ids},
		{"all are, and there is none", "id,name\nada,Ada\nben,Ben\n", "x y", read},
		{"a row has no id, and there is another column", "id,name,room\n,Ada,1\nben,Ben,2\n", "ben", read},
		{"Moodle's columns are fixed", worksheet, "x y", read},
		{"so are those of Canvas", canvas, "x y", read},
	} {
		roster, class, gaps := joined(t, test.roster, test.ids)
		note, err := roster.CheckColumns(len(class), gaps)
		got := ""
		for _, part := range [][2]string{{"are read from", read}, {"to read names", " names"}, {"other ids", " ids"}} {
			if strings.Contains(note, part[0]) {
				got += part[1]
			}
		}
		if err != nil || got != test.want {
			t.Errorf("%s: got the note %q (%v); want advice on %q", test.name, note, err, test.want)
		}
	}
}

func TestWhoIsExpectedToGetNoZero(t *testing.T) {
	const roster = "id,name\nada,Ada Ash\nben,Ben Birch\ncy,Cy Cedar\n"
	for _, test := range []struct{ name, roster, ids, want string }{
		{"Ben has simply handed in nothing", roster, "ada cy", ""},
		{"a file may be Ben's", roster, "ada ben-final", "ben"},
		{"it may be Ada's, who has another", roster, "ada ada-final", ""},
		{"a file may be anybody's", roster, "x1 ada", "ben cy"},
		{"a file names Ada, and has a part of Ben's name", roster, "ada ada_birch", "ben"},
		{"the download lacks what Moodle shows", worksheet, "3", "1 2"},
		{"a grade is locked", worksheet, "1", "2"},
		{"a member of the group has an extension", "Identifier,Status,Group,Grade,Maximum Grade\n" +
			"Participant 1,No submission - 1 day,Red,,100\nParticipant 2,No submission - 1 day,Blue,,100\n" +
			"Participant 3,No submission - Extension until 2027,Blue,,100\n", "", "2 3"},
	} {
		_, _, gaps := joined(t, test.roster, test.ids)
		var got []string
		for _, person := range gaps.WithoutZero {
			got = append(got, person.ID)
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: got %v, want %q", test.name, gaps.WithoutZero, test.want)
		}
	}
}

func TestTheWorksheetGivesAGroupItsMembers(t *testing.T) {
	roster, _, _ := joined(t, "Identifier,Full name,Group,Grade,Maximum Grade\n"+
		"Participant 1,Ada Ash,Red,,100\nParticipant 2,Ben Birch,Red,,100\nParticipant 3,Cy Cedar,,,100\n", "")
	class := []students.Student{
		{ID: "7", Name: "Red", Program: "Red_7_assignsubmission_file"},
		{ID: "3", Name: "Cy Cedar", Program: "Cy Cedar_3_assignsubmission_file"},
	}
	if roster.Join(class); len(class[0].Members) != 2 || class[1].Members != nil {
		t.Errorf("got %+v", class)
	}
}
