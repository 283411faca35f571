package docs_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	testCommand  = regexp.MustCompile(`go test \./(\S+) -run ([A-Za-z]+)`)
	testFunction = regexp.MustCompile(`(?m)^func (Test\w+)\(`)
)

// `go test` of a package without such a test still prints "ok".
func TestDocumentedTestCommandsMatchATest(t *testing.T) {
	found := 0
	for _, document := range documents(t) {
		for _, command := range testCommand.FindAllStringSubmatch(read(t, document), -1) {
			found++
			if !hasTest(t, filepath.Join("..", command[1]), command[2]) {
				t.Errorf("%s shows %q, which runs no test", document, command[0])
			}
		}
	}
	if found == 0 {
		t.Error("no document shows such a command; is the pattern right?")
	}
}

// hasTest reports whether the package in folder has a test whose name contains word.
func hasTest(t *testing.T, folder, word string) bool {
	t.Helper()
	sources, err := filepath.Glob(filepath.Join(folder, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, source := range sources {
		text, err := os.ReadFile(source)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range testFunction.FindAllStringSubmatch(string(text), -1) {
			if strings.Contains(name[1], word) {
				return true
			}
		}
	}
	return false
}
