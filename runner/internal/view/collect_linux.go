package view

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// visiblePath describes one path that will be visible in the sandbox's new root directory. It is
// either a symbolic link or a mount that is not attached yet.
type visiblePath struct {
	path       string
	mountFD    int // descriptor of the mount, -1 for a link
	isFolder   bool
	linkTarget string
	hidden     []string // the files of [Plan.Hide] that the mount would show, by their paths in the sandbox
}

// The attributes with which read-only paths, writable paths and device files are mounted in the sandbox.
const (
	readOnly = unix.MOUNT_ATTR_RDONLY | unix.MOUNT_ATTR_NOSUID | unix.MOUNT_ATTR_NODEV
	writable = unix.MOUNT_ATTR_NOSUID | unix.MOUNT_ATTR_NODEV
	device   = unix.MOUNT_ATTR_RDONLY | unix.MOUNT_ATTR_NOSUID | unix.MOUNT_ATTR_NOEXEC
)

// collect opens every path that the plan makes visible. This must happen before the new root is mounted,
// since that mount may hide some of them. In the result, a folder comes before the paths inside it.
func collect(plan Plan) ([]visiblePath, error) {
	var all []visiblePath
	take := func(paths []string, attributes uint64) error {
		for _, path := range paths {
			p, err := openPath(path, attributes)
			if err != nil {
				return err
			}
			p.hidden = shownBy(p, plan.Hide)
			all = append(all, p)
		}
		return nil
	}
	err := errors.Join(
		take(existing(plan.System), readOnly),
		take(existing(devices), device),
		take(outermostReadPaths(plan), readOnly),
		take(distinct(plan.Write), writable),
	)
	slices.SortStableFunc(all, func(a, b visiblePath) int { return len(a.path) - len(b.path) })
	return all, err
}

// openPath prepares path for mounting in the sandbox: it makes a detached copy of the mount tree at path, with the
// given attributes. If a read-only path is a symbolic link directly in the root directory, as /bin often is, openPath
// records only its target, so that it is a link in the sandbox too.
func openPath(path string, attributes uint64) (visiblePath, error) {
	info, err := os.Lstat(path)
	if err != nil {
		return visiblePath{}, fmt.Errorf("show a path to the program: %w", err)
	}
	if link, err := os.Readlink(path); err == nil && attributes == readOnly && filepath.Dir(path) == "/" {
		return visiblePath{path: path, mountFD: -1, linkTarget: link}, nil
	}
	if info.Mode()&os.ModeSymlink != 0 {
		if info, err = os.Stat(path); err != nil {
			return visiblePath{}, fmt.Errorf("show a path to the program: %w", err)
		}
	}
	tree, err := unix.OpenTree(unix.AT_FDCWD, path, unix.OPEN_TREE_CLONE|unix.OPEN_TREE_CLOEXEC|unix.AT_RECURSIVE)
	if err != nil {
		return visiblePath{}, fmt.Errorf("open the mount tree of %s: %w", path, err)
	}
	p := visiblePath{path: path, mountFD: tree, isFolder: info.IsDir()}
	if err := setAttributes(tree, "", unix.AT_EMPTY_PATH|unix.AT_RECURSIVE, attributes); err != nil {
		_ = unix.Close(tree)
		return visiblePath{}, fmt.Errorf("%s: %w", path, err)
	}
	return p, nil
}

// shownBy returns the paths under which the mount p shows any of the files. They differ from the files' own paths if
// the path of p leads through a link.
func shownBy(p visiblePath, files []string) (shown []string) {
	source, err := filepath.EvalSymlinks(p.path)
	if err != nil || p.mountFD < 0 {
		return nil
	}
	for _, file := range files {
		if within(file, source) {
			shown = append(shown, p.path+strings.TrimPrefix(file, source))
		}
	}
	return shown
}

func closeAll(all []visiblePath) {
	for _, p := range all {
		if p.mountFD >= 0 {
			_ = unix.Close(p.mountFD)
		}
	}
}

func existing(paths []string) []string {
	return slices.DeleteFunc(slices.Clone(paths), func(path string) bool {
		_, err := os.Stat(path)
		return err != nil
	})
}

// outermostReadPaths returns the paths of plan.Read that are not inside a system path or another path of
// plan.Read.
func outermostReadPaths(plan Plan) []string {
	covers := slices.Concat(existing(plan.System), plan.Read)
	return slices.DeleteFunc(distinct(plan.Read), func(path string) bool {
		return slices.ContainsFunc(covers, func(c string) bool { return c != path && within(path, c) })
	})
}

func distinct(paths []string) []string {
	sorted := slices.Sorted(slices.Values(paths))
	return slices.Compact(sorted)
}

// within reports whether path is folder or is inside it. Both paths must be in the form that filepath.Clean returns.
func within(path, folder string) bool {
	return path == folder || strings.HasPrefix(path, strings.TrimSuffix(folder, "/")+"/")
}
