package copies

import (
	"path/filepath"
	"testing"

	"isrgrade/runner/toolchain"
)

func FuzzStripSource(f *testing.F) {
	f.Add("a '\\")
	f.Add("/*")
	f.Fuzz(func(t *testing.T, source string) {
		for _, file := range []string{"a.c", "a.py", "a.lua", "a.php"} {
			comments, _ := toolchain.CommentsOf(filepath.Ext(file))
			if bare := stripSource(source, comments); len(bare) > len(source) {
				t.Fatalf("%q became longer: %q", source, bare)
			}
		}
	})
}
