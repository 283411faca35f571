package export

import (
	"errors"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"isrgrade/cmd/isrgrade/internal/outfile"
)

func TestTheNextUpdateCompletesOneThatWasKilled(t *testing.T) {
	first := map[string]string{"README.md": "1", "cases/a.trace": "1", "isrgrade.yaml": "1"}
	second := map[string]string{"README.md": "2", "cases/b.trace": "2", "isrgrade.yaml": "2"}
	third := map[string]string{"README.md": "3", "cases/c.trace": "3", "isrgrade.yaml": "3"}
	names := slices.Sorted(maps.Keys(second))
	for placed := range len(names) + 1 {
		killed, whole := t.TempDir(), t.TempDir()
		_, err := update(killed, first)
		_, wholeErr := update(whole, second)
		record, readErr := os.ReadFile(filepath.Join(whole, RecordName))
		err = errors.Join(err, wholeErr, readErr)
		err = errors.Join(err, writeFile(filepath.Join(killed, outfile.Staged(RecordName)), plainFile("", record)))
		if placed > 0 { // Files are removed first.
			err = errors.Join(err, os.Remove(filepath.Join(killed, "cases", "a.trace")))
		}
		for i, name := range names {
			path := outfile.Staged(name)
			if i < placed {
				path = name
			}
			err = errors.Join(err, writeFile(filepath.Join(killed, path), plainFile("", []byte(second[name]))))
		}
		if err != nil {
			t.Fatal(err)
		}
		changes, err := update(killed, third)
		if got := contentOf(t, killed); err != nil || !changes.Plan.IsComplete() || !maps.Equal(got, third) {
			t.Errorf("killed after %d files: got %v, %+v and %v, want %v", placed, got, changes, err, third)
		}
		if d, _ := OpenDestination(killed, "student"); len(d.record.Files) != len(third) {
			t.Errorf("killed after %d files: the record has %v", placed, d.record.Files)
		}
	}
}

func TestUpdatesAtTheSameTimeTakeTurns(t *testing.T) {
	for _, name := range []string{"folder", "file.zip"} {
		path := filepath.Join(t.TempDir(), name)
		files := func(text string) map[string]string {
			return map[string]string{"README.md": text, "isrgrade.yaml": text, "cases/" + text + ".trace": text}
		}
		if _, err := update(path, files("old")); err != nil {
			t.Fatal(err)
		}
		var updates sync.WaitGroup
		for _, text := range []string{"a", "b", "c", "d", "e", "f"} {
			updates.Go(func() {
				unlock, err := Lock(path)
				if err != nil {
					t.Error(err)
					return
				}
				defer unlock()
				if _, err := update(path, files(text)); err != nil || !maps.Equal(contentOf(t, path), files(text)) {
					t.Errorf("%s: the update %s gives %v and %v", name, text, contentOf(t, path), err)
				}
			})
		}
		updates.Wait()
	}
}

// The export fails at its first file, where a killed one might have stopped.
func TestGitIgnoresASecretAndItsTemporaryFileBeforeEitherIsWritten(t *testing.T) {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	for name, leftovers := range map[string][]string{
		"a.zip":  {"a.zip", ".a.zip1234567"},
		"folder": {"folder/grading.yaml", "folder/" + outfile.Staged("grading.yaml")},
	} {
		root := t.TempDir()
		d, err := OpenDestination(filepath.Join(root, name), GradescopeKind)
		if err != nil {
			t.Fatal(err)
		}
		files := []File{{Name: "grading.yaml", Mode: SecretMode}, {Name: "grading.yaml/a"}}
		if isZip(name) {
			files[1].Name = strings.Repeat("a", 1<<16)
		}
		if _, err := d.Write(files, nil, false /* update */); err == nil {
			t.Fatalf("%s: the export has not failed", name)
		}
		_ = exec.Command("git", "init", root).Run() // check-ignore fails without it
		out, err := exec.Command("git", append([]string{"-C", root, "check-ignore"}, leftovers...)...).Output()
		if !slices.Equal(strings.Fields(string(out)), leftovers) {
			t.Errorf("Git ignores %q (%v), want %q", out, err, leftovers)
		}
		if err := CheckNew(d.Path); err != nil {
			t.Errorf("the export cannot be repeated: %v", err)
		}
	}
}
