package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/docs"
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
	page := runCommand(t, root, "cat docs/instructors/cases.md")
	trace := regexp.MustCompile("```text\n([^`]*)").FindStringSubmatch(page)[1]
	reply := regexp.MustCompile("ends with `([^`]*)").FindStringSubmatch(page)[1]
	for _, guide := range []struct {
		page    string
		uploads []string          // paths in submissions.zip
		inputs  map[string]string // files beside it
		outputs map[string]string // files that must exist afterwards, and text that each must contain
	}{
		{"canvas.md", []string{"lovelaceada_123_4567_leader.c"},
			map[string]string{"grades.csv": "Student,ID,SIS Login ID,Replication (123)\n    Points Possible,,,100.00\n\"Lovelace, Ada\",123,ada,\n",
				"new-export.csv": "Student,ID,SIS Login ID,Replication (123)\n    Points Possible,,,100.00\n\"Lovelace, Ada\",123,ada,100.00\n"},
			map[string]string{
				"grades-changes.csv": "\"Lovelace, Ada\",123,ada,100\n", "graded/students/123.html": "Lovelace, Ada",
			}},
		{"gradescope.md", nil, nil, map[string]string{"grading.yaml": "vary: true", "autograder.zip": "run_autograder"}},
		{"student.md", nil, nil, map[string]string{"leader.py": "APPEND"}},
		{"cases.md", nil, map[string]string{"my.trace": trace, "grading.yaml": "suites: {extra: extra}\n"},
			map[string]string{"my.trace": reply, "pairs/index.md": "watermark/my", "my-traces/seed-7-01.trace": "STATUS"}},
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

// Ada's program is right at the deadline, and a later commit breaks it. Alan has one commit.
const makeRepositories = `commit() {
		git -C $1 add -A
		GIT_COMMITTER_DATE=$2T12:00:00Z git -C $1 -c user.name=T -c user.email=t@example.invalid commit -qm work
	}
	for name in leader-octo1 leader-octo2; do
		git init -q $name && cp right.c $name/leader.c && commit $name 2027-02-28 && echo $PWD/$name >>repositories.txt
	done
	echo broken >leader-octo1/leader.c && commit leader-octo1 2027-03-02`

func TestIntegrationTheGitHubGuideLeadsFromRepositoriesToVerifiedGrades(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("no git")
	}
	guide, err := docs.Handout("github")
	if err != nil {
		t.Fatal(err)
	}
	const sheet = "Student,ID,SIS Login ID,Replication (123)\n    Points Possible,,,100.00\n" +
		"\"Lovelace, Ada\",1,ada,%[1]s\n\"Turing, Alan\",2,alan,%[1]s\n"
	dir := t.TempDir()
	writeFile(t, dir, "roster.csv", regexp.MustCompile("github_username,[^`]*").FindString(string(guide)))
	writeFile(t, dir, "grades.csv", fmt.Sprintf(sheet, ""))
	writeFile(t, dir, "new-export.csv", fmt.Sprintf(sheet, "100.00"))
	writeFile(t, dir, "leader.py", "print(1)\n")
	writeFile(t, dir, "right.c", runCommand(t, root, "cat submissions/isr/accepted/leader.c"))
	runCommand(t, dir, makeRepositories)

	followGuide(t, dir, "github.md")

	for name, want := range map[string]string{
		"grades-changes.csv":                      fmt.Sprintf(sheet, "100"),
		"graded/students/octo1.html":              runCommand(t, dir, "git -C leader-octo1 rev-parse HEAD~")[:7],
		"template/.github/workflows/isrgrade.yml": "--format github",
		"isrgrade.sarif":                          "2.1.0",
	} {
		if text, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s is %.200q (%v); want %q in it", name, text, err, want)
		}
	}
}
