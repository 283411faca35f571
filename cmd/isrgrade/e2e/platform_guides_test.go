package e2e

import (
	"os/exec"
	"regexp"
	"testing"

	"isrgrade/internal/testing/fakemoodle"
	"isrgrade/internal/testing/tier"
)

// Each guide is followed from the top, in a folder with the files that its reader would have.
func TestIntegrationEveryCommandOfTheOtherGuidesWorks(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	page := runCommand(t, root, "cat docs/instructors/cases.md")
	trace := regexp.MustCompile("```text\n([^`]*)").FindStringSubmatch(page)[1]
	reply := regexp.MustCompile("ends with `([^`]*)").FindStringSubmatch(page)[1]
	for _, guide := range []struct {
		page    string
		inputs  map[string]string // files in the folder
		outputs map[string]string // files that must exist afterwards, and text that each must contain
	}{
		{"student.md", nil, map[string]string{"leader.py": "APPEND"}},
		{"cases.md", map[string]string{"my.trace": trace, "grading.yaml": "suites: {extra: extra}\n"},
			map[string]string{"my.trace": reply, "pairs/index.md": "watermark/my",
				"extra/random/seed-7-20.trace": "STATUS"}},
		{"traces.md", nil, map[string]string{"my-pairs/index.md": "seed-7-01", "new-pairs/1.in": "STATUS"}},
		{"course.md", nil, map[string]string{"tests/99-isrgrade/1.out": "writable=", "more-tests/1.in": "STATUS"}},
		{"formats.md", map[string]string{"leader.py": "print(1)\n"},
			map[string]string{"results.xml": "<testsuites", "result.json": "isrgrade/1"}},
	} {
		t.Run(guide.page, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			for name, text := range guide.inputs {
				writeFile(t, dir, name, text)
			}
			followGuide(t, dir, guide.page)
			wantFileTexts(t, dir, guide.outputs)
		})
	}
}

func TestIntegrationDocumentsShowATermOnMoodle(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	right, wrongRule, _ := examplePrograms(t)
	ada := &exampleStudent{id: 501, firstName: "Ada", program: right, submittedTime: "9:00 AM"}
	ben := &exampleStudent{id: 502, firstName: "Ben", program: wrongRule, submittedTime: "11:00 AM", lateBy: "1 hour"}
	cy := &exampleStudent{id: 503, firstName: "Cy"}
	course := &exampleCourse{students: []*exampleStudent{ada, ben, cy}, format: moodleDownloads}
	site, users := startExampleMoodle(t, right, wrongRule)
	reader := guideReader{dir: t.TempDir(), moodle: site}
	reader.atHeading = map[string]func(){
		"Grade again": func() {
			site.TypeGrade(users[0], "19")
			reader.nextVerifyFails = true
			site.HandIn(users[1], fakemoodle.Work{Files: fakemoodle.Files{"leader.c": right}})
		},
		"Without the web service": func() {
			wantGradebook(t, site, users, "19", "18", "0")
			if reader.commands > 12 {
				t.Errorf("the term on the web service takes %d commands, want at most 12", reader.commands)
			}
			reader = guideReader{dir: t.TempDir(), course: course, atHeading: reader.atHeading}
		},
		"Grade again with files": func() {
			ada.grade = "95.00"
			ben.program, ben.submittedTime, ben.lateBy = right, "11:37 PM", "13 hours 37 mins"
		},
	}

	reader.follow(t, "moodle.md")

	course.wantGrades(t, map[string]string{"Ada": "95.00", "Ben": "90.00", "Cy": "0.00"})
	if reader.commands > 14 {
		t.Errorf("the term takes %d commands, want at most 14", reader.commands)
	}
}

func TestIntegrationDocumentsShowATermOnCanvas(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	right, _, _ := examplePrograms(t)
	ada := &exampleStudent{id: 101, firstName: "Ada", program: right}
	ben := &exampleStudent{id: 102, firstName: "Ben", program: right, lateBy: "1 hour"}
	cy := &exampleStudent{id: 103, firstName: "Cy"}
	course := &exampleCourse{students: []*exampleStudent{ada, ben, cy}, format: canvasDownloads, latePenalty: 10}
	reader := guideReader{dir: t.TempDir(), course: course, nextVerifyFails: true, atHeading: map[string]func(){
		"Grade again": func() { cy.program = right },
	}}

	reader.follow(t, "canvas.md")

	course.wantGrades(t, map[string]string{"Ada": "100.00", "Ben": "90.00", "Cy": "100.00"})
	wantFileTexts(t, reader.dir, map[string]string{"graded/students/101.html": "Example, Ada"})
}

func TestIntegrationDocumentsShowATermOnGradescope(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needAutograder(t)
	_, wrongRule, _ := examplePrograms(t)
	reader := guideReader{dir: t.TempDir()}
	writeFile(t, reader.dir, "ben.c", wrongRule)

	reader.follow(t, "gradescope.md")

	wantFileTexts(t, reader.dir, map[string]string{"grading.yaml": "vary: true", "autograder.zip": "run_autograder"})
}

// Ada's program is right at the deadline, and a later commit breaks it. Ben's is right only after the deadline.
const makeRepositories = `set -e
	commit() {
		cp $2 $1/leader.c
		git -C $1 add -A
		export GIT_AUTHOR_DATE=$3T12:00:00Z GIT_COMMITTER_DATE=$3T12:00:00Z
		git -C $1 -c user.name=T -c user.email=t@example.invalid commit -qm work
	}
	git init -q template
	for name in leader-ada-example leader-ben-example; do
		git init -q $name
		echo $PWD/$name >>repositories.txt
	done
	commit leader-ada-example right.c 2027-02-28
	commit leader-ada-example wrong.c 2027-03-02
	commit leader-ben-example wrong.c 2027-02-28
	commit leader-ben-example right.c 2027-03-02`

func TestIntegrationDocumentsShowATermOnGitHub(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needAutograder(t)
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("no git")
	}
	dir := t.TempDir()
	right, wrongRule, _ := examplePrograms(t)
	writeFile(t, dir, "right.c", right)
	writeFile(t, dir, "wrong.c", wrongRule)
	writeFile(t, dir, "leader.c", right) // for code scanning
	writeFile(t, dir, "roster.csv",
		"github_username,id,name\nada-example,ada,Ada Example\nben-example,ben,Ben Example\n")
	runCommand(t, dir, makeRepositories)
	students := []*exampleStudent{{id: 101, firstName: "Ada"}, {id: 102, firstName: "Ben"}}
	course := &exampleCourse{students: students, format: canvasDownloads}
	reader := guideReader{dir: dir, course: course}

	reader.follow(t, "github.md")

	course.wantGrades(t, map[string]string{"Ada": "100.00", "Ben": "100.00"})
	wantFileTexts(t, dir, map[string]string{
		"graded/students/ada-example.html":        runCommand(t, dir, "git -C leader-ada-example rev-parse HEAD~")[:7],
		"template/.github/workflows/isrgrade.yml": "--format github",
		"isrgrade.sarif":                          "2.1.0",
	})
}
