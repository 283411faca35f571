package class

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/collect"
)

func makeFiles(t *testing.T, folder string, files []string) {
	t.Helper()
	for _, name := range files {
		makeFile(t, filepath.Join(folder, name), "x")
	}
}

func makeFile(t *testing.T, path, text string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644)); err != nil {
		t.Fatal(err)
	}
}

func describeEntries(submissions []collect.Submission) []string {
	var lines []string
	for _, submission := range submissions {
		var files []string
		for _, file := range submission.Files {
			files = append(files, file.As)
		}
		lines = append(lines, submission.ID+"|"+submission.Name+"|"+strings.Join(files, ","))
	}
	return lines
}

func TestIsrgradesOwnFilesAreNotSubmissions(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	makeFiles(t, folder, []string{"alice.py", "roster.csv", "graded/results.csv"})
	except := []string{filepath.Join(folder, "roster.csv"), filepath.Join(folder, "graded"), ""}
	found, err := collect.Find(folder, except)
	if err != nil {
		t.Fatal(err)
	}
	if got := describeEntries(found.Submissions); !slices.Equal(got, []string{"alice||alice.py"}) {
		t.Errorf("found %q; want alice alone", got)
	}
}

func TestAPackedDownloadIsReadAndRemoved(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "submissions.zip")
	makeFile(t, file, string(zipOf(t, packed{name: "week/ada.py"}, packed{name: "week/alan/leader.c"})))
	found, remove, err := collect.FindInArchive(file)
	if got := describeEntries(found.Submissions); err != nil ||
		!slices.Equal(got, []string{"ada||ada.py", "alan||alan"}) {
		t.Fatalf("found %q (%v); want ada and alan", got, err)
	}
	remove()
	if _, err := os.Stat(found.Submissions[0].Files[0].Path); err == nil {
		t.Error("the unpacked class is left behind")
	}
}

const gradescopeYAML = `submission_11:
  :submitters:
  - :name: Ada Lovelace
    :sid: '0042'
    :email: ada@example.org
  :created_at: 2026-01-02 03:04:05 Z
  :score: 0.0
submission_12:
  :submitters:
  - :name: Alan Turing
    :sid: '7'
  - :name: Grace Hopper
    :sid: '8'
`
