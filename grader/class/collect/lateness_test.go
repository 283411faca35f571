package collect

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
)

// verdict describes a lateness as "on time", as in "2 days late", as "doubt" if it is stated but unknown, or as "".
func verdict(l late.Lateness) string {
	switch {
	case l.IsOnTime():
		return "on time"
	case l.IsStated() && !l.IsKnown:
		return "doubt"
	}
	return l.Range()
}

// findFiles finds the submissions in a folder with the given files.
func findFiles(t *testing.T, files map[string]string) Listing {
	all, dir := fstest.MapFS{}, t.TempDir()
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(dir, all); err != nil {
		t.Fatal(err)
	}
	found, err := Find(dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func verdicts(submissions []Submission) (all []string) {
	for _, submission := range submissions {
		all = append(all, submission.ID+": "+verdict(submission.Late))
	}
	return all
}

func TestADownloadsOwnTableSaysWhoIsLate(t *testing.T) {
	const (
		header = "\"Lab\",\"SCORE_GRADE_TYPE\"\n\"\"\n" +
			"Display ID,ID,Last Name,First Name,grade,Submission date,Late submission\n"
		late     = header + "s1,ada,Ames,Ada,,2026-06-03,Late\n"
		punctual = header + "ada,ada,Ames,Ada,,2026-06-01,On time\n"
		ada      = "Ames, Ada(ada)/Submission attachment(s)/a.c"
		ben      = "Bell, Ben(ben)/Submission attachment(s)/a.c"
		ofBen    = header + "ben,ben,Bell,ada,,2026-06-03,Late\n"
	)
	type files = map[string]string
	for name, test := range map[string]struct {
		files files
		want  string
	}{
		"late":             {files{ada: "", "grades.csv": late}, "[ada: late]"},
		"on time":          {files{ada: "", "grades.csv": punctual}, "[ada: on time]"},
		"semicolons":       {files{ada: "", "grades.csv": strings.ReplaceAll(late, ",", ";")}, "[ada: late]"},
		"another student":  {files{ada: "", "grades.csv": ofBen}, "[ada: ]"},
		"no table":         {files{ada: ""}, "[ada: ]"},
		"an old workbook":  {files{ada: "", "grades.xls": "\xd0\xcf\x11\xe0"}, "[ada: doubt]"},
		"another language": {files{ada: "", "grades.csv": "ID,Entrega tardía\nada,A tiempo\n"}, "[ada: doubt]"},
		"sections": {files{"tue/" + ada: "", "tue/grades.csv": punctual, "fri/" + ben: "", "fri/grades.csv": ofBen},
			"[ada: on time ben: late]"},
		"other files in two sections": {
			files{"tue/" + ada: "a", "tue/grades.csv": punctual, "fri/" + ada: "b", "fri/grades.csv": late},
			"[fri/ada: late tue/ada: on time]"},
		"the same files in two sections": {
			files{"fri/" + ada: "", "fri/grades.csv": punctual, "tue/" + ada: "", "tue/grades.csv": late},
			"[ada: late]"},
		"a student's table": {files{"ada.c": "", "grades.csv": late}, "[ada: ]"},
		"clones without commits": {files{"cs-ada/a.c": "", "cs-ben/a.c": "",
			"scores.csv": "username;submission_tag;late\nada;submit/a;true\nben;submit/b;false\n"},
			"[ada: doubt ben: ]"},
	} {
		if got := fmt.Sprint(verdicts(findFiles(t, test.files).Submissions)); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}

func TestGradescopesCourseTellsOnlyTheLatenessOfTheSubmissionWithItsTime(t *testing.T) {
	for cells, want := range map[string]string{
		"2027-01-05 16:00:07 -0800,30:00:00": "1 day 6 hours late",
		"2027-01-06 00:00:07 +0000,00:00:00": "on time",
		"2027-01-05 15:00:07 -0800,29:00:00": "doubt",
		"2027-01-03 10:00:00 -0800,00:00:00": "",
		"1/5/27 16:00,00:00:00":              "doubt",
		",00:00:00":                          "",
	} {
		found := findFiles(t, map[string]string{"submission_11/a.c": "", "submission_metadata.yml": "submission_11:\n" +
			"  :submitters:\n  - :sid: '7'\n  :created_at: 2027-01-06 00:00:07.861687000 Z\n"})
		const header = "SID,Lab - Submission Time,Lab - Lateness (H:M:S),Total Lateness (H:M:S)\n"
		roster, err := ParseRoster("course.csv", []byte(header+"7,"+cells+",99:00:00\n"))
		if err != nil {
			t.Fatal(err)
		}
		if roster.Join(found.Submissions); verdict(found.Submissions[0].Late) != want {
			t.Errorf("%s: got %#v, want %q", cells, found.Submissions[0].Late, want)
		}
	}
}

func TestARosterTellsOnlyTheLatenessOfTheVersionThatItNames(t *testing.T) {
	const gradescope = "SID,Submission ID,Lateness (H:M:S)\n7,19,42:53:07\n"
	const classroom = "id,late,commit,submitted_at\n7,yes,https://github.example/c/ada/commit/bbbbbbb123,\n"
	for name, test := range map[string]struct {
		roster     string
		submission students.Student
		want       string
	}{
		"the same submission": {gradescope, students.Student{Program: "submission_19"},
			"1 day 18 hours 53 mins 7 secs late"},
		"an older submission": {gradescope, students.Student{Program: "submission_11"}, ""},
		"a renamed folder":    {gradescope, students.Student{Program: "7"}, "1 day 18 hours 53 mins 7 secs late"},
		"the same commit":     {classroom, students.Student{Version: students.Version{Commit: "bbbbbbb123"}}, "late"},
		"an older commit":     {classroom, students.Student{Version: students.Version{Commit: "aaaaaaa123"}}, ""},
		"more than a mark": {
			gradescope, students.Student{Late: late.Marked()}, "1 day 18 hours 53 mins 7 secs late",
		},
		"an empty cell": {"id,late\n7,\n", students.Student{Late: late.Marked()}, "late"},
	} {
		roster, err := ParseRoster("roster.csv", []byte(test.roster))
		if err != nil {
			t.Fatal(err)
		}
		test.submission.ID = "7"
		submissions := FromStored([]students.Student{test.submission})
		if roster.Join(submissions); submissions[0].Late.String() != test.want {
			t.Errorf("%s: got %q, want %q", name, submissions[0].Late, test.want)
		}
	}
}
