package gradesheet

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"strings"
	"testing"
	"testing/fstest"
)

func TestWhichPlatformAListIsFrom(t *testing.T) {
	for text, want := range map[string]string{
		"Name,SIS Login ID\nAda,ada":   "Canvas",
		"Student,ID\nAda,1":            "Canvas",
		"LastName,FirstName,ID\nA,B,1": "Canvas",
		"Student,Email\nAda,a@x.edu":   "",
		"Name,ID\nAda,1":               "",
		"Identifier,Maximum Grade\nParticipant 1,100\nParticipant 2,100": "worksheet",
		"Identifier,Status\nParticipant 1,a\nParticipant 2,b":            "worksheet",
		"Identifier,Status,Maximum Grade\n1,a,100":                       "worksheet",
		"Identifier,Status\n1,a":                                         "",
		"ID,Status\nstudent7,active":                                     "",
		"ID,Maximum Grade\ns501,100":                                     "",
		"ID,Maximum Grade\nalice,100":                                    "",
		"ID,Maximum Grade\nalice1,100\nbobby2,100":                       "",
		"Username,Maximum Grade\nstudent1,100\nstudent2,100":             "",
		"ID,Downloaded\n1,1767225600\n2,1767225600":                      "gradebook",
		"ID,Phone\n1,5551234567\n2,1767225600":                           "",
		"ID,Grade\n1,100":                                                "",
		"ID,Room\n1,1st floor.":                                          "",
		"Name,ID\nAda,1767225600":                                        "",
		"ID,Downloaded":                                                  "",
	} {
		l, got := read(t, text+"\n"), ""
		for kind, is := range map[string]bool{
			"Canvas": l.IsCanvas(), "worksheet": l.IsWorksheet(), "gradebook": l.IsMoodleGradebook(),
		} {
			if is {
				got += kind
			}
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestWhoMustHandIn(t *testing.T) {
	for text, want := range map[string]bool{ // for the first row
		"Student,ID\nAda Ash,1":                            true,
		"Student,ID\nTest Student,1":                       false,
		"Name,ID,SIS User ID\nTest Student,1,":             false,
		"Name,ID,SIS User ID\nTest Student,1,s1":           true,
		"Name,ID\nTest Student,1":                          true,
		"Name,ID,Role\nAda Ash,1,Teacher\nBen B,2,Student": false,
	} {
		if l := read(t, text+"\n"); l.MustHandIn(l.Students[0]) != want {
			t.Errorf("%q: got %t", text, !want)
		}
	}
}

func TestTheHeaderOfUnknownHeadingsIsFoundBelowATitle(t *testing.T) {
	for situation, text := range map[string]string{
		"the header is wider":       "Lab 3\nKoodi,Nimi\nab12,Ada Ash\ncd34,Ben Birch\n",
		"it has a heading of names": "Lab 3,Spring term\nKoodi,Name\nab12,Ada Ash\ncd34,Ben Birch\n",
	} {
		if l := read(t, text); l.Header.Line != 2 || len(l.Students) != 2 {
			t.Errorf("%s: the header is in line %d, above %d students", situation, l.Header.Line, len(l.Students))
		}
	}
}

func TestWhichRowsAreSkippedAndWhichOfThemAreNamed(t *testing.T) {
	for text, want := range map[string]string{
		"ID,Name\n,Ada\nID,Name\n2,Ben":             "[2]",
		"ID,Name,Room\n,,total\n2,Ben,a":            "[]",
		"ID,Name,Role\n,Ada,Teacher\n2,Ben,Student": "[]",
		"ID,Name,Lab\nMax points,,20\n2,Ben,":       "[]",
		"ID,Name,Lab\n,Max. Points:,20\n2,Ben,":     "[]",
		"ID,Name,Lab\nmax,,20":                      "[]",
		"Student,ID\nPoints Possible,\nBen Birch,2": "[]",
	} {
		l := read(t, text+"\n")
		if got := fmt.Sprint(l.LinesWithoutID()); got != want || len(l.Students) != 1 {
			t.Errorf("%q: got the lines %s, and %d students", text, got, len(l.Students))
		}
	}
}

func TestTheColumnsOfAWorksheetAreFoundInAnyLanguage(t *testing.T) {
	const unknown = "A,B,C,D,E,F\n"
	for _, test := range []struct {
		name, text            string
		grade, maximum, scale int
	}{
		{"by position", unknown + "Osallistuja 1,Ada,a,5,100,x\nOsallistuja 2,Ben,a,,100,y", 3, 4, -1},
		{"all have the same grade", unknown + "Osallistuja 1,Ada,,5,100,x\nOsallistuja 2,Ben,,5,100,y", 3, 4, -1},
		{"no grades yet", unknown + "Osallistuja 1,Ada,a,-,100,\nOsallistuja 2,Ben,a,-,100,", 3, 4, -1},
		{"other numbers follow", unknown + "Osallistuja 1,Ada,5,100,1,2\nOsallistuja 2,Ben,5,100,3,4", 2, 3, -1},
		{"a constant follows words", unknown + "Osallistuja 1,Ada,5,100,x,1\nOsallistuja 2,Ben,5,100,y,1", 2, 3, -1},
		{"a scale", unknown + "Osallistuja 1,Ada,1,1,ok,\"no\nok\"\nOsallistuja 2,Ben,1,1,-,\"no\nok\"", 4, -1, 5},
		{
			"a text of lines", unknown + "Osallistuja 1,Ada,5,100,x,\"a\nb\"\nOsallistuja 2,Ben,5,100,y,\"a\nb\"", 2,
			3, -1,
		},
		{"comments", unknown + "Osallistuja 1,Ada,5,100,-,\"a\nb\"\nOsallistuja 2,Ben,5,100,-,\"a\nc\"", 2, 3, -1},
		{"French", "ID,Note,Note maximale\n1,5,100", 1, 2, -1},
		{"a repeated header", unknown + "Osallistuja 1,Ada,a,5,100,x\n" + unknown, 3, 4, -1},
		{"a row of averages", unknown + "Osallistuja 1,Ada,a,5,100,x\n,,,5,,", 3, 4, -1},
		{"logins with numbers", "ID,B,C,D\nadaash 1,Ada,5,100\nbenbirch 2,Ben,5,100", -1, -1, -1},
		{"a scale beside a maximum", "ID,Grade,Maximum Grade,Scale\nParticipant 1,5,100,x", 1, 2, -1},
		{"a scale without a grade", "ID,Name,Scale\nParticipant 1,Ada,x", -1, -1, -1},
		{"a note in English", "ID,Note,Maximum Grade\n1,late,100", -1, 2, -1},
		{"a note in a roster", "ID,Note\n1,late", -1, -1, -1},
		{"both titles", "ID,Grade,Note,Note maximale\n1,5,late,100", 1, 3, -1},
		{"a constant after the grade", "ID,Name,Grade,Max,Bonus,Term\nParticipant 1,Ada,5,100,2,2027", 2, 3, -1},
	} {
		w := read(t, test.text+"\n").Worksheet
		if w.GradeColumn != test.grade || w.MaximumColumn != test.maximum || w.ScaleColumn != test.scale {
			t.Errorf("%s: got %+v", test.name, w)
		}
	}
}

func TestWhichColumnsOfAWorksheetDecideAZeroOrALock(t *testing.T) {
	titles := strings.NewReplacer("#", "Grade,Maximum Grade")
	cells := strings.NewReplacer("#", "5,100", "@", `"1 May 2027, 9:00"`)
	for _, test := range []struct{ situation, header, row, want string }{
		{"a remark like a status", "Status,Remark,#", "No submission,Reopened,#", "status 1"},
		{"a group like a status", "Group,Tila,#", "Reopened,No submission,#", "status 2"},
		{"the teacher's own column", "Tila,#,Status", "No submission,#,done", "status 1"},
		{"a lock and a flag", "#,Grade can be changed,Flag", "#,Yes,No", "lock 3"},
		{"translated due dates", "Status,A,B,C,#", "No submission,@,@,@,#", "due 3"},
		{"a due date with its title", "Status,Due date,B,C,#", "No submission,@,@,@,#", "due 2"},
		{"too few columns for due dates", "Status,A,B,#", "No submission,@,@,#", "due -1"},
		{"a date without a status", "Start,A,B,#", "@,x,y,#", "due -1"},
		{"only the grade has a date", "#,A,Last modified (grade)", "#,Yes,@", "submitted -1"},
		{"no date follows the grade", "Start,#", "@,#", "graded -1"},
		{
			"an online text that is a dash", "#,A,Last modified (submission),Text,Last modified (grade)",
			"#,Yes,@,-,@", "graded 6",
		},
	} {
		header, row := titles.Replace(test.header), cells.Replace(test.row)
		w := read(t, "Identifier,"+header+"\nParticipant 1,"+row+"\nParticipant 2,"+row+"\n").Worksheet
		got := fmt.Sprintf("status %d, lock %d, due %d, submitted %d, graded %d,",
			w.statusColumn, w.editableColumn, w.dueColumn, w.DateColumn, w.gradeDateColumn)
		if !strings.Contains(got, test.want+",") {
			t.Errorf("%s: got the columns %s want %s", test.situation, got, test.want)
		}
	}
}

func TestFeedbackIsFoundInAWorksheetWhoseColumnsWereMoved(t *testing.T) {
	l := read(t, "Identifier,Feedback comments,Grade,Maximum Grade,Email address\nParticipant 1,ok,5,100,a@x.edu\n")
	if !l.IsFeedbackColumn(1) || l.IsFeedbackColumn(4) {
		t.Error("want the comments to be feedback, and the address not to be")
	}
}

func TestTheNamesOfAFrenchWorksheetAreFoundByTheirPosition(t *testing.T) {
	l := read(t, "ID,Qui,Note,Note maximale\nParticipant 1,Ada Ash,5,100\nParticipant 2,Ben Birch,,100\n")
	if got := l.Students[0].Name; got != "Ada Ash" {
		t.Errorf("got the name %q", got)
	}
}

func TestWhatAStatusSaysOfLatenessAndOfAZero(t *testing.T) {
	for _, test := range []struct{ status, late, whyNoZero string }{
		{"No submission", "", "does not show that the due date has passed"},
		{"No submission - Assignment is overdue by: 1 day", "", ""},
		{"No submission - Extension granted until: Friday, 8 January 2027, 9:00", "", "the status is"},
		{"Submitted for grading - Graded", "", "the status is"},
		{"Submitted for grading - 2 days late", "2 days late", "the status is"},
		{"Submitted for grading - Extension granted until: 8 January 2027", "", "the status is"},
		{"Draft (not submitted) - 2 days late", "2 days late", "the status is"},
		{"Reopened - 2 days late", "", "the status is"},
		{"Pending - 2 days late", "", "does not know"},
		{"", "", "no status"},
	} {
		const header = "Identifier,Status,Grade,Maximum Grade\n"
		l := read(t, header+"Participant 1,\""+test.status+"\",,100\nParticipant 2,Submitted for grading,,100\n")
		status := l.Students[0].Status
		why := planreport.WhyNoZero(status, status.NoZero(gradeplan.Features{ShowsWork: true}))
		if l.Students[0].Status.Late.String() != test.late || !strings.Contains(why, test.whyNoZero) ||
			why != "" && test.whyNoZero == "" {
			t.Errorf("%s: is late by %q, and gets no zero because %q", test.status, l.Students[0].Status.Late, why)
		}
	}
	for _, roster := range []string{"ID,Status\n1,active\n", "ID,Due date\n1,\n2,1 May 2027\n"} {
		if l := read(t, roster); l.Students[0].Status.NoZero(gradeplan.Features{}) != gradeplan.ZeroIsAllowed {
			t.Errorf("the plain roster %q forbids a zero", roster)
		}
	}
}

func TestPointsAreNeitherNegativeNorEndless(t *testing.T) {
	for text, want := range map[string]bool{
		"0": true, "7,5": true, "-1": false, "Inf": false, "NaN": false, "a": false,
	} {
		if _, got := ParseNumber(text); got != want {
			t.Errorf("%s is a number: %t", text, got)
		}
	}
}

func TestWhatACellOfAWorkbookSays(t *testing.T) {
	for _, test := range []struct{ kind, value, want string }{
		{"n", "2.0260001E7", "20260001"}, {"n", "7.50", "7.50"}, {"n", "1E20", "1E20"}, {"", "ten", "ten"},
		{"s", "-1", "error"}, {"s", "1", "error"}, {"s", "a", "error"}, {"b", "0", "FALSE"}, {"b", "1", "TRUE"},
	} {
		got, err := xlsxCell{Type: test.kind, Value: test.value}.text(make([]richText, 1))
		if err != nil {
			got = "error"
		}
		if got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestTheFirstVisibleSheetOfAWorkbookIsRead(t *testing.T) {
	for state, want := range map[string]string{"": "xl/a", "visible": "xl/a", "hidden": "xl/b"} {
		got, err := firstSheet(fstest.MapFS{
			"xl/workbook.xml": {Data: []byte(`<w><sheets><sheet id="1" state="` + state +
				`"/><sheet id="2"/></sheets></w>`)},
			"xl/_rels/workbook.xml.rels": {
				Data: []byte(`<r><Relationship Id="2" Target="b"/><Relationship Id="1" Target="a"/></r>`),
			},
		})
		if err != nil || got != want {
			t.Errorf("%q: got %s (%v), want %s", state, got, err, want)
		}
	}
}

func TestAWorkbookIsReadWithItsSharedStringsAndStylesAndWithoutItsLastColumns(t *testing.T) {
	const row = `<row><c r="A1" t="s"><v>0</v></c><c s="1"><v>1.5</v></c><c r="XFD1"><v>1</v></c></row>`
	var content bytes.Buffer
	book := zip.NewWriter(&content)
	err := book.AddFS(fstest.MapFS{
		"xl/workbook.xml":            {Data: []byte(`<w><sheets><sheet id="1"/></sheets></w>`)},
		"xl/_rels/workbook.xml.rels": {Data: []byte(`<r><Relationship Id="1" Target="a"/></r>`)},
		"xl/sharedStrings.xml":       {Data: []byte(`<sst><si><t>ID</t></si></sst>`)},
		"xl/styles.xml":              {Data: []byte(`<s><cellXfs><xf/><xf numFmtId="46"/></cellXfs></s>`)},
		"xl/a":                       {Data: []byte(`<w><sheetData>` + row + `</sheetData></w>`)},
	})
	if err := errors.Join(err, book.Close()); err != nil {
		t.Fatal(err)
	}
	rows, err := xlsxRows(content.Bytes())
	if err != nil || len(rows) != 1 || fmt.Sprint(rows[0].Texts()) != "[ID 36:00:00]" {
		t.Errorf("got %d rows (%v); want one with only ID and a time", len(rows), err)
	}
}
