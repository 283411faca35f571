//go:build unix

package fileinfo

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestInstallationCoversEveryLinkOnTheWay(t *testing.T) {
	root, _ := filepath.EvalSymlinks(t.TempDir())
	var want []string
	for _, name := range []string{"a", "b", "c"} {
		want = append(want, filepath.Join(root, name))
		if err := os.MkdirAll(filepath.Join(root, name, "bin"), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	err := errors.Join(os.WriteFile(root+"/c/bin/tool", nil, 0o755),
		os.Symlink("../../c/bin/tool", root+"/b/bin/tool"), os.Symlink(root+"/b/bin/tool", root+"/a/bin/tool"))
	if got := InstallationPaths(root + "/a/bin/tool"); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v and the error %v, want %v", got, err, want)
	}
}
