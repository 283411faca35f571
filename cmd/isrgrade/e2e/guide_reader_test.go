package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"isrgrade/internal/testing/fakemoodle"
	"isrgrade/runner"
)

// workedGuides are the pages in docs/instructors that a [guideReader] follows.
var workedGuides = []string{"instructor.md", "canvas.md", "moodle.md", "gradescope.md", "github.md"}

// A guideReader follows a page from the top, in one folder. It treats each block by its language:
//
//   - console: each line after "$ " is run, and must print the lines below it; "..." stands for omitted lines
//   - sh: the block is run as a script
//   - yaml: the block is added to grading.yaml
type guideReader struct {
	dir             string
	course          *exampleCourse    // nil if the page uses no platform
	moodle          *fakemoodle.Site  // stands for documentedMoodle; nil if the page uses no web service
	atHeading       map[string]func() // what happens in the class before a section
	nextVerifyFails bool              // the page shows a difference, so verify or send must exit with 1
	commands        int               // how many commands of console blocks were run
}

var (
	headingOrBlock = regexp.MustCompile("(?ms)^## ([^\n]+)$|^```(\\w+)\n(.*?)^```$")
	shownCommand   = regexp.MustCompile(`(?m)^\$ (.*)\n((?:[^$\n].*\n|\n)*)`)
	// progressLine depends on timing. A terminal shows a bar in its place.
	progressLine = regexp.MustCompile(`(?m)^(graded \d+ of \d+|still grading .*)\n`)
	seedOfInit   = regexp.MustCompile(`seed: \d+`)
)

// follow runs a page of docs/instructors, and compares its output. With -update, it rewrites outdated output.
func (r *guideReader) follow(t *testing.T, page string) {
	path := "docs/instructors/" + page
	fresh := headingOrBlock.ReplaceAllStringFunc(textOf(t, root, path), func(part string) string {
		match := headingOrBlock.FindStringSubmatch(part)
		heading, language, body := match[1], match[2], match[3]
		if event, ok := r.atHeading[heading]; ok {
			event()
			delete(r.atHeading, heading)
		}
		switch language {
		case "sh":
			r.shell(t, "set -e\n"+body)
		case "yaml":
			writeFile(t, r.dir, "grading.yaml", textOf(t, r.dir, "grading.yaml")+body)
		case "console":
			return "```console\n" + r.runBlock(t, body) + "```"
		}
		return part
	})
	for heading := range r.atHeading {
		t.Errorf("%s has no section %q", page, heading)
	}
	t.Run("output", func(t *testing.T) {
		needDocumentedSandbox(t)
		checkGenerated(t, path, fresh)
	})
}

// runBlock returns the body of a console block, with each outdated output replaced by the whole present one.
func (r *guideReader) runBlock(t *testing.T, body string) (fresh string) {
	for _, match := range shownCommand.FindAllStringSubmatch(body, -1) {
		command, shown := match[1], match[2]
		if printed := r.run(t, command); !showsOutput(shown, printed) {
			t.Logf("$ %s\nthe guide shows:\n%s\nthe command prints:\n%s", command, shown, printed)
			shown = printed
		}
		fresh += fmt.Sprintf("$ %s\n%s", command, shown)
	}
	return fresh
}

func (r *guideReader) run(t *testing.T, command string) string {
	r.commands++
	if r.course != nil {
		r.course.exchangeFiles(t, r.dir, command)
	}
	verifies := strings.Contains(command, " verify ")
	if (verifies || strings.Contains(command, " send ")) && r.nextVerifyFails {
		r.nextVerifyFails = false
		return r.shell(t, command+"; test $? = 1")
	}
	printed := r.shell(t, command)
	if verifies && (!strings.Contains(printed, "The sheet agrees") || strings.Contains(printed, "attention")) {
		t.Errorf("the round leaves something open:\n%s", printed)
	}
	// A fixed seed gives the same hidden cases in every run.
	if command == "isrgrade init" || strings.HasPrefix(command, "isrgrade init --moodle") {
		settings := textOf(t, r.dir, "grading.yaml")
		writeFile(t, r.dir, "grading.yaml", seedOfInit.ReplaceAllString(settings, "seed: 4509357976415500596"))
	}
	return progressLine.ReplaceAllString(printed, "")
}

// documentedMoodle is the site that the documents name.
const documentedMoodle = "https://moodle.example.edu"

// shell runs commands in the reader's folder. They reach the reader's Moodle, with its token, under the name of
// documentedMoodle.
func (r *guideReader) shell(t *testing.T, commands string) string {
	if r.moodle == nil {
		return runCommand(t, r.dir, commands)
	}
	t.Helper()
	commands = strings.ReplaceAll(commands, documentedMoodle, r.moodle.URL)
	printed := runCommand(t, r.dir, commands, "MOODLE_TOKEN="+r.moodle.Token(), "XDG_CONFIG_HOME="+r.dir+".config")
	return strings.ReplaceAll(printed, r.moodle.URL, documentedMoodle)
}

// showsOutput reports whether shown equals printed, where a line of "..." stands for one or more lines.
func showsOutput(shown, printed string) bool {
	pattern := ""
	for line := range strings.Lines(shown) {
		if line == "...\n" {
			pattern += `(?:.*\n)+`
		} else {
			pattern += regexp.QuoteMeta(line)
		}
	}
	return regexp.MustCompile("^" + pattern + "$").MatchString(printed)
}

func TestAGuideMayOmitLinesButNotChangeThem(t *testing.T) {
	const printed = "Ada 100\nBen 79.09\nCy 0\n"
	for _, test := range []struct {
		name, shown string
		want        bool
	}{
		{"the whole output", printed, true},
		{"omitted lines at both ends", "...\nBen 79.09\n...\n", true},
		{"an omitted line in the middle", "Ada 100\n...\nCy 0\n", true},
		{"a wrong score", "...\nBen 79.10\n...\n", false},
		{"a part of a line", "...\n79.09\n...\n", false},
		{"lines in another order", "...\nCy 0\n...\nBen 79.09\n", false},
		{"an omission without dots", "Ada 100\nBen 79.09\n", false},
		{"no output", "", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := showsOutput(test.shown, printed); got != test.want {
				t.Errorf("showsOutput(%q, %q) = %t, want %t", test.shown, printed, got, test.want)
			}
		})
	}
}

// needDocumentedSandbox skips the test on a machine whose reports name a weaker sandbox than the documents do.
func needDocumentedSandbox(t *testing.T) {
	on, err := runner.Open(t.Context(), runner.Options{Level: runner.LevelAuto})
	if err != nil {
		t.Fatal(err)
	}
	defer on.Close()
	if level := on.Confinement().Level; level != runner.LevelFull {
		t.Skipf("the documents show a machine that allows full; this one allows %v", level)
	}
}
