package e2e

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/cases/tracks"
)

// patchesOf returns a track's patches by the path, from the repository's root, of the
// program that each makes. submissions/README.md describes the format.
func patchesOf(t testing.TB, track string) map[string]string {
	t.Helper()
	archive, err := txtar.ParseFile(filepath.Join(root, "submissions", track, "patches.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	patches := map[string]string{}
	for _, entry := range archive.Files {
		file := path.Join("submissions", track, entry.Name)
		if _, found := patches[file]; found {
			t.Fatalf("%s has two patches", file)
		}
		patches[file] = string(entry.Data)
	}
	return patches
}

// programsIn lists the whole and the patched programs in a folder of a track, without
// subfolders, as sorted slash-separated paths from the repository's root.
func programsIn(t testing.TB, track, folder string) []string {
	t.Helper()
	dir := path.Join("submissions", track, folder)
	whole, err := filepath.Glob(filepath.Join(root, dir, "*.*"))
	if err != nil {
		t.Fatal(err)
	}
	var files []string
	for _, file := range whole {
		files = append(files, path.Join(dir, filepath.Base(file)))
	}
	for file := range patchesOf(t, track) {
		if path.Dir(file) == dir {
			files = append(files, file)
		}
	}
	slices.Sort(files)
	return files
}

// sourceOf returns the text of a program that programsIn listed.
func sourceOf(t testing.TB, file string) string {
	t.Helper()
	track := strings.Split(file, "/")[1]
	patch, patched := patchesOf(t, track)[file]
	if !patched {
		text, err := os.ReadFile(filepath.Join(root, file))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	header, _, _ := strings.Cut(patch, "\n")
	base, found := strings.CutPrefix(header, "--- accepted/")
	if !found {
		t.Fatalf("the patch for %s begins with %q, want --- accepted/FILE", file, header)
	}
	text, err := applyPatch(sourceOf(t, path.Join("submissions", track, "accepted", base)), patch)
	if err != nil {
		t.Fatalf("the patch for %s does not apply to accepted/%s: %v", file, base, err)
	}
	return text
}

// onDisk writes a program that programsIn listed to a temporary folder and returns its path.
func onDisk(t testing.TB, file string) string {
	t.Helper()
	return writeFile(t, t.TempDir(), path.Base(file), sourceOf(t, file))
}

// applyPatch applies a unified diff. It locates a hunk by its text, not by its line
// numbers, so that an edit elsewhere in an accepted program breaks no patch.
func applyPatch(text, patch string) (string, error) {
	hunks := strings.Split(patch, "\n@@")[1:]
	if len(hunks) == 0 {
		return "", errors.New("it has no hunk")
	}
	text = "\n" + text // so that every line follows a newline, and only whole lines match
	for i, hunk := range hunks {
		if i < len(hunks)-1 {
			hunk += "\n" // Split removed it
		}
		_, body, _ := strings.Cut(hunk, "\n")
		before, after := "\n", "\n"
		for line := range strings.Lines(body) {
			switch line[0] {
			case '-':
				before += line[1:]
			case '+':
				after += line[1:]
			default:
				before += strings.TrimPrefix(line, " ")
				after += strings.TrimPrefix(line, " ")
			}
		}
		if n := strings.Count(text, before); n != 1 {
			return "", fmt.Errorf("these lines occur %d times, want once:%s", n, before)
		}
		text = strings.Replace(text, before, after, 1)
	}
	return text[1:], nil
}

func TestApplyPatch(t *testing.T) {
	const text = "a\nb\n\nc\nb\ncd\n"
	for _, test := range []struct{ name, hunks, want string }{
		{"first line", "@@ -1 +1 @@\n-a\n+x\n", "x\nb\n\nc\nb\ncd\n"},
		{"two hunks, empty context", "@@\n-b\n\n@@\n cd\n+e\n", "a\n\nc\nb\ncd\ne\n"},
		{"ambiguous", "@@\n-b\n", ""},
		{"part of a line", "@@\n-d\n", ""},
		{"no hunk", "", ""},
	} {
		got, err := applyPatch(text, "--- old\n+++ new\n"+test.hunks)
		if got != test.want || (err != nil) != (test.want == "") {
			t.Errorf("%s: got %q, %v; want %q", test.name, got, err, test.want)
		}
	}
}

// patchedFolders are the folders whose patched programs a test grades: all of them in
// the default track, the first one in the others.
var patchedFolders = []string{
	"wrong_answer", "wrong_answer/another_way", "accidents", "unknown", "compile_error",
	"run_time_error", "time_limit_exceeded", "memory_limit_exceeded", "output_limit_exceeded",
}

func TestEveryPatchApplies(t *testing.T) {
	for _, track := range tracks.All() {
		graded := patchedFolders
		if track.ID != tracks.Default {
			graded = graded[:1]
		}
		for file := range patchesOf(t, track.ID) {
			t.Run(file, func(t *testing.T) {
				sourceOf(t, file)
				if _, err := os.Stat(filepath.Join(root, file)); err == nil {
					t.Error("a whole file has the same name")
				}
				if folder := strings.TrimPrefix(path.Dir(file), "submissions/"+track.ID+"/"); !slices.Contains(graded, folder) {
					t.Errorf("no test grades patches in %s; want one of %q", folder, graded)
				}
			})
		}
	}
}
