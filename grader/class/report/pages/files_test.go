package pages

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
)

func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	out := t.TempDir()
	if err := folder.Folder(out).MakePageFolder(); err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		file := filepath.Join(out, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644))
		if err != nil {
			t.Fatal(err)
		}
	}
	return out
}

func TestFeedbackIsNamedOnlyAfterTheStudentsOwnID(t *testing.T) {
	const moodle, canvas = "Ann Ash_5_assignsubmission_file", "ashann_5_17_main.c"
	for _, test := range []struct {
		platform    Platform
		id, program string
		want        string
	}{
		{Moodle, "5", moodle, "participant_5_assignsubmission_file_feedback.html"},
		{Moodle, "6", moodle, ""},
		{Moodle, moodle, moodle, ""},
		{Moodle, "5", canvas, ""},
		{Canvas, "5", canvas, "student_5_17_feedback.html"},
		{Canvas, "ash", "ann_ash_17_main.c", ""},
		{Canvas, "", "ann__17_main.c", ""},
		{"sakai", "5", "5.c", ""},
	} {
		if got := FeedbackName(test.platform, test.id, test.program); got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
		class := []students.Student{{ID: test.id, Program: test.program}, {ID: "zoe", Program: "zoe.c"}}
		if err := CheckFeedback(test.platform, class, "in"); (err != nil) != (test.want == "") {
			t.Errorf("%+v: got the error %v", test, err)
		}
	}
}

func TestTheFeedbackOmitsWhoIsNotGradedOrHasNoIDOfThePlatform(t *testing.T) {
	for platform, program := range map[Platform]string{Moodle: "A_ID_assignsubmission_file", Canvas: "a_ID_17_main.c"} {
		var run manifest.Manifest
		for _, id := range []string{"ann", "5", "6"} {
			run.Submissions = append(run.Submissions,
				students.Student{ID: id, Program: strings.Replace(program, "ID", id, 1)})
		}
		out := folderWith(t, map[string]string{"students/5.html": "", "students/6.html": "", "students/ann.html": ""})
		omitted, err := WriteFeedback(Input{Out: out, Run: run}, platform, func(id string) bool { return id != "5" })
		want := []students.Person{
			{ID: "ann", Note: "the submission's name lacks the platform's ids"}, {ID: "5", Note: "there is no grade"},
		}
		if err != nil || !slices.Equal(omitted, want) || StoredFeedback(out) != platform {
			t.Errorf("%s: omitted %q (%v), in an archive for %q", platform, omitted, err, StoredFeedback(out))
		}
	}
}

func TestOnlyOurPagesOfStudentsWhoAreGoneAreRemoved(t *testing.T) {
	const ours = `<meta http-equiv="Content-Security-Policy" content="default-src &#39;none&#39;">`
	out := folderWith(t, map[string]string{"ada.html": ours, "ben.html": ours, "ben.html.sent": ours, "notes.html": ""})
	if err := removeOldPages(out, map[string]string{"ada": "ada.html"}, []summary.Summary{{ID: "ada"}}); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{
		"ada.html": true, "ben.html": false, "ben.html.sent": true, "notes.html": true,
	} {
		if _, err := os.Stat(filepath.Join(out, name)); (err == nil) != want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAPageThatDiffersOrIsMissingIsWritten(t *testing.T) {
	out := folderWith(t, map[string]string{"ada.html": "score 80"})
	record := ReportRecord{Files: map[string]int64{"ada.html": 8, "ben.html": 8}}
	if !record.hasFile(out, "ada.html") || record.hasFile(out, "ben.html") {
		t.Error("want only Ada's page to be there")
	}
	err := writeIfChanged(out, "ada.html", []byte("score 100"))
	if got, _ := os.ReadFile(filepath.Join(out, "ada.html")); err != nil || string(got) != "score 100" {
		t.Errorf("the page has %q (%v)", got, err)
	}
	if record.hasFile(out, "ada.html") {
		t.Error("a page of another size counts as unchanged")
	}
}

func TestWithoutADigestAnEditIsKnownByTheSize(t *testing.T) {
	for _, test := range []struct {
		name, file string
		sizes      map[string]int64
		want       bool
	}{
		{"another size", folder.CSVFile, map[string]int64{folder.CSVFile: 9}, true},
		{"the same size", folder.CSVFile, map[string]int64{folder.CSVFile: 2}, false},
		{"no record", folder.CSVFile, nil, false},
		{"a folder in its place", folder.CSVFile + "/a", map[string]int64{folder.CSVFile: 9}, false},
		{"no file", "other", map[string]int64{folder.CSVFile: 9}, false},
	} {
		out := folderWith(t, map[string]string{test.file: "id"})
		if got := (ReportRecord{Files: test.sizes}).hasEditedCSV(out); got != test.want {
			t.Errorf("%s: edited: %t", test.name, got)
		}
	}
}

func TestAPlainIDIsTheNameOfItsPage(t *testing.T) {
	for id, want := range map[string]string{"Ada_Ash.09-z": "Ada_Ash.09-z.html", "con": "~63on.html"} {
		if got := pageName(id); got != want {
			t.Errorf("%s: got %s, want %s", id, got, want)
		}
	}
}

func TestATestSuiteHasTheStudentsNameAndID(t *testing.T) {
	for want, a := range map[string]assessment.Assessment{
		"Ada (5)": {ID: "5", Name: "Ada"}, "5": {ID: "5"}, "Ada": {Name: "Ada"},
	} {
		var text strings.Builder
		err := WriteJUnit(&text, func(yield func(assessment.Assessment, error) bool) { yield(a, nil) })
		if err != nil || !strings.Contains(text.String(), `<testsuite name="`+want+`"`) {
			t.Errorf("got %s (%v); want the name %s", &text, err, want)
		}
	}
}
