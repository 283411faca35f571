package toolchain

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/osfile"
	"isrgrade/runner/internal/tempfolder"
)

// buildDir is the folder in which one submission is built.
type buildDir struct {
	temp  *tempfolder.Folder
	root  string // Temp's path
	src   string // the copy of the submission
	out   string // the build's output
	cache string // the build's private cache; removed after the build
	dir   string // the program's own folder: Src or a folder in it
}

// cacheFolder returns root or, if that is empty, isrgrade's folder in the user's cache. It returns
// "" if the user has no cache.
func cacheFolder(root string) string {
	if user, err := os.UserCacheDir(); root == "" && err == nil {
		return filepath.Join(user, "isrgrade")
	}
	return root
}

// executableTempFolder creates a temporary folder in parent. If parent is "" and the system's
// folder is mounted noexec, it uses the cache folder.
func executableTempFolder(parent, kind, cacheRoot string) (*tempfolder.Folder, error) {
	temp, err := tempfolder.Make(parent, kind)
	if err != nil || parent != "" || canExecuteIn(temp.Path) {
		return temp, err
	}
	cache := filepath.Join(cacheFolder(cacheRoot), "tmp")
	if !filepath.IsAbs(cache) || os.MkdirAll(cache, 0o755) != nil {
		return temp, nil // an interpreter can still read it
	}
	tempfolder.RemoveLeftovers(cache)
	other, err := tempfolder.Make(cache, kind)
	if err != nil {
		return temp, nil
	}
	return other, temp.Remove()
}

func (p *preparer) newBuildDir(ctx context.Context) (buildDir, error) {
	w, err := newBuildDir(p.options.BuildRoot, p.options.CacheRoot)
	if err == nil && p.options.BuildRoot == "" && osfile.Within(w.root, filepath.Join(cacheFolder(p.options.CacheRoot), "tmp")) {
		debuglog.Fallback(ctx, os.TempDir(), "it cannot execute programs")
	}
	return w, err
}

// newBuildDir creates a build folder in parent, or in the system's temporary folder if parent is
// "".
func newBuildDir(parent, cacheRoot string) (buildDir, error) {
	temp, err := executableTempFolder(parent, "build", cacheRoot)
	if err != nil {
		return buildDir{}, fmt.Errorf("making a build folder: %w", err)
	}
	root := temp.Path
	w := buildDir{
		temp:  temp,
		root:  root,
		src:   filepath.Join(root, "src"),
		out:   filepath.Join(root, "out"),
		cache: filepath.Join(root, "cache"),
	}
	w.dir = w.src
	for _, folder := range []string{w.src, w.out, w.cache} {
		if err := os.Mkdir(folder, 0o755); err != nil {
			return buildDir{}, errors.Join(fmt.Errorf("making a build folder: %w", err), temp.Remove())
		}
	}
	return w, nil
}

// intact returns a *UsageError if the build, which is untrusted, has removed or replaced one of its
// folders. A link in its place could expose another submission.
func (w buildDir) intact() error {
	for _, folder := range []string{w.src, w.out, w.dir} {
		if err := unlinked(folder); err != nil {
			return err
		}
	}
	return nil
}

// unlinked returns a *UsageError unless folder, an absolute path, is a folder and has no link in
// its path.
func unlinked(folder string) error {
	real, err := filepath.EvalSymlinks(folder)
	if err == nil && real == folder {
		if info, err := os.Lstat(folder); err == nil && info.IsDir() {
			return nil
		}
	}
	return &UsageError{What: fmt.Sprintf("its build removed the folder %q that it is built in, or put something else in its place", filepath.Base(folder)),
		Remedy: "let the build change only files in the folder that is handed in"}
}

// keeps returns a *UsageError if an argument names a path in the build folder that is missing or is
// a link to the outside.
func (w buildDir) keeps(argv []string) error {
	for _, word := range argv {
		if !filepath.IsAbs(word) || !osfile.Within(word, w.root) {
			continue
		}
		if real, err := filepath.EvalSymlinks(word); err != nil || !osfile.Within(real, w.root) {
			return &UsageError{What: fmt.Sprintf("its build left no file of its own called %q", filepath.Base(word)),
				Remedy: "let the build make the program itself, not a link to something else"}
		}
	}
	return nil
}
