package pages

import (
	"archive/zip"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/grader/class/folder"
	"isrgrade/grader/class/manifest"
	"isrgrade/grader/class/students"
)

func TestTheFeedbackArchiveAlwaysHasTheCurrentPage(t *testing.T) {
	out := t.TempDir()
	run := manifest.Manifest{Submissions: []students.Student{{ID: "5", Program: "Ann Ash_5_assignsubmission_file"}}}
	if err := folder.Folder(out).MakePageFolder(); err != nil {
		t.Fatal(err)
	}
	page := filepath.Join(out, folder.PageFolder, pageNames(run.Submissions)["5"])
	for _, text := range []string{"score 80", "score 80", "score 90", "score 9"} {
		if err := os.WriteFile(page, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := WriteFeedback(out, Moodle, run, func(string) bool { return true }); err != nil {
			t.Fatal(err)
		}
		zipped, err := zip.OpenReader(filepath.Join(out, folder.FeedbackFile))
		if err != nil {
			t.Fatal(err)
		}
		got, err := fs.ReadFile(zipped, "participant_5_assignsubmission_file_feedback.html")
		zipped.Close()
		if string(got) != text {
			t.Errorf("the archive has %q (%v); want %q", got, err, text)
		}
	}
}
