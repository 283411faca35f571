package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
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

func TestAFolderInsideATeamsFolderBelongsToTheTeam(t *testing.T) {
	defer func(original int) { umask = original }(umask)
	umask = 0o022
	const team, inherited = fs.ModeSetgid | 0o770, fs.ModeSetgid | 0o750
	for _, row := range []struct {
		name    string
		folders []fs.FileMode // each is inside the one before
		want    fs.FileMode
	}{
		{"an output folder", []fs.FileMode{team, inherited}, 0o660},
		{"one in a folder for the term", []fs.FileMode{team, fs.ModeSetgid | 0o755, inherited}, 0o660},
		{"one in a folder that its owner has closed", []fs.FileMode{team, fs.ModeSetgid | 0o700, inherited}, 0o600},
		{"one without the bit", []fs.FileMode{team, 0o750}, 0o600},
		{"one in a setgid home folder", []fs.FileMode{fs.ModeSetgid | 0o755, inherited}, 0o600},
		{"one in a folder that is only writable", []fs.FileMode{0o770, inherited}, 0o600},
	} {
		t.Run(row.name, func(t *testing.T) {
			dir := t.TempDir()
			for _, mode := range row.folders {
				dir = filepath.Join(dir, "inner")
				if err := errors.Join(os.Mkdir(dir, 0o700), os.Chmod(dir, mode)); err != nil {
					t.Fatal(err)
				}
			}
			if got := PrivateMode(dir); got != row.want {
				t.Errorf("got %v, want %v", got, row.want)
			}
		})
	}
}
