package main

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
)

// trackKeywords matches the names of all commands and header lines of all tracks.
func trackKeywords() *regexp.Regexp {
	var words []string
	for _, track := range tracks.All() {
		for _, verb := range track.Grammar.Verbs {
			words = append(words, verb.Name)
		}
		for _, line := range track.Grammar.Header {
			words = append(words, line.Name)
		}
	}
	slices.Sort(words)
	return regexp.MustCompile(`\b(` + strings.Join(slices.Compact(words), "|") + `)\b`)
}

// mayContainKeywords reports whether a folder belongs to one track, or holds no shared code.
func mayContainKeywords(name string) bool {
	parent, base := path.Split(name)
	switch parent {
	case "reference/":
		return true
	case "cmd/isrgrade/internal/":
		return base == "starter" || base == "handout" // they adapt the starters and the handout of isr to a dialect
	case "cases/":
		return !slices.Contains([]string{"gen", "play", "tracks", "tracktest"}, base)
	default:
		return slices.Contains([]string{".git", ".ci", "out", "docs", "submissions", "testdata", "starters", "export", "faults", "mutants", "limits"}, base)
	}
}

// Shared code that knew the commands of one track would have to change for every new track.
func TestSharedPackagesContainNoKeywordOfATrack(t *testing.T) {
	words := trackKeywords()
	root := os.DirFS("../..")
	read := 0
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			if mayContainKeywords(name) {
				return fs.SkipDir
			}
			return nil
		}
		code := slices.Contains([]string{".go", ".html", ".css", ".js"}, path.Ext(name))
		if !code || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		text, err := fs.ReadFile(root, name)
		read++
		for number, line := range strings.Split(string(text), "\n") {
			if found := words.FindString(line); found != "" {
				t.Errorf("%s:%d: %s is a keyword of a track: %s", name, number+1, found, strings.TrimSpace(line))
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if read < 150 {
		t.Errorf("only %d files were read", read)
	}
}
