package gradesheet

import (
	"fmt"
	"strings"
	"testing"
)

func TestWhatAWorksheetShowsOfTheDueDates(t *testing.T) {
	const (
		none, overdue = "No submission -  - ", "No submission - Assignment is overdue by: 1 day -  - "
		extension     = " - Extension granted until: Friday, 8 January 2027, 9:00 AM"
		extended      = "No submission" + extension
		ended         = "No submission - Assignment is overdue by: 1 day" + extension
		graded        = "No submission - Graded"
		unmarked      = "No submission - Not marked -  - "
		usual, later  = "1 January 2027, 9:00", "8 January 2027, 9:00"
	)
	for _, test := range []struct {
		name string
		rows [3][3]string // the status, the due date and the date of the grade
		want string       // for each row, whether the date has passed, is ahead, or is unknown
	}{
		{"the usual date has passed", [3][3]string{{none, later}, {overdue, usual}, {graded, usual}}, "app"},
		{"no date has", [3][3]string{{none, later}, {none, usual}, {none, usual}}, "aaa"},
		{"only an early date has passed", [3][3]string{{overdue, usual}, {none, later}, {none, later}}, "paa"},
		{"a grade", [3][3]string{{graded, later}, {overdue, usual}, {overdue, usual}}, "?pp"},
		{"a row has no date", [3][3]string{{overdue}, {overdue, usual}, {overdue, usual}}, "?pp"},
		{"there may be no due date", [3][3]string{{none}, {none}, {"Submitted for grading"}}, "???"},
		{"a marking workflow", [3][3]string{{unmarked}, {unmarked + extension}, {unmarked}}, "???"},
		{"submissions are locked", [3][3]string{{"No submission - Locked - Overdue by: 1 day"}, {graded}, {graded}},
			"ppp"},
		{"extensions", [3][3]string{{extended}, {ended}, {overdue}}, "app"},
		{"an extension says nothing of the class", [3][3]string{{ended}, {graded}, {graded}}, "p??"},
		{"the date of the class is the later one", [3][3]string{{ended}, {none}, {none}}, "???"},
		{"graded before or after the extension ended", [3][3]string{
			{graded + extension, "", "7 January 2027, 9:00"}, {graded + extension, "", "9 January 2027, 9:00"},
			{overdue},
		}, "?pp"},
	} {
		text := "Identifier,Status,Due date,Grade,Maximum Grade,Last modified (grade)\n"
		for i, row := range test.rows {
			text += fmt.Sprintf("Participant %d,%q,%q,,100,%q\n", i+1, row[0], row[1], row[2])
		}
		var got strings.Builder
		for _, student := range read(t, text).Students {
			got.WriteByte("?a-p"[student.Status.Due.State])
		}
		if got.String() != test.want {
			t.Errorf("%s: got %q, want %q", test.name, &got, test.want)
		}
	}
}

func TestTheDatesAndNamesOfAWorksheetAreFoundInAnUnknownLanguage(t *testing.T) {
	const date = `"1 tammikuuta 2027, 9:00"`
	for _, test := range []struct{ second, other, name string }{
		{"Ada Ash", "Ben Birch", "Ada Ash"},
		{"a@x.edu", "b@x.edu", ""},
		{"Ei palautusta", "Ei palautusta", ""},
	} {
		l := read(t, "A,B,C,D,E,F,G,H,I\n"+
			"Osallistuja 1,"+test.second+",5,100,Kylla,"+date+",text,"+date+",good\n"+
			"Osallistuja 2,"+test.other+",,100,Kylla,-,,-,\n")
		w := l.Worksheet
		if l.Students[0].Name != test.name || w.DateColumn != 5 || w.gradeDateColumn != 7 {
			t.Errorf("%s: got the name %q, and %+v", test.second, l.Students[0].Name, w)
		}
		if l.IsFeedbackColumn(6) || !l.IsFeedbackColumn(8) {
			t.Errorf("%s: want only the last column to have feedback", test.second)
		}
	}
}

func TestOnlyAWorksheetsRowWithoutADueDateLeavesLatenessOpen(t *testing.T) {
	const late, usual = `"Submitted for grading - 1 day late"`, `"1 January 2027, 9:00"`
	const worksheet = "Identifier,Status,Due date,Grade,Maximum Grade\nParticipant 1," + late + ",@,,100\n" +
		"Participant 2,No submission," + usual + ",,100\nParticipant 3,No submission," + usual + ",,100\n"
	for _, test := range []struct {
		name, list, due string
		isLate          bool
	}{
		{"no due date", worksheet, "", false},
		{"an own one", worksheet, `"8 January 2027, 9:00"`, true},
		{"a roster", "ID,Due date,Late\n1,@,yes\n2," + usual + ",\n", "", true},
	} {
		got := read(t, strings.Replace(test.list, "@", test.due, 1)).Students[0]
		if got.Status.Late.IsLate() != test.isLate || got.Status.Late.Max == 0 {
			t.Errorf("%s: is late by %q", test.name, got.Status.Late)
		}
	}
}

func TestTheStatusAndTheNamesAreToldFromSimilarColumns(t *testing.T) {
	const late = "Palautettu - 2 days late"
	for _, test := range []struct {
		situation, header, first, second string
		name, late                       string
	}{
		{"a name like a status", "Full name,Tila", "Reopened,No submission", "Ben,No submission", "Reopened", ""},
		{"the names are in the third column", "Ryhma,Full name", "Red,Ada", "Blue,Ben", "Ada", ""},
		{"blind marking", "Tila", "Submitted for grading - 2 days late", "No submission", "", "2 days late"},
		{"blind marking without a status", "", "", "", "", ""},
		{"an unknown status", "Nimi,Tila", "Ada," + late, "Ben,Ei palautusta", "Ada", "2 days late"},
		{"a remark like it", "Nimi,Tila,Muu", "Ada," + late + ",Ok", "Ben,Ei,Ok - 1 day late", "Ada", "2 days late"},
		{"an earlier one", "Nimi,Muu,Tila", "Ada,," + late, "Ben,Ok - 1 day late,Ei", "Ada", "2 days late"},
	} {
		text := fmt.Sprintf("A,%s,B,C\nOsallistuja 1,%s,5,100\nOsallistuja 2,%s,7,100\n",
			test.header, test.first, test.second)
		if test.header == "" {
			text = strings.ReplaceAll(text, ",,", ",")
		}
		got := read(t, text).Students[0]
		if got.Name != test.name || got.Status.Late.String() != test.late || got.Status.IsReopened {
			t.Errorf("%s: got %+v", test.situation, got)
		}
	}
}
