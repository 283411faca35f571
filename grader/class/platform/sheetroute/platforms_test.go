package sheetroute

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
)

func TestACanvasColumnNeedsItsNumberOnlyIfItsNameIsNotUnique(t *testing.T) {
	sheet, err := Read("sheet.csv", []byte("Student,ID,Lab (1),Lab 2 (2),Quiz (3),Quiz (4),Exam (5),Exam,Lab Current Score\nAnn,7,,,,,,,\n"))
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"Lab": "Lab (1)", "lab 2": "Lab 2 (2)", "Quiz (4)": "Quiz (4)", "Exam": "Exam",
		"Quiz": `name one of "Quiz (3)", "Quiz (4)"`, "La": "no column for points",
	} {
		filling, err := sheet.fillAlone([]assessment.Assessment{resultOf("7", 100)}, Options{Column: name})
		if err == nil && filling.Column != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q selects the column %q (%v); want %s", name, filling.Column, err, want)
		}
	}
}

const (
	englishHeader = "Identifier,Full name,Status,Group,Grade,Maximum Grade\n"
	unknownHeader = "A,B,C,D,E,F\n"
)

func TestLatenessIsReadFromMoodlesStatus(t *testing.T) {
	for _, test := range []struct{ header, status, want string }{
		{englishHeader, "Submitted for grading - 3 days 2 hours late", "3 days 2 hours late"},
		{englishHeader, "Submitted for grading - 1 sec late - Graded - Extension granted until: 2 March 2026", "1 sec late"},
		{englishHeader, "Draft (not submitted) - 5 mins late - ", "5 mins late"},
		{englishHeader, "Submitted for grading - Graded", ""},
		{englishHeader, "Submitted for grading - Extension granted until: Monday 2 March 2026 12:00 AM", ""},
		{englishHeader, "No submission - Assignment is overdue by: 3 days", ""},
		{unknownHeader, "Zur Bewertung abgegeben - 2 Stunden später", "2 hours late"},
		{unknownHeader, "Inlämnad för betygssättning - 3 dagar sent", "3 days late"},
		{unknownHeader, "已提交 - 3天之后", "3天之后"},
		{unknownHeader, "Ingen inlämning - Försenad med: 3 dagar", ""},
		{unknownHeader, "Inlämnad - Förlängd till 2 mars 2026", ""},
	} {
		sheet := test.header + "Participant 5,Ann Ash," + test.status + ",Lab 1 - 2 pm,,100\n"
		if got := fillWith(t, sheet, Options{},
			fromMoodle("Ann Ash", "5", 100)).Record.Statuses["5"].Late.String(); got != test.want {
			t.Errorf("%q is late by %q; want %q", test.status, got, test.want)
		}
	}
}

func TestAGroupIsFoundAfterDatesInAnyLanguage(t *testing.T) {
	for _, status := range []string{"Submitted for grading", "Palautettu"} {
		text := "A,B,C,D,E,F,G,H,I,J\n" +
			"Osallistuja5,Ann Ash," + status + ",1.3.2026,8.3.2026,-,Team A,Tom Marker,@,100\n" +
			"Osallistuja6,Bo Birch," + status + ",1.3.2026,9.3.2026,-,Team A,Tom Marker,@,100\n" +
			"Osallistuja7,Cy Dale," + status + ",1.3.2026,8.3.2026,-,Team B,Tom Marker,,100\n"
		filling := fillWith(t, strings.ReplaceAll(text, "@", ""), Options{}, fromMoodle("Team A", "7", 7500))
		if want := strings.ReplaceAll(text, "@", "75"); string(filling.Text) != want {
			t.Errorf("the sheet is\n%swant\n%s", filling.Text, want)
		}
	}
}

func TestAStudentInTwoSectionsIsNotFilled(t *testing.T) {
	in := func(section, id string, one assessment.Assessment) assessment.Assessment {
		one.ID, one.Program = id, section+"/"+one.Program
		return one
	}
	ann := fromMoodle("Ann Ash", "5", 100)
	sheet := englishHeader + "Participant 5,Ann Ash,,,,100\nParticipant 6,Bo Birch,,Team A,,100\n"
	filling := fillWith(t, sheet, Options{}, in("tue", "tue/5", ann), in("fri", "fri/5", ann), in("fri", "9", fromMoodle("Team A", "9", 100)))
	if len(filling.Changes) != 1 || filling.Changes[0].Student != "Participant 6" || len(unfilledIn(filling)) != 1 || !strings.Contains(unfilledIn(filling)[0].Why, "tue/5, fri/5") {
		t.Errorf("changed %+v, left %+v; want Bo filled and Ann left", filling.Changes, unfilledIn(filling))
	}
}

// Bo's status is in a language that isrgrade does not know, so only Ann can get a zero.
func TestOnlyAStatusThatMeansNoSubmissionAllowsAZero(t *testing.T) {
	for why, statuses := range map[string][]string{
		"": {
			"Keine Abgabe - 3 Tage", "Sin entrega - 3 días", "Pas de travail remis - 3 jours",
			"Não submetido - 3 dias",
			"Нет ответа на задание - 3 дн.", "No submission - Assignment is overdue by: 3 days",
			"No s’ha tramès – 3 dies",
			"No submission\nAssignment is overdue by: 3 days",
		},
		"does not show that the due date has passed": {"No submission", "No submission - ", "No s'ha tramès"},
		"no zero: the status is": {
			"Reopened", "Erneut geöffnet", "Reabierto", "Rouvert", "Riaperto", "Reaberta", "Heropend", "Возобновлено", "Kladwerk (nog niet ingestuurd)",
			"S'ha tramès per qualificar", "Opdracht ingestuurd om te beoordelen", "Sin entrega - Plazo ampliado hasta: 2 de marzo de 2026",
		},
		"language set to English": {"", "Palautettu", "No submission needed"},
	} {
		for _, status := range statuses {
			for _, header := range []string{englishHeader, unknownHeader} {
				sheet := header + "Participant 5,Ann Ash,\"" + status + "\",,,100\nParticipant 6,Bo Birch,Palautettu,,,100\n"
				filling := fillWith(t, sheet, Options{ZeroMissing: true})
				if hasZero := len(filling.Changes) == 1; hasZero != (why == "") || !strings.Contains(missingIn(filling)[0], why) {
					t.Errorf("%q gives %+v and %q; want the reason %q", sheet, filling.Changes, missingIn(filling)[0],
						why)
				}
			}
		}
	}
}

func TestTheStatusIsFoundByItsTitleAfterTheColumnsWereMoved(t *testing.T) {
	const sheet = "ID,Bewertung,Bestwertung,Status\n" +
		"Teilnehmer/in5,,100,Keine Abgabe - 3 Tage\nTeilnehmer/in6,,100,Erneut geöffnet\n"
	want := strings.Replace(sheet, ",,", ",0.000001,", 1)
	if got := fillWith(t, sheet, Options{ZeroMissing: true}).Text; string(got) != want {
		t.Errorf("the sheet is %q; want %q", got, want)
	}
}

func TestOnlyMoodlesWorksheetIsRefusedForItsLanguage(t *testing.T) {
	download := fromMoodle("Ann Ash", "5", 100)
	for _, test := range []struct {
		situation, id string
		result        assessment.Assessment
		want          bool
	}{
		{"an unknown language", "Osallistuja 5", download, true},
		{"English", "Participant 5", download, false},
		{"the instructor's own list", "5", download, false},
		{"a class that is not from Moodle", "Osallistuja 5", resultOf("5", 100), false},
	} {
		sheet, err := Read("sheet.csv", []byte("ID,Lab\n"+test.id+",\n"))
		if err != nil {
			t.Fatal(err)
		}
		if err := sheet.checkLanguage([]assessment.Assessment{test.result}); (err != nil) != test.want {
			t.Errorf("%s: got the error %v", test.situation, err)
		}
	}
}

func TestOnlyCanvasHasAMaximumInARowWithoutAnID(t *testing.T) {
	graded := []assessment.Assessment{resultOf("5", 100)}
	for _, test := range []struct {
		situation, first string
		results          []assessment.Assessment
		want             bool
	}{
		{"a new assignment in Canvas", "Student", graded, true},
		{"nobody has been graded", "Student", nil, false},
		{"the instructor's own list has averages there", "Name", graded, false},
	} {
		sheet, err := Read("sheet.csv", []byte(test.first+",ID,Lab (1)\nPoints Possible,,0\nAnn Ash,5,\n"))
		if err != nil {
			t.Fatal(err)
		}
		if err := sheet.checkPointsPossible(2, test.results); (err != nil) != test.want {
			t.Errorf("%s: got the error %v", test.situation, err)
		}
	}
}

func TestASheetWithMoodlesMaximumIsMoodlesWhateverItsIDs(t *testing.T) {
	sheet, err := Read("sheet.csv", []byte("Email address,Name,Grade,Maximum Grade,Room\nann@x.org,Ann,,100,a\n"))
	if err != nil {
		t.Fatal(err)
	}
	if sheet.platformOf(2) != moodle || !sheet.isDownloaded(2) || sheet.isDownloaded(4) {
		t.Error("want the grade to be Moodle's column for points, and the room not to be")
	}
}

func TestAGroupsSubmissionGoesToEachRowOfThatGroup(t *testing.T) {
	sheet := englishHeader + "Participant 5,Ann Ash,,Team A,,100\nParticipant 6,Bo Birch,,Team A,,100\n"
	got := fillWith(t, sheet, Options{}, fromMoodle("Team A", "9", 100))
	if len(got.Changes) != 2 {
		t.Errorf("changed %+v", got.Changes)
	}
}
