//go:build unix

package lang

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/workspace"
)

func TestImportMetaIsNotDefinedThroughALink(t *testing.T) {
	const text = "console.log(import.meta.url)\n"
	root := treeOf(t, map[string]string{"other.ts": text}, "copy/main.ts")
	err := os.Symlink("../other.ts", filepath.Join(root, "copy/link.ts"))
	err = errors.Join(err, defineImportMeta(workspace.Dir{Src: filepath.Join(root, "copy")}, ""))
	if got, _ := os.ReadFile(filepath.Join(root, "other.ts")); err != nil || string(got) != text {
		t.Errorf("the file outside the copy has %q (%v)", got, err)
	}
}

func TestOnlyALinkIntoThePackageOfTsxShowsItsEsbuild(t *testing.T) {
	const (
		script  = "node_modules/tsx/dist/cli.mjs"
		library = " node_modules/esbuild/package.json"
	)
	platform := strings.Replace(runtime.GOOS+"-"+runtime.GOARCH, "amd64", "x64", 1)
	binary := " node_modules/@esbuild/" + platform + "/bin/esbuild"
	for _, test := range []struct {
		situation, target, others string
		want                      bool
	}{
		{"as npm installs it", script, library + binary, true},
		{"a wrapper may start another version", "wrapper", library + binary, false},
		{"it was installed on another system", script, library, false},
	} {
		root := treeOf(t, nil, test.target+test.others)
		if err := os.Symlink(test.target, filepath.Join(root, "tsx")); err != nil {
			t.Fatal(err)
		}
		if got := esbuildOfLink(filepath.Join(root, "tsx")); (got != "") != test.want {
			t.Errorf("%s: got %q", test.situation, got)
		}
	}
}
