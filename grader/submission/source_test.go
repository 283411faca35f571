package submission

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner"
)

func TestAFileWithoutCodeIsCalledEmpty(t *testing.T) {
	for text, want := range map[string]string{
		"":                          "the file is empty",
		" \n\t\r\n":                 "the file is empty",
		"# my leader\n\n  # later ": "the file is empty but for comments",
		"// my leader\nmain()\n":    "",
	} {
		if got := sourceOf(filepath.Join(writeTempFile(t, "leader", text), "leader")).emptyFileHint(); got != want {
			t.Errorf("emptyFileHint for %q = %q, want %q", text, got, want)
		}
	}
	if got := sourceOf(t.TempDir()).emptyFileHint(); got != "" {
		t.Errorf("emptyFileHint for a folder = %q, want none", got)
	}
}

// The usual hint about a program that prints nothing would only distract.
func TestEmptyFileGetsNoOtherHint(t *testing.T) {
	silent := func(runner.Spec, []byte) (runner.Outcome, error) { return runner.Outcome{Ending: runner.Exited}, nil }
	for text, empty := range map[string]bool{"#!/bin/sh\n# my leader\n": true, "#!/bin/sh\nread line\n": false} {
		g, _ := newGrader(t)
		result, err := g.Grade(t.Context(), []runner.Runner{&fakeRunner{run: silent}}, fileSubmission(t, "leader.sh", text), "ada", nil)
		if err != nil {
			t.Fatal(err)
		}
		silence := strings.Contains(strings.Join(result.Hints.Strings(), "\n"), "prints nothing")
		hinted := slices.Equal(result.Hints.Strings(), []string{"the file is empty but for comments"})
		if hinted != empty || silence == empty {
			t.Errorf("%q has the hints %q", text, result.Hints.Strings())
		}
	}
}
