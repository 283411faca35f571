package toolchain

import (
	"os"
	"slices"
	"testing"
	"testing/fstest"
)

func TestSourcesListsTheMainFileFirst(t *testing.T) {
	files := fstest.MapFS{}
	for _, name := range []string{"README.md", "a_test.py", "build.sh", "log.py", "src/leader.py", ".venv/main.py", "node_modules/x/index.js"} {
		files[name] = &fstest.MapFile{}
	}
	folder := t.TempDir()
	if err := os.CopyFS(folder, files); err != nil {
		t.Fatal(err)
	}
	if got, want := Sources(folder, "Python", nil), []string{"src/leader.py", "log.py", "a_test.py", "build.sh"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := Sources(folder, "Python", []string{"log.py"}); got[0] != "log.py" {
		t.Errorf("the file that was graded is not first in %q", got)
	}
	if got := Sources(folder+"/log.py", "Python", nil); got != nil {
		t.Errorf("a file has the sources %q", got)
	}
}
