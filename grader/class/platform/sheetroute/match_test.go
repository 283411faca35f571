package sheetroute

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
)

func TestPointsGoToTheRightRows(t *testing.T) {
	const (
		groups = "Identifier,Full name,Group,Grade,Maximum grade\nParticipant 5,Ann Ash,Team_A,,100.00\n" +
			"Participant 6,Bo Birch,Team_A,,100.00\nParticipant 7,Zoë O'Dale,Team B,,100.00\n"
		german = "ID,Vollständiger Name,Bewertung,Bestwertung\nTeilnehmer/in5,Ann Ash,,\"100,00\"\n"
		canvas = "Student,ID,SIS User ID,HW (1)\n\"Ash, Ann\",101,102,\n\"Birch, Bo\",102,555,\nPoints Possible,,,100\n"
	)
	for _, test := range []struct {
		why, sheet, id, program string
		lines                   []int
	}{
		{"a Moodle group", groups, "7", "Team A_7_assignsubmission_file", []int{2, 3}},
		{"a group that the sheet lacks", groups, "7", "Team C_7_assignsubmission_file", nil},
		{"a group without a Group column", strings.Replace(groups, "Group", "x", 1), "7", "Team A_7_assignsubmission_file", nil},
		{"another student's name", groups, "5", "Bo Ash_5_assignsubmission_file", nil},
		{"a student of a group", groups, "7", "Zoe\u0308 ODale_7_assignsubmission_file", []int{4}},
		{"older Moodle puts the group in front", groups, "5", "Team A-Ann Ash_5_assignsubmission_file_", []int{2}},
		{"blind marking", groups, "6", "Participant_6_assignsubmission_file", []int{3}},
		{"a German worksheet", german, "5", "Ann Ash_5_assignsubmission_file_a.c", []int{2}},
		{"title rows and sep=", "sep=;\nWeek 3, leader\n\nID;Grade\n5;\n", "5", "5.c", []int{5}},
		{"a Canvas id that is another's SIS id", canvas, "102", "birchbo_102_9_a.c", []int{3}},
		{"a Canvas id that is only a SIS id", canvas, "555", "elmdi_555_9_a.c", nil},
		{"a plain id in two columns", canvas, "102", "102.c", nil},
		{"a Canvas group with a number", canvas, "g_3_102_9_a", "g_3_102_9_a.c", []int{3}},
		{"a file name with two students' ids", canvas, "g_101_102_9_a", "g_101_102_9_a.c", nil},
		{"Brightspace", "OrgDefinedId,Last Name,First Name,HW Points Grade <Numeric MaxPoints:100>\n#41,Birch,Bo,\n#77,Ash,Ann,\n", "41", "41-62 - Ann Ash - Mar 1, 2026 930 AM", []int{3}},
	} {
		t.Run(test.why, func(t *testing.T) {
			filling := fill(t, test.sheet, "", false, assessment.Assessment{
				ID: test.id, Program: test.program,
				Grade: result.Grade{Score: 1, MaxScore: 10000},
			})
			var lines []int
			for _, one := range filling.Changes {
				lines = append(lines, one.Line)
			}
			if !slices.Equal(lines, test.lines) || (len(unknownIn(filling)) == 0) != (len(lines) > 0) {
				t.Errorf("lines %v are filled, unknown %q; want %v", lines, unknownIn(filling), test.lines)
			}
		})
	}
}

func TestTheIDColumnIsInferredFromTheWholeClass(t *testing.T) {
	filling := fill(t, "ID,SIS User ID,Grade\n101,102,\n102,555,\n", "", false, resultOf("102", 100), resultOf("555", 200))
	if want := "ID,SIS User ID,Grade\n101,102,1\n102,555,2\n"; string(filling.Text) != want {
		t.Errorf("the sheet is %q; want %q", filling.Text, want)
	}
}

func TestAnUnreadableSheetIsRefusedWithTheCause(t *testing.T) {
	for text, want := range map[string]string{
		"ID,Koko nimi,Arvosana\nOsallistuja5,Ann Ash,\n": "language",
		"Tunniste,Arvosana\nOsallistuja5,\n":             "language",
		"PK\x03\x04xl/workbook.xml":                      "Excel workbook",
		"Name,ID,Arvosana\nAsh, Ann,5,1\n":               "4 cells",
	} {
		sheet, err := Read("sheet.csv", []byte(text))
		if err == nil {
			_, err = sheet.fillAlone([]assessment.Assessment{{
				ID: "5", Program: "Team A_5_assignsubmission_file",
			}}, Options{Column: "Arvosana"})
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: the error is %v; want one with %q", text, err, want)
		}
	}
}
