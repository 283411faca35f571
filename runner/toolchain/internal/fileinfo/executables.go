package fileinfo

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"isrgrade/internal/osfile"
)

// ExecutablesBelow returns the modification time of each program in a folder and its subfolders, by
// relative path. The folder is untrusted, so links are not followed and unreadable files are skipped.
func ExecutablesBelow(folder string) (map[string]time.Time, error) {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	found := map[string]time.Time{}
	err = fs.WalkDir(root.FS(), ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrPermission), errors.Is(err, fs.ErrInvalid): // ErrInvalid: the name is not UTF-8
			return nil
		case err != nil:
			return err
		case entry.IsDir() && path != "." &&
			(IsHiddenFromBuilds(entry.Name()) || entry.Name() == "CMakeFiles" || TooDeep(path)):
			return fs.SkipDir
		case !entry.Type().IsRegular() || IsLibrary(entry.Name()) || entry.Name() == graderName+ExeSuffix:
			return nil
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		head, err := osfile.ReadStart(root.Open, path, headSize)
		if err == nil && (IsExecutable(info) && IsProgram(head) || LacksPermission(info, head)) {
			found[path] = info.ModTime()
		}
		return nil
	})
	return found, err
}

// LacksPermission reports whether a file is a script that has lost its permission to execute, as it does in many
// archives.
func LacksPermission(info fs.FileInfo, head []byte) bool {
	return runtime.GOOS != "windows" && !IsExecutable(info) && KindOf(head) == ScriptFile
}

// IsScriptWithoutPermission is like [LacksPermission] for a file that has not been read.
func IsScriptWithoutPermission(file string) bool {
	info, err := os.Lstat(file)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	head, _ := HeadOf(file)
	return LacksPermission(info, head)
}

// graderName is the name of isrgrade's own executable. ExecutablesBelow skips it, because a student's
// repository contains a copy if it was set up with "isrgrade export" for GitHub.
const graderName = "isrgrade"

// IsGrader reports whether a file is named like isrgrade's own executable.
func IsGrader(name string) bool { return strings.TrimSuffix(filepath.Base(name), ".exe") == graderName }

// IsLibrary reports whether a file is named like a shared library.
func IsLibrary(name string) bool {
	return strings.HasSuffix(name, ".so") || strings.Contains(name, ".so.") || strings.HasSuffix(name, ".dylib")
}
