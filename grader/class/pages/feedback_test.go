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
	"isrgrade/grader/result"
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
		if _, err := WriteFeedback(Input{Out: out, Run: run}, Moodle, func(string) bool { return true }); err != nil {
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

func TestOnlyAFlagThatRevealsNoMoreInputReachesTheArchive(t *testing.T) {
	const full, actual, hint, none = result.ShowFull, result.ShowActual, result.ShowHint, result.ShowNone
	for _, row := range []struct {
		name                   string
		key, class, only, want result.Show
	}{
		{"no flag", hint, hint, "", hint},
		{"--show full", hint, full, "", hint},
		{"--show actual", none, actual, "", none},
		{"--only with --show full", hint, hint, full, hint},
		{"--only with --show full, after --show none", hint, none, full, none},
		{"the key show: full", full, full, "", full},
		{"--show actual, stricter than the key", full, actual, "", actual},
		{"--only with --show none", hint, hint, none, none},
		{"--only with --show hint, which lasts", none, none, hint, hint},
	} {
		t.Run(row.name, func(t *testing.T) {
			run := manifest.Manifest{Show: row.class, LastingShow: row.key}
			if row.only != "" {
				run.PageShow = map[string]result.Show{"ben": row.only}
			}
			if got, _ := feedbackShow(run, "ben"); got != row.want {
				t.Errorf("got %s, want %s", got, row.want)
			}
		})
	}
}
