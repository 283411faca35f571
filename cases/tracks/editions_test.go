package tracks

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cases"
)

// digestOfFiles hashes the names and the texts of the cases in some folders, without their comments.
func digestOfFiles(t *testing.T, files fs.FS) string {
	if files == nil {
		return ""
	}
	digest := sha256.New()
	names, _ := fs.Glob(files, "[1-9]-*/*.trace")
	for _, name := range names {
		text, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintln(digest, name)
		for line := range strings.Lines(string(text)) {
			if !strings.HasPrefix(line, "#") {
				fmt.Fprint(digest, line)
			}
		}
	}
	return fmt.Sprintf("%.8x", digest.Sum(nil))
}

// Any change of a scored case moves the scores of wrong programs. The digests of editions 1 and 2 are those of the
// files in release 1.17.0.
func TestTheCasesOfAReleasedEditionNeverChange(t *testing.T) {
	released := map[string][cases.NewestEdition]string{ // the cases, and the replacement cases for dialects
		"isr": {
			"48ce97f7b5f88abb745370ed98a592d5",
			"fb6d95be59027008b720458df4946b9c",
			"fcc1b28f329971d3cb6a41d0ab91cf97",
		},
		"produce":  {"1f2ec46e2062989c", "1f2ec46e2062989c", "33562115d4ce2982"},
		"kafka":    {"ca985e6109bd83e6", "ca985e6109bd83e6", "2f50fb295778f5f7"},
		"failover": {"c37c73ab35b632c7", "c37c73ab35b632c7", "24e3a2e73986ee1f"},
	}
	for _, track := range All() {
		for i, want := range released[track.ID] {
			edition := track.InEdition(i + 1)
			if got := digestOfFiles(t, edition.Files) + digestOfFiles(t, edition.FairFiles); got != want {
				t.Errorf("edition %d of %s has changed to %s; a released one must not", i+1, track.ID, got)
			}
		}
	}
}

func TestNoCaseIsStoredTwice(t *testing.T) {
	seen := map[string]string{}
	err := filepath.WalkDir("..", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(name) != ".trace" {
			return err
		}
		text, err := os.ReadFile(name)
		if other, isKnown := seen[string(text)]; isKnown {
			t.Errorf("%s is the same as %s", name, other)
		}
		seen[string(text)] = name
		return err
	})
	if err != nil || len(seen) == 0 {
		t.Errorf("read %d cases, and got the error %v", len(seen), err)
	}
}
