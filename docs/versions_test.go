package docs_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/versions"
)

// aboutOtherVersions are the pages that name other versions on purpose: those of a measurement,
// and of the course's own grader.
var aboutOtherVersions = []string{"performance.md", "course.md"}

// spellings has patterns for the text before a version, apart from the name in the list.
var spellings = map[string]string{
	"Go":     `|go-version: |golang:|(?m)^go `,
	"Java":   `|JDK |<maven.compiler.release>`,
	"Python": `|python-version: "`,
}

func TestTheRepositoryNamesOnlyTheListedVersions(t *testing.T) {
	var files []string
	for _, pattern := range []string{
		"README.md", "Makefile", "go.mod", "bench/*.mk", "deploy/*", ".ci/run", ".github/workflows/*", "docs/*/*.md",
		"docs/development/library/go.mod", "reference/kafka/oracle/pom.xml",
	} {
		found, _ := filepath.Glob(filepath.Join("..", pattern))
		if len(found) == 0 {
			t.Errorf("no file matches %s", pattern)
		}
		files = append(files, found...)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Contains(aboutOtherVersions, filepath.Base(file)) {
			checkVersions(t, file, string(text))
		}
	}
}

func checkVersions(t *testing.T, file, text string) {
	for _, listed := range versions.All() {
		// The number must have the form of the listed one, which leaves out the editions of Rust.
		number := `\d+` + strings.Repeat(`\.\d+`, strings.Count(listed.Version, "."))
		before := `\b` + regexp.QuoteMeta(listed.Name) + ` ` + spellings[listed.Name]
		mention := regexp.MustCompile(`(?:` + before + `)(` + number + `)`)
		for _, match := range mention.FindAllStringSubmatch(text, -1) {
			if match[1] != listed.Version {
				t.Errorf("%s has %q, but versions.txt has %v", file, match[0], listed)
			}
		}
	}
}

func TestTheManualHasTheWholeList(t *testing.T) {
	text, err := os.ReadFile("reference/submissions.md")
	if err != nil || !strings.Contains(strings.ReplaceAll(string(text), "\n", " "), versions.Text()) {
		t.Errorf("submissions.md lacks %q: %v", versions.Text(), err)
	}
}
