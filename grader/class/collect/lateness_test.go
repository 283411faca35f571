package collect

import (
	"os"
	"path/filepath"
	"testing"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
)

func TestADownloadsOwnTableSaysWhoIsLate(t *testing.T) {
	const sakai = "\"Lab\",\"SCORE_GRADE_TYPE\"\n\"\"\n" +
		"Display ID,ID,Last Name,First Name,grade,Submission date,Late submission\n"
	const classroom = "username,first_name,score,submission_tag,late\n" +
		"Ada,Ada,5,submit/2026-06-03T14-32-05Z-bbbbbbb,true\nAda,Ada,4,submit/2026-06-01T14-32-05Z-aaaaaaa,false\n"
	for name, test := range map[string]struct {
		layout, file, text, commit string
		want                       late.Lateness
	}{
		"late in Sakai": {"Sakai", "grades.csv", sakai + "s1,ada,Ames,Ada,,2026-06-03,Late\n", "", late.Marked()},
		"on time in Sakai": {"Sakai", "grades.csv", sakai + "ada,ada,Ames,Ada,,2026-06-01,On time\n",
			"", late.By(0)},
		"another student": {"Sakai", "grades.csv", sakai + "ben,ben,Bell,ada,,2026-06-03,Late\n",
			"", late.Lateness{}},
		"the late commit":     {"Classroom 50", "scores.csv", classroom, "bbbbbbb123", late.Marked()},
		"the punctual commit": {"Classroom 50", "scores.csv", classroom, "aaaaaaa123", late.By(0)},
		"a commit of no row":  {"Classroom 50", "scores.csv", classroom, "ccccccc123", late.Lateness{}},
		"a student's table":   {PlainLayout, "scores.csv", classroom, "bbbbbbb123", late.Lateness{}},
	} {
		found := Listing{Layout: test.layout, Folder: t.TempDir()}
		found.Submissions = FromStored([]students.Student{{ID: "ada", Version: students.Version{Commit: test.commit}}})
		if err := os.WriteFile(filepath.Join(found.Folder, test.file), []byte(test.text), 0o600); err != nil {
			t.Fatal(err)
		}
		if found.readLateness(); found.Submissions[0].Late != test.want {
			t.Errorf("%s: got %#v, want %#v", name, found.Submissions[0].Late, test.want)
		}
	}
}

func TestARosterTellsOnlyTheLatenessOfTheVersionThatItNames(t *testing.T) {
	const gradescope = "SID,Submission ID,Lateness (H:M:S)\n7,19,42:53:07\n"
	const classroom = "id,late,commit\n7,yes,https://github.example/c/ada/commit/bbbbbbb123\n"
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
		"more than a mark":    {"id,late\n7,2d\n", students.Student{Late: late.Marked()}, "2 days late"},
		"an empty cell":       {"id,late\n7,\n", students.Student{Late: late.Marked()}, "late"},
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
