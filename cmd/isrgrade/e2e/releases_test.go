package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// An earlierRelease is a line of .ci/releases.txt.
type earlierRelease struct{ version, commit string }

// earlierReleases returns the releases before this one, oldest first.
func earlierReleases(t *testing.T) []earlierRelease {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, ".ci", "releases.txt"))
	if err != nil {
		t.Fatal(err)
	}
	var releases []earlierRelease
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		fields := strings.Fields(line)
		if len(fields) != 2 {
			t.Fatalf("releases.txt has the line %q, want a version and a commit", line)
		}
		releases = append(releases, earlierRelease{version: fields[0], commit: fields[1]})
	}
	return releases
}

// releaseCondition evaluates a script's conditions, such as [1.8.0] and [before:1.8.0], for releases[tested].
func releaseCondition(releases []earlierRelease, tested int) func(string) (bool, error) {
	return func(condition string) (bool, error) {
		version, before := strings.CutPrefix(condition, "before:")
		named := slices.IndexFunc(releases, func(r earlierRelease) bool { return r.version == version })
		if named < 0 {
			return false, fmt.Errorf("releases.txt has no version %s", version)
		}
		if before {
			return tested < named, nil
		}
		return tested == named, nil
	}
}
