package isr_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The test reads the sources, because some texts are formats that only a wrong program brings out. It leaves out
// isr.go, whose titles of stages are part of the digest of the cases.
func TestTextsUseTheTermsOfTheHandout(t *testing.T) {
	banned := regexp.MustCompile(`(?i)\b(clock|credit|readmi|admit|return|eligible|caught-up time)`)
	const rules = "../../reference/isr/"
	for _, pattern := range []string{
		"judge.go", "rules.go", rules + "*.go", rules + "mistakes/*.go", rules + "internal/edits/*.go",
	} {
		paths, _ := filepath.Glob(pattern)
		if len(paths) == 0 {
			t.Errorf("no file matches %s", pattern)
		}
		for _, path := range paths {
			if strings.HasSuffix(path, "_test.go") {
				continue
			}
			for _, text := range sentencesIn(t, path) {
				if word := banned.FindString(strings.ReplaceAll(text, "break or return", "")); word != "" { // that is the keyword
					t.Errorf("%s: %q in %s; the handout says lastCaughtUpTime and rejoin", path, word, text)
				}
			}
		}
	}
}

// sentencesIn returns the string literals of a Go file that have a space, which no id has.
func sentencesIn(t *testing.T, path string) (texts []string) {
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	for node := range ast.Preorder(file) {
		if literal, ok := node.(*ast.BasicLit); ok && literal.Kind == token.STRING && strings.Contains(literal.Value, " ") {
			texts = append(texts, literal.Value)
		}
	}
	return texts
}
