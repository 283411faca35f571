package e2e

import (
	"fmt"
	"os"
	"os/exec"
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

func needsReleaseTools(t *testing.T) {
	t.Helper()
	for _, tool := range []string{"cc", "make", "python3", "git", "tar"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("the comparison needs %s: %v", tool, err)
		}
	}
}

func buildRelease(t *testing.T, commit string) string {
	t.Helper()
	dir := t.TempDir()
	mustRunIn(t, root, "git", "archive", "-o", filepath.Join(dir, "release.tar"), commit)
	mustRunIn(t, dir, "tar", "-xf", "release.tar")
	mustRunIn(t, dir, "go", "build", "-trimpath", "-buildvcs=false", "-o", "isrgrade", "./cmd/isrgrade")
	return filepath.Join(dir, "isrgrade")
}

func mustRunIn(t *testing.T, dir string, words ...string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), words[0], words[1:]...)
	command.Dir, command.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", strings.Join(words, " "), err, out)
	}
}
