package copies

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/runner/source/scan"
)

func TestTheDigestCoversEachFileInAnyOrder(t *testing.T) {
	digestOf := func(sources []string) string {
		folder := t.TempDir()
		for i, source := range sources {
			if err := os.WriteFile(filepath.Join(folder, fmt.Sprint(i, ".c")), []byte(source), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		return Digest(func(string) (scan.Comments, bool) { return scan.CComments(), true }, folder)
	}
	rapid.Check(t, func(r *rapid.T) {
		sources := rapid.SliceOfN(rapid.StringMatching(`int [ab];`), 1, 4).Draw(r, "sources")
		want := digestOf(sources)
		if digestOf(rapid.Permutation(sources).Draw(r, "order")) != want {
			r.Fatal("a copy with other file names has another digest")
		}
		edited := slices.Clone(sources)
		edited[rapid.IntRange(0, len(sources)-1).Draw(r, "victim")] += "int c;"
		if digestOf(edited) == want {
			r.Fatalf("%q counts as a copy", edited)
		}
	})
}
