package docs_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var testName = regexp.MustCompile(`\bTest[A-Z][A-Za-z0-9]*\b`)

// allTestNames returns the names of all test functions in the repository.
func allTestNames(t *testing.T) []string {
	t.Helper()
	declared := regexp.MustCompile(`(?m)^func (Test[A-Za-z0-9]+)\(t \*testing\.T\)`)
	var names []string
	err := filepath.WalkDir("..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") {
			return err
		}
		text, err := os.ReadFile(path)
		for _, found := range declared.FindAllSubmatch(text, -1) {
			names = append(names, string(found[1]))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func TestDocumentedTestsExist(t *testing.T) {
	known := allTestNames(t)
	for _, document := range documents(t) {
		for _, name := range testName.FindAllString(read(t, document), -1) {
			if !slices.Contains(known, name) && name != "TestSampled" { // the prefix of a tier
				t.Errorf("%s names %s, which does not exist", document, name)
			}
		}
	}
}

// Each row of the table of promises ends with the tests that show it.
func TestEveryPromiseOfTheSecurityHandbookNamesItsTests(t *testing.T) {
	_, section, found := strings.Cut(read(t, "../runner/README.md"), "| what is promised | test |\n|---|---|\n")
	table, _, _ := strings.Cut(section, "\n\n")
	if !found || table == "" {
		t.Fatal("runner/README.md has no table of promises")
	}
	for row := range strings.Lines(table) {
		cells := strings.Split(row, "|")
		if len(cells) != 4 || len(testName.FindAllString(cells[2], -1)) == 0 {
			t.Errorf("a promise without a test: %s", row)
		}
	}
}
