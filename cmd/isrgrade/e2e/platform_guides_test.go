package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/internal/tier"
)

// Each guide is followed from the top, in a folder with the files that its reader would have,
// such as a platform's download.
func TestIntegrationEveryCommandOfTheOtherGuidesWorks(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	right, err := os.ReadFile(filepath.Join(root, "submissions/isr/accepted/leader.c"))
	if err != nil {
		t.Fatal(err)
	}
	for _, guide := range []struct {
		page    string
		uploads []string          // paths in submissions.zip
		inputs  map[string]string // files beside it
		outputs map[string]string // files that must exist afterwards, and text that each must contain
	}{
		{"canvas.md", []string{"lovelaceada_123_4567_leader.c"},
			map[string]string{"grades.csv": "Student,ID,SIS Login ID,Replication (123)\n    Points Possible,,,100.00\n\"Lovelace, Ada\",123,ada,\n",
				"new-export.csv": "Student,ID,SIS Login ID,Replication (123)\n    Points Possible,,,100.00\n\"Lovelace, Ada\",123,ada,100.00\n"},
			map[string]string{"grades-changes.csv": "\"Lovelace, Ada\",123,ada,100\n"}},
		{"gradescope.md", nil, nil, map[string]string{"grading.yaml": "vary: true", "autograder.zip": "run_autograder"}},
		{"github.md", nil, map[string]string{"leader.py": "print(1)\n"},
			map[string]string{"template/.github/workflows/isrgrade.yml": "--format github", "isrgrade.sarif": "2.1.0"}},
		{"student.md", nil, nil, map[string]string{"leader.py": "APPEND"}},
		{"cases.md", nil, nil, map[string]string{"trace.txt": "STATUS", "my-traces/seed-7-01.trace": "STATUS"}},
		{"course.md", nil, nil, map[string]string{"tests/99-isrgrade/1.out": "writable=", "more-tests/1.in": "STATUS"}},
		{"site.md", nil, nil, map[string]string{"public/index.html": "<html"}},
		{"formats.md", nil, map[string]string{"leader.py": "print(1)\n"}, map[string]string{"results.xml": "<testsuites", "result.json": "isrgrade/1"}},
	} {
		t.Run(guide.page, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			for name, text := range guide.inputs {
				writeFile(t, dir, name, text)
			}
			files := []export.File{}
			for _, name := range guide.uploads {
				files = append(files, export.File{Name: name, Data: right, Mode: 0o644})
			}
			if err := export.Write(filepath.Join(dir, "submissions.zip"), files); err != nil {
				t.Fatal(err)
			}
			followGuide(t, dir, guide.page)
			for name, want := range guide.outputs {
				if text, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !strings.Contains(string(text), want) {
					t.Errorf("%s is %.200q (%v); want %q in it", name, text, err, want)
				}
			}
		})
	}
}
