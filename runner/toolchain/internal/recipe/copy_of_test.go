package recipe

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/workspace"
)

type texts = map[string]string

const mainOfC = "int main(void) {}\n"

// copyOf returns a build folder whose copy has the given files. A name that begins with ../ is outside the copy.
func copyOf(t *testing.T, files texts) workspace.Dir {
	t.Helper()
	root, all := t.TempDir(), fstest.MapFS{}
	for name, text := range files {
		all[filepath.ToSlash(filepath.Join("copy", name))] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(root, all); err != nil {
		t.Fatal(err)
	}
	src := filepath.Join(root, "copy")
	return workspace.Dir{Root: root, Src: src, ProgramDir: src, Out: filepath.Join(root, "out")}
}

func recipeIn(language string, sources ...string) Recipe {
	return Recipe{Language: lang.Named(language), Sources: sources}
}
