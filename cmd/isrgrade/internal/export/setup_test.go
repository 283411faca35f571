package export

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/runner/toolchain/versions"
)

// A handout offers the languages of the starters, and no others.
func TestSetupInstallsEveryLanguageThatStudentsAreOffered(t *testing.T) {
	script, err := templates.ReadFile("templates/gradescope/setup.sh")
	if err != nil {
		t.Fatal(err)
	}
	installed := strings.Fields(string(regexp.MustCompile(`languages=\((.*)\)`).FindSubmatch(script)[1]))
	names := map[string]string{
		"python": "Python", "javascript": "Node.js", "c": "GCC", "c++": "GCC",
		"rust": "Rust", "java": "Java", "go": "Go",
	}
	for _, language := range starter.Languages() {
		if !slices.Contains(installed, names[language]) {
			t.Errorf("setup.sh does not install %s", language)
		}
	}
	for _, name := range installed {
		if versions.Listed(name).Version == "" {
			t.Errorf("setup.sh installs %s, which has no listed version", name)
		}
	}
}
