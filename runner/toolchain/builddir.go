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
	root  string // temp's path
	src   string // the copy of what was handed in
	out   string // what the build makes
	cache string // the build's private cache; gone after the build
	dir   string // the program's own folder: src or a folder in it
}

// cacheFolder returns root or, if that is empty, our part of the user's cache folder. It returns
// "" if the user has none.
func cacheFolder(root string) string {
	if user, err := os.UserCacheDir(); root == "" && err == nil {
		return filepath.Join(user, "isrgrade")
	}
	return root
}

// executableTempFolder makes a folder in parent, or in the cache folder if parent is the system's
// and is mounted noexec.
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

// intact says whether the folders of the build folder are still where they were
// made after a build, which is hostile. A link in the place of one would show
// the program, or us, another submission. Its error is a *UsageError.
func (w buildDir) intact() error {
	for _, folder := range []string{w.src, w.out, w.dir} {
		if err := unlinked(folder); err != nil {
			return err
		}
	}
	return nil
}

// unlinked says whether folder, an absolute path, is a folder that no link on
// the way leads to.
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

// keeps says whether the files of the build folder that a command names lie there,
// and are no links that lead out.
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
