package intake

import (
	"archive/zip"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func drawFileNames(t *rapid.T) []string {
	names := []string{"main.py", "a.py", "z.py", "Log.py", "lib/a.py", "lib/deep/z.py", "data.txt", "Makefile"}
	return rapid.Permutation(names).Draw(t, "names")[:rapid.IntRange(2, len(names)).Draw(t, "count")]
}

func TestAnEditOfAnyFileChangesTheDigest(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		folder, names := t.TempDir(), drawFileNames(r)
		var separate []Upload
		for _, name := range names {
			makeFile(t, filepath.Join(folder, name), "old\n")
			separate = append(separate, Upload{Path: filepath.Join(folder, name), As: name})
		}
		uploads := rapid.SampledFrom([][]Upload{separate, {{Path: folder, As: "ada"}}}).Draw(r, "uploads")
		before, _ := Digest(uploads, "")
		victim := rapid.SampledFrom(names).Draw(r, "victim")
		makeFile(t, filepath.Join(folder, victim), "new\n")
		if after, err := Digest(uploads, ""); err != nil || after == before {
			r.Fatalf("an edit of %s would keep the old score (%v)", victim, err)
		}
	})
}

// stageZip stages an archive with the files in the given order. Each file has its own name in a comment.
func stageZip(t *testing.T, names []string) (staged Staged, programs []string) {
	var text bytes.Buffer
	w := zip.NewWriter(&text)
	for _, name := range names {
		file, _ := w.Create(name)
		io.WriteString(file, "# "+name+"\n")
	}
	w.Close()
	staged, err := stageFiles(t, files{"ada.zip": text.String()}, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, candidate := range staged.Candidates {
		programs = append(programs, candidate.Name)
	}
	return staged, programs
}

func TestTheOrderOfAnArchiveChangesNeitherItsFilesNorItsPrograms(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		names := drawFileNames(r)
		if !slices.Contains(names, "main.py") {
			names = append(names, "main.py") // A file at the top keeps the folders as they are.
		}
		_, want := stageZip(t, slices.Sorted(slices.Values(names)))
		staged, got := stageZip(t, names)
		if !slices.Equal(got, want) {
			r.Fatalf("the programs are %q, and %q in another order", got, want)
		}
		for _, name := range names {
			if text, err := os.ReadFile(filepath.Join(staged.Parts[0].Path, name)); string(text) != "# "+name+"\n" {
				r.Fatalf("%s has %q (%v)", name, text, err)
			}
		}
	})
}
