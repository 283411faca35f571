package collect

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/internal/copies"
)

// Digests are stored, so what they cover must not change.
func TestSourceDigestsCoverTheSameExtensionsAsStoredOnes(t *testing.T) {
	sum := func(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }
	for extensions, want := range map[string]string{
		".c .h .cc .cpp .cxx .hpp .cs .go .java .js .kt .mjs .rs .ts .H": sum(sum("a#bd")),
		".pl .py .rb .sh":                   sum(sum("ad")),
		".bash .cjs .lua .php .hh .pm .txt": "",
	} {
		for extension := range strings.FieldsSeq(extensions) {
			file := filepath.Join(t.TempDir(), "main"+extension)
			if err := os.WriteFile(file, []byte("a #b /* x */ // c\nd\n"), 0o644); err != nil {
				t.Fatal(err)
			}
			if got := copies.Digest(CommentsOf, file); got != want {
				t.Errorf("%s has the digest %q; want %q", extension, got, want)
			}
		}
	}
}
