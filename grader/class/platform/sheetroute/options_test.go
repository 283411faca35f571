package sheetroute

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

func fillWith(t *testing.T, text string, options Options, results ...assessment.Assessment) Result {
	t.Helper()
	sheet, err := Read("sheet.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	filling, err := sheet.fillAlone(results, options)
	if err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	return filling
}

func fromMoodle(name, id string, score result.Points) assessment.Assessment {
	return assessment.Assessment{
		ID: id, Name: name, Program: name + "_" + id + "_assignsubmission_file",
		Grade: result.Grade{Score: score, MaxScore: 10000},
	}
}

// In each sheet, @ marks where the grade belongs.
func TestAWorksheetIsFilledInAnyLanguage(t *testing.T) {
	for text, want := range map[string]string{
		"Identificador,Nom complet,Qualificació,Qualificació màxima\nParticipant5,Ann Ash,@,\"10,00\"\n":          `"7,5"`,
		"Identificativo,Nome,Valutazione,Valutazione massima\nPartecipante 5,Ann Ash,@,\"100,00\"\n":              "75",
		"Identificador,Nome completo,Avaliação,Nota máxima\nParticipante 5,Ann Ash,@,\"100,00\"\n":                "75",
		"Week 3\nA;B;C;D;E;F;G\nOsallistuja5;Ann Ash;x;1;@;20;Kyllä\nOsallistuja6;Bo Birch;x;1;20;20;Ei\n":        "15",
		"A,B,Email,D,E,F,G,H\nOsallistuja5,Ann Ash,a.b,x,@,20,y,Kyllä\nOsallistuja6,Bo Birch,c.d,x,,20,y,Kyllä\n": "15",
	} {
		at := strings.Index(text, "@")
		filling := fillWith(t, text[:at]+text[at+1:], Options{Scale: true}, fromMoodle("Ann Ash", "5", 7500), fromMoodle("Cy Dale", "6", 100))
		if want := text[:at] + want + text[at+1:]; string(filling.Text) != want {
			t.Errorf("the sheet is %q; want %q", filling.Text, want)
		}
	}
}

func TestCellsThatMoodleWouldSkipAreListed(t *testing.T) {
	for _, test := range []struct {
		sheet, why string
		score      result.Points
	}{
		{"Identifier,Full name,Grade,Maximum grade,Grade can be changed\nParticipant 5,Ann Ash,,100.00,No\n", "locked", 100},
		{"A,B,C,D,E,F\nOsallistuja5,Ann Ash,,100,workflow,Ei\n", "locked", 100},
		{"Identifier,Full name,Grade,Scale\nParticipant 5,Ann Ash,,Pass\n", "scale", 100},
		{"A,B,C,D\nOsallistuja5,Ann Ash,,\"Hylätty\nHyväksytty\"\n", "scale", 100},
		{"Identifier,Full name,Grade,Maximum grade\nParticipant 5,Ann Ash,,100.00\n", "maximum is 100", 10500},
	} {
		filling := fillWith(t, test.sheet, Options{}, fromMoodle("Ann Ash", "5", test.score))
		if string(filling.Text) != test.sheet || len(unfilledIn(filling)) != 1 || !strings.Contains(unfilledIn(filling)[0].Why, test.why) {
			t.Errorf("%q becomes %q with %+v; want it unchanged, and %q", test.sheet, filling.Text, unfilledIn(filling), test.why)
		}
	}
}

func TestAnExactTitleWinsOverOneInAnotherCase(t *testing.T) {
	for column, want := range map[string]string{"hw": "7,,1,\n", "HW": "7,1,,\n", "quiz (9)": "7,,,1\n"} {
		if got := fillWith(t, "ID,HW,hw,Quiz (9)\n7,,,\n", Options{Column: column}, resultOf("7", 100)).Text; !strings.HasSuffix(string(got), want) {
			t.Errorf("column %q: the sheet is %q; want the row %q", column, got, want)
		}
	}
}

func TestOverriddenPointsAreFilledAfterAJudgeError(t *testing.T) {
	one := assessment.Assessment{
		ID:      "7",
		Verdict: result.JudgeError, MaxScore: 10000, FinalScore: new(result.Points(8500)), PointsSet: true,
	}
	if got := string(fillWith(t, "ID,Grade\n7,\n", Options{}, one).Text); got != "ID,Grade\n7,85\n" {
		t.Errorf("the sheet is %q; want 85", got)
	}
}

func TestOnlyStudentsWhoHandedInNothingGetAZero(t *testing.T) {
	const moodle = "Identifier,Full name,Status,Grade,Maximum grade\n" +
		"Participant 1,Ann Ash,No submission - 1 day,,100\nParticipant 2,Bo Birch,No submission - 1 day,,100\n" +
		"Participant 3,Cy Dale,No submission - 1 day,,100\n"
	const canvas = "Student,ID,SIS User ID,HW (1)\n\"Ash, Ann\",1,,\n\"Birch, Bo\",2,,\n"
	type results = []assessment.Assessment
	for _, test := range []struct {
		why, sheet string
		results    results
		options    Options
		want       []string
	}{
		{"one submission", moodle, results{fromMoodle("Ann Ash", "1", 100)}, Options{}, []string{"Bo Birch", "Cy Dale"}},
		{"a student who left the course", moodle, results{fromMoodle("Di Elm", "9", 100)}, Options{}, []string{"Ann Ash", "Bo Birch", "Cy Dale"}},
		{"one student's name and another's id", moodle, results{fromMoodle("Ann Ash", "2", 100)}, Options{}, []string{"Cy Dale"}},
		{"a file that may belong to any student", moodle, results{{
			ID: "homework", Program: "homework.c",
		}}, Options{}, nil},
		{"a judge error", moodle, results{{
			ID:      "1",
			Verdict: result.JudgeError,
		}}, Options{}, []string{"Bo Birch", "Cy Dale"}},
		{"typed text", moodle, nil, Options{NoProgram: []students.Person{{ID: "2", Note: "text"}}}, []string{"Ann Ash", "Cy Dale"}},
		{
			"not graded yet", moodle, nil, Options{Ungraded: studentsOf(fromMoodle("Bo Birch", "2", 0))},
			[]string{"Ann Ash", "Cy Dale"},
		},
		{"submitted after the download",
			strings.Replace(moodle, "No submission - 1 day", "Submitted for grading - 1 day late", 1),
			nil, Options{}, []string{"Bo Birch", "Cy Dale"}},
		{"graded by hand, or excused", strings.Replace(strings.Replace(moodle, ",,", ",80,", 1), ",,", ",EX,", 1), nil, Options{}, []string{"Cy Dale"}},
		{"Canvas's test student", canvas + "\"Student, Test\",3,,\n", nil, Options{}, []string{"Ash, Ann", "Birch, Bo"}},
		{"a real student of that name", canvas + "\"Student, Test\",3,S3,\n", nil, Options{}, []string{"Ash, Ann", "Birch, Bo", "Student, Test"}},
		{"numbered ids, but no worksheet", "ID,Name,Grade\nstudent1,Ann Ash,\n", nil, Options{}, []string{"Ann Ash"}},
		{"a Canvas group", canvas, results{{
			ID: "1", Program: "team_a_1_9_a.c",
			Grade: result.Grade{Score: 100},
		}}, Options{}, nil},
	} {
		test.options.ZeroMissing = true
		var zeros []string
		for _, one := range fillWith(t, test.sheet, test.options, test.results...).Changes {
			if one.New == "0" {
				zeros = append(zeros, one.Name)
			}
		}
		if !slices.Equal(zeros, test.want) {
			t.Errorf("%s: %q get 0; want %q", test.why, zeros, test.want)
		}
	}
}
