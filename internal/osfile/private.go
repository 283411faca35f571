package osfile

import (
	"io/fs"
	"os"
)

// PrivateMode returns the mode with which to create a file in dir that holds secrets or grades. It is 0600, or 0660 if
// dir belongs to a team: it has the setgid bit, and either its group can write to it or [SharedGroup] holds. The umask
// still applies, so with umask 022 the team can only read the file.
func PrivateMode(dir string) fs.FileMode {
	if _, isShared := SharedGroup(dir); isShared {
		return 0o660
	}
	if info, err := os.Stat(dir); err == nil && info.Mode()&fs.ModeSetgid != 0 {
		return ModeIn(dir, 0o600)
	}
	return 0o600
}
