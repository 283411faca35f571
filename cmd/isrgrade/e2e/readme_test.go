package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
)

// In the documents, a "```console" block shows an isrgrade command and its exact output, or one part of it between lines of "...".
func TestIntegrationDocumentsShowWhatTheCommandPrints(t *testing.T) {
	tier.Integration(t)
	needDocumentedSandbox(t)
	pages, err := filepath.Glob(filepath.Join(root, "docs", "*", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range append(pages, filepath.Join(root, "README.md")) {
		if slices.Contains(workedGuides, filepath.Base(path)) {
			continue // its commands depend on each other, so it has a test of its own
		}
		t.Run(filepath.Base(path), func(t *testing.T) {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			fresh := withCurrentOutput(t, string(text))
			if *update {
				if err := os.WriteFile(path, []byte(fresh), 0o644); err != nil {
					t.Fatal(err)
				}
			} else if fresh != string(text) {
				t.Errorf("%s does not show what the command prints; run this test with -update and read the diff", path)
			}
		})
	}
}

// CI runs what `make` does in the README; this test runs the other commands.
func TestIntegrationEveryCommandOfTheReadmeWorks(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needTools(t, "leader.py")
	text, err := os.ReadFile(filepath.Join(root, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	right, _, _ := examplePrograms(t)
	ada := &exampleStudent{id: 101, firstName: "Ada", program: right}
	course := &exampleCourse{students: []*exampleStudent{ada, {id: 102, firstName: "Ben"}}, format: canvasDownloads}
	course.format.header = strings.Replace(course.format.header, "100.00", "20.00", 1)
	dir, ran := t.TempDir(), 0
	site, users := startExampleMoodle(t, right, right)
	onMoodle := guideReader{dir: t.TempDir(), moodle: site} // That route is another assignment's.
	for line := range commandsOf(string(text)) {
		if strings.Contains(line, "--moodle") || strings.Contains(line, "batch -o") ||
			strings.Contains(line, "grades send") {
			onMoodle.shell(t, strings.Replace(line, "grades send", "grades send --yes", 1))
			continue
		}
		if strings.Contains(line, "--roster") || strings.Contains(line, "grades verify") {
			course.exchangeFiles(t, dir, line)
		}
		runCommand(t, dir, line)
		if strings.HasPrefix(line, "isrgrade ") {
			ran++
		}
	}
	if ran == 0 {
		t.Error("the README shows no isrgrade command")
	}
	course.wantGrades(t, map[string]string{"Ada": "20.00", "Ben": ""})
	wantGradebook(t, site, users, "20", "20", "")
}

func TestCIRunsTheMakeCommandsOfTheReadme(t *testing.T) {
	scripts := textOf(t, root, ".ci/run") + textOf(t, root, ".ci/install-check")
	shown := regexp.MustCompile(`(?m)^ *make ([a-z-]+)`).FindAllStringSubmatch(textOf(t, root, "README.md"), -1)
	if len(shown) == 0 {
		t.Fatal("the README shows no make command")
	}
	for _, match := range shown {
		if !regexp.MustCompile(`(?m)^[^#\n]*\bmake ` + match[1] + `( |$)`).MatchString(scripts) {
			t.Errorf("the README shows `make %s`, which CI does not run", match[1])
		}
	}
}

const (
	blockStart = "```console\n$ isrgrade "
	blockEnd   = "```\n"
)

// withCurrentOutput returns the document with each command's output regenerated.
func withCurrentOutput(t *testing.T, text string) string {
	t.Helper()
	parts := strings.Split(text, blockStart)
	for i, part := range parts[1:] {
		line, rest, _ := strings.Cut(part, "\n")
		shown, behind, found := strings.Cut(rest, blockEnd)
		if !found {
			t.Fatalf("the block of isrgrade %s has no end", line)
		}
		printed := callWithSearch(t, strings.Fields(line)...).out
		if excerpt := strings.ReplaceAll(shown, "...\n", ""); excerpt != shown && strings.Contains(printed, excerpt) {
			continue
		}
		parts[i+1] = line + "\n" + printed + blockEnd + behind
	}
	return strings.Join(parts, blockStart)
}
