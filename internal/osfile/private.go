package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// PrivateMode returns the mode with which to create a file in dir that holds secrets or grades. It is 0600, or 0660 if
// dir belongs to a team; see [belongsToTeam]. The umask still applies, so with 022 the team can only read the file.
func PrivateMode(dir string) fs.FileMode {
	if belongsToTeam(dir) {
		return 0o660
	}
	return 0o600
}

// PrivateFolderMode is like [PrivateMode], for a folder: it is 0700, or 0770 if dir belongs to a team. If dir does not
// exist yet, the nearest folder above it decides.
func PrivateFolderMode(dir string) fs.FileMode {
	dir = AbsPath(dir)
	for !Exists(dir) && dir != filepath.Dir(dir) {
		dir = filepath.Dir(dir)
	}
	mode := PrivateMode(dir)
	return mode | mode&0o440>>2
}

// MakePrivateFolder is like [os.MkdirAll], but gives the folder itself the mode of [PrivateFolderMode]. The folders
// above it get the usual mode, because they may later hold other things. A folder that exists keeps its mode.
func MakePrivateFolder(path string) error {
	mode := PrivateFolderMode(path)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(filepath.Dir(filepath.Clean(path)), 0o755); err != nil {
			return err
		}
	}
	return os.MkdirAll(path, mode)
}
