package recipe

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/workspace"
)

func TestTheSettingsThatAProjectNeedsToBuild(t *testing.T) {
	for _, test := range []struct{ situation, manifest, text, want string }{
		{"vendored crates, and no network", "Cargo.toml", "[package]", "--offline"},
		{"Cargo's product is looked for in release", "Cargo.toml", "[package]", "--release"},
		{"and in the build folder", "Cargo.toml", "[package]", "CARGO_TARGET_DIR={out}/target"},
		{"the home folder cannot be written", "Cargo.toml", "[package]", "CARGO_HOME={cache}"},
		{"a Makefile calls go", "Makefile", "all:", "GOCACHE={cache}"},
		{"a project for an old CMake", cmakeFile, "project(a)", "CMAKE_POLICY_VERSION_MINIMUM=3.5"},
		{"the compiler is a link to ccache", cmakeFile, "project(a)", "CCACHE_DISABLE=1"},
		{"a project with modules", cmakeFile, "FILE_SET CXX_MODULES", "Ninja"},
		{"its compilers share the memory limit", cmakeFile, "FILE_SET CXX_MODULES", "CMAKE_BUILD_PARALLEL_LEVEL=1"},
	} {
		given, w := copyOf(t, texts{test.manifest: test.text, "main.c": mainOfC}).Src, emptyCopy(t)
		copyTo := func(w *workspace.Dir) (Recipe, string, error) { return CopyFolder(w, given) }
		if test.manifest == cmakeFile {
			copyTo = ByCMake(given, given, filepath.Join(given, "main.c"), "")
		}
		r, _, err := copyTo(&w)
		got := append(strings.Fields(r.Language.Build), r.Language.BuildEnv...)
		if err != nil || !slices.Contains(got, test.want) {
			t.Errorf("%s: got %q (%v), want %s", test.situation, got, err, test.want)
		}
	}
}

func emptyCopy(t *testing.T) workspace.Dir {
	t.Helper()
	w := copyOf(t, nil)
	if err := os.Mkdir(w.Src, 0o755); err != nil {
		t.Fatal(err)
	}
	return w
}

// An error of the grader is retried, so a build must not be able to cause one.
func TestAFolderThatABuildHasRemovedOrLockedIsNoErrorOfTheGrader(t *testing.T) {
	for err, want := range map[error]bool{
		nil: false, fs.ErrNotExist: false, fs.ErrPermission: false, errors.New("input/output error"): true,
	} {
		if isListingError(err) != want {
			t.Errorf("%v: got %t", err, !want)
		}
	}
}

func TestAnExecutableMustBeStartableAsItIs(t *testing.T) {
	file := filepath.Join(copyOf(t, texts{"isr": "a"}).Src, "isr")
	usage, _ := errors.AsType[*failure.UsageError](checkExecutable(file, "isr"))
	want := "chmod +x"
	if fileinfo.ExeSuffix != "" {
		want = "rename it"
	}
	if usage == nil || !strings.Contains(usage.Remedy, want) {
		t.Errorf("got %v, want the advice %q", usage, want)
	}
}
