// Package workspace creates the folder in which a submission is built, copies the submission into
// it, and computes its digest.
package workspace

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// Dir is the folder in which one submission is built.
type Dir struct {
	Temp       *tempfolder.Folder
	Root       string // Temp's path
	Src        string // the copy of the submission
	Out        string // the build's output
	Cache      string // the build's private cache; removed after the build
	ProgramDir string // the program's own folder: Src or a folder in it
}

// CacheFolder returns root or, if that is empty, isrgrade's folder in the user's cache. It returns
// "" if the user has no cache.
func CacheFolder(root string) string {
	if user, err := os.UserCacheDir(); root == "" && err == nil {
		return filepath.Join(user, "isrgrade")
	}
	return root
}

// ExecutableTempFolder creates a temporary folder in parent, with kind in its name, from which programs can
// be executed. If parent is "", it uses the system's temporary folder or, if that is mounted noexec,
// isrgrade's cache folder.
func ExecutableTempFolder(parent, kind, cacheRoot string) (*tempfolder.Folder, error) {
	temp, err := tempfolder.Make(parent, kind)
	if err != nil || parent != "" || fileinfo.CanExecuteIn(temp.Path) {
		return temp, err
	}
	cache := filepath.Join(CacheFolder(cacheRoot), "tmp")
	if !filepath.IsAbs(cache) || os.MkdirAll(cache, 0o755) != nil {
		return temp, nil // a noexec folder still works for interpreted programs
	}
	tempfolder.RemoveLeftovers(cache)
	other, err := tempfolder.Make(cache, kind)
	if err != nil {
		return temp, nil
	}
	return other, temp.Remove()
}

// New creates a build folder in parent, or in the system's temporary folder if parent is
// "".
func New(parent, cacheRoot string) (Dir, error) {
	temp, err := ExecutableTempFolder(parent, "build", cacheRoot)
	if err != nil {
		return Dir{}, fmt.Errorf("making a build folder: %w", err)
	}
	root := temp.Path
	w := Dir{
		Temp:  temp,
		Root:  root,
		Src:   filepath.Join(root, "src"),
		Out:   filepath.Join(root, "out"),
		Cache: filepath.Join(root, "cache"),
	}
	w.ProgramDir = w.Src
	for _, folder := range []string{w.Src, w.Out, w.Cache} {
		if err := os.Mkdir(folder, 0o755); err != nil {
			return Dir{}, errors.Join(fmt.Errorf("making a build folder: %w", err), temp.Remove())
		}
	}
	return w, nil
}

// CheckIntact returns a *UsageError if the build, which is untrusted, has removed or replaced one of
// the folders of w. A link in place of such a folder could expose another submission.
func (w Dir) CheckIntact() error {
	for _, folder := range []string{w.Src, w.Out, w.ProgramDir} {
		if err := CheckNoLink(folder); err != nil {
			return err
		}
	}
	return nil
}

// CheckNoLink returns a *UsageError unless folder, an absolute path, is a folder and has no link in
// its path.
func CheckNoLink(folder string) error {
	// Check each element of the path in turn. Comparing folder with the result of filepath.EvalSymlinks would be simpler,
	// but on Windows that function also expands short names such as RUNNER~1, which would then look like links.
	for each := folder; isRealFolder(each); each = filepath.Dir(each) {
		if each == filepath.Dir(each) {
			return nil
		}
	}
	return &failure.UsageError{What: fmt.Sprintf("its build removed the folder %q that it is built in, or put something else in its place", filepath.Base(folder)),
		Remedy: "let the build change only files in the folder that is handed in"}
}

func isRealFolder(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.IsDir()
}

// CheckPathsStayInside returns a *UsageError if an argument names a path in the build folder that is
// missing or is a link to the outside.
func (w Dir) CheckPathsStayInside(argv []string) error {
	// Resolve the root as the arguments are resolved below, because on Windows it may contain a short name such as
	// RUNNER~1. If that fails, root is empty and every path in the build folder is rejected.
	root, _ := filepath.EvalSymlinks(w.Root)
	for _, word := range argv {
		if !filepath.IsAbs(word) || !osfile.Within(word, w.Root) {
			continue
		}
		if resolved, err := filepath.EvalSymlinks(word); err != nil || root == "" || !osfile.Within(resolved, root) {
			return &failure.UsageError{What: fmt.Sprintf("its build left no file of its own called %q", filepath.Base(word)),
				Remedy: "let the build make the program itself, not a link to something else"}
		}
	}
	return nil
}

// MoveInto moves the copy of the submission from w.Src into a new subfolder of w.Src with the given name, and updates
// w.ProgramDir.
func (w *Dir) MoveInto(name string) error {
	temporary, inner := filepath.Join(w.Root, "package"), filepath.Join(w.Src, name)
	if err := errors.Join(os.Rename(w.Src, temporary), os.Mkdir(w.Src, 0o755), os.Rename(temporary, inner)); err != nil {
		return fmt.Errorf("moving the copy: %w", err)
	}
	w.ProgramDir = inner + strings.TrimPrefix(w.ProgramDir, w.Src)
	return nil
}
