package osfile

import (
	"io/fs"
	"os"
	"testing"
)

func TestOnlyATeamsFolderOpensPrivateFilesToItsGroup(t *testing.T) {
	defer func(original int) { umask = original }(umask)
	for _, row := range []struct {
		name   string
		folder fs.FileMode
		umask  int
		want   fs.FileMode
	}{
		{"an ordinary folder", 0o755, 0o022, 0o600},
		{"a folder made with umask 002", 0o775, 0o002, 0o600},
		{"a setgid home folder", fs.ModeSetgid | 0o755, 0o022, 0o600},
		{"a team's folder", fs.ModeSetgid | 0o770, 0o007, 0o660},
		{"a team's folder with umask 022", fs.ModeSetgid | 0o770, 0o022, 0o660},
		{"a private folder that was just made setgid", fs.ModeSetgid | 0o700, 0o002, 0o660},
	} {
		t.Run(row.name, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.Chmod(dir, row.folder); err != nil {
				t.Fatal(err)
			}
			umask = row.umask
			if got := PrivateMode(dir); got != row.want {
				t.Errorf("got %v, want %v", got, row.want)
			}
		})
	}
}
