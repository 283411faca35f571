//go:build unix

package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// foreignFile makes a file of another user in dir. Only root can give a file away, so other users link to one of
// root's.
func foreignFile(dir string) (string, error) {
	path := filepath.Join(dir, "foreign")
	if os.Geteuid() != 0 {
		return path, os.Symlink("/etc/passwd", path)
	}
	if err := os.WriteFile(path, nil, 0o644); err != nil {
		return path, err
	}
	return path, os.Chown(path, 1, -1)
}

func TestWhichFileHasAnotherOwner(t *testing.T) {
	for _, test := range []struct {
		folder string
		mode   fs.FileMode
		want   bool
	}{
		{"an ordinary folder", 0o755, true},
		{"a team's folder", fs.ModeSetgid | 0o770, false},
		{"a folder to which anybody can write", fs.ModeSetgid | 0o777, true},
	} {
		t.Run(test.folder, func(t *testing.T) {
			dir := t.TempDir()
			own := filepath.Join(dir, "own")
			foreign, err := foreignFile(dir)
			if err := errors.Join(err, os.WriteFile(own, nil, 0o600), os.Chmod(dir, test.mode)); err != nil {
				t.Fatal(err)
			}
			if HasOtherOwner(foreign) != test.want || HasOtherOwner(own) {
				t.Errorf("another user's file: %t; the user's own: %t", HasOtherOwner(foreign), HasOtherOwner(own))
			}
		})
	}
}
