package fileinfo

import (
	"errors"
	"io/fs"
	"os"
	"strings"
	"time"
)

// Executable holds the size and modification time of a program's file. Comparing two values shows
// whether the file has changed.
type Executable struct {
	size     int64
	modified time.Time
}

// ExecutablesBelow returns the programs in a folder and its subfolders, by relative path. The
// folder is untrusted, so links are not followed and unreadable files are skipped.
func ExecutablesBelow(folder string) (map[string]Executable, error) {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	found := map[string]Executable{}
	err = fs.WalkDir(root.FS(), ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrPermission):
			return nil
		case err != nil:
			return err
		case entry.IsDir() && path != "." && (isHiddenFromBuilds(entry.Name()) || TooDeep(path)):
			return fs.SkipDir
		case !entry.Type().IsRegular() || isLibrary(entry.Name()) || entry.Name() == graderName+ExeSuffix:
			return nil
		}
		info, err := entry.Info()
		if err != nil || !IsExecutable(info) {
			return err
		}
		if head, err := headIn(root, path); err == nil && IsProgram(head) {
			found[path] = Executable{size: info.Size(), modified: info.ModTime()}
		}
		return nil
	})
	return found, err
}

// graderName is the name of isrgrade's own executable. ExecutablesBelow skips it, because a student's
// repository contains a copy if it was set up with "isrgrade export" for GitHub.
const graderName = "isrgrade"

func isLibrary(name string) bool {
	return strings.HasSuffix(name, ".so") || strings.Contains(name, ".so.") || strings.HasSuffix(name, ".dylib")
}
