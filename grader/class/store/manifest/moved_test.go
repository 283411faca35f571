package manifest

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"isrgrade/internal/osfile"
)

func TestWhereAFileIsAfterItsAssignmentWasCopiedOrMoved(t *testing.T) {
	root, files := osfile.RealPath(t.TempDir()), fstest.MapFS{}
	for _, name := range []string{
		"lab/grading.yaml", "lab/only.csv", "lab/graded/a", "lab/out/graded/a", "roster.csv",
		"copy/grading.yaml", "copy/graded/a", "copy/out/graded/a", "copy/other/a", "sub/roster.csv",
		"sub/copy/graded/a",
	} {
		files[name] = new(fstest.MapFile)
	}
	if err := os.CopyFS(root, files); err != nil {
		t.Fatal(err)
	}
	const original, copied = "lab/grading.yaml", "copy/grading.yaml"
	for _, test := range []struct{ name, stored, file, out, want string }{
		{"nothing has moved", "lab/graded", original, "lab/graded", original},
		{"a copy", "lab/graded", original, "copy/graded", copied},
		{"its output folder is deeper", "lab/out/graded", original, "copy/out/graded", copied},
		{"the copy lacks the file", "lab/graded", "lab/only.csv", "copy/graded", "lab/only.csv"},
		{"the file is outside", "lab/graded", "roster.csv", "sub/copy/graded", "roster.csv"},
		{"a copy by an older release", "", original, "copy/graded", copied},
		{"its output folder was never beside the file", "", original, "copy/other", original},
	} {
		m := Manifest{Config: ConfigFile{Path: filepath.Join(root, test.file)}}
		if test.stored != "" {
			m.Out = filepath.Join(root, test.stored)
		}
		if got := m.Relocate(m.Config.Path, filepath.Join(root, test.out)); got != filepath.Join(root, test.want) {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}

	t.Chdir(filepath.Join(root, "lab"))
	file, out := filepath.Join(root, original), filepath.Join(root, "lab/graded")
	for _, test := range []struct{ name, stored, file, want string }{
		{"a run without a settings file", out, file, filepath.Join(root, copied)},
		{"one by an older release", "", file, file},
		{"a relative path", out, "grading.yaml", "grading.yaml"},
	} {
		got := Manifest{Out: test.stored}.Relocate(test.file, filepath.Join(root, "copy/graded"))
		if got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}

func TestTheTotalIsStatedEvenIfItIs100(t *testing.T) {
	if !(Manifest{Total: 2000}).StatesTotal() ||
		!(Manifest{Values: map[string]string{TotalKey: "100"}}).StatesTotal() ||
		(Manifest{}).StatesTotal() {
		t.Error("want a total to be stated if, and only if, a run has one or its key")
	}
}
