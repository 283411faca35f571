package class

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"isrgrade/grader/result"
)

func writeFile(t testing.TB, path, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestABadSubmissionFailsAloneAndIsNotAJudgeError(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{
		"right.sh": scriptWith(), "bomb.zip": string(zipOf(t, packed{name: "../evil", mode: 0o644, text: "x"})),
		"text.txt": "hello", "empty.zip": string(zipOf(t)), "mistaken.sh": scriptWith("hw-decreases"),
	})
	if err := os.Symlink("/etc/passwd", filepath.Join(s.dir, "link.py")); err != nil {
		t.Fatal(err)
	}
	if err := exec.Command("mkfifo", filepath.Join(s.dir, "pipe.py")).Run(); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(s.dir, "nothing"), 0o755); err != nil {
		t.Fatal(err)
	}
	report := s.run()
	results := s.results()
	for id, want := range map[string]result.Verdict{
		"right": result.Accepted, "mistaken": result.WrongAnswer,
		"bomb": result.CompileFailed, "text": result.CompileFailed, "empty": result.CompileFailed, "link": result.CompileFailed,
		"pipe": result.CompileFailed, "nothing": result.CompileFailed,
	} {
		r, found := results[id]
		if !found || r.Verdict != want {
			t.Errorf("%s has the verdict %q; want %q", id, r.Verdict, want)
		}
		if want == result.CompileFailed && (r.Build == nil || r.Build.Reason == "" || r.Build.Note == "") {
			t.Errorf("%s: the build lacks a reason or a note: %+v", id, r.Build)
		}
	}
	if report.Summary.Count != len(results) || len(results) != 8 {
		t.Errorf("the summary counts %d submissions, and %d have a result; want 8", report.Summary.Count, len(results))
	}
}
