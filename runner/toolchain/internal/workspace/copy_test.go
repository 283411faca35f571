package workspace

import (
	"crypto/sha256"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"

	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

func TestFoldersBeyondTheBoundsAreNotCopied(t *testing.T) {
	source := t.TempDir()
	if err := os.MkdirAll(filepath.Join(source, "a", "b"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"one", "a/two", "a/b/three"} {
		if err := os.WriteFile(filepath.Join(source, name), []byte("12345"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		why    string
		limit  copyLimits
		copied bool
	}{
		{"all within the bounds", copyLimits{entries: 5, bytes: 15, depth: 2}, true},
		{"an entry too many", copyLimits{entries: 4, bytes: 15, depth: 2}, false},
		{"a byte too many", copyLimits{entries: 5, bytes: 14, depth: 2}, false},
		{"a folder too deep", copyLimits{entries: 5, bytes: 15, depth: 1}, false},
	} {
		_, err := c.limit.copyFolder(source, t.TempDir())
		var usage *failure.UsageError
		if c.copied && err != nil || !c.copied && !errors.As(err, &usage) {
			t.Errorf("%s: %v", c.why, err)
		}
	}
}

func TestTheExecutableOfIsrgradeIsInTheDigestButNotInTheCopy(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	executable, err := fileinfo.HeadOf(self)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		why, name string
		content   []byte
		copied    bool
	}{
		{"from export github", "isrgrade", executable, false},
		{"moved into a folder", "tools/isrgrade.exe", executable, false},
		{"the student's executable", "leader", executable, true},
		{"the student's script", "isrgrade", []byte("#!/bin/sh\n"), true},
	} {
		t.Run(c.why, func(t *testing.T) {
			source, target := t.TempDir(), t.TempDir()
			err := os.Mkdir(filepath.Join(source, "tools"), 0o755)
			if err = errors.Join(err, os.WriteFile(filepath.Join(source, c.name), c.content, 0o755)); err != nil {
				t.Fatal(err)
			}
			items, err := CopyFolder(source, target)
			want := []Item{{Kind: fileItem, Path: c.name, Size: int64(len(c.content)), Sum: sha256.Sum256(c.content)}}
			if err != nil || !slices.Equal(items, want) {
				t.Errorf("got %v, %v; want %v", items, err, want)
			}
			if copied := fileinfo.IsFile(filepath.Join(target, c.name)); copied != c.copied {
				t.Errorf("copied: %t, want %t", copied, c.copied)
			}
			alone := t.TempDir()
			if _, err := CopyFile(filepath.Join(source, c.name), alone); err != nil || fileinfo.NamesIn(alone) == nil {
				t.Errorf("as the only file of a submission, it is not copied (%v)", err)
			}
		})
	}
}

func TestWhichFoldersOfASubmissionAreLeftOutOfItsCopy(t *testing.T) {
	source, target := t.TempDir(), t.TempDir()
	temp, err := tempfolder.Make(source, "build")
	if err != nil {
		t.Fatal(err)
	}
	defer temp.Remove()
	err = os.CopyFS(source, fstest.MapFS{"src/a.c": {}, "solutions/a.c": {}, ".git/HEAD": {}})
	if err == nil {
		_, err = CopyFolder(source, target, "solutions")
	}
	if got := fileinfo.NamesIn(target); err != nil || !slices.Equal(got, []string{"src/"}) {
		t.Errorf("got %q (%v), want only src", got, err)
	}
}

func TestTheDigestOfACommandCoversOnlyTheFilesThatItNames(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, isCovered := range map[string]bool{"main.py": true, "-u": false} {
		digests := map[string]bool{}
		for _, text := range []string{"before", "after"} {
			err := os.WriteFile(name, []byte(text), 0o644)
			digest, hashErr := HashCommand([]string{"python3", "-u", "main.py", "fast"})
			if err = errors.Join(err, hashErr); err != nil {
				t.Fatal(err)
			}
			digests[digest] = true
		}
		if (len(digests) == 2) != isCovered {
			t.Errorf("an edit of %s changes the digest: %t", name, !isCovered)
		}
	}
}
