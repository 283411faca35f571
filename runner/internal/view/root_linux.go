package view

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// newRoot is the sandbox's new root directory while it is being built.
type newRoot struct {
	root      string
	temporary []string // the writable folders, such as /tmp, that get an empty tmpfs
	shields   []string // the folders on which the shield method has mounted a tmpfs, to be made read-only
}

func (r *newRoot) build(plan Plan, all []visiblePath) error {
	if err := r.mountTmpfs("", smallTmpfsSize, "0755"); err != nil {
		return err
	}
	if err := r.mountVirtual(plan); err != nil {
		return err
	}
	for _, p := range all {
		if err := r.attach(p); err != nil {
			return fmt.Errorf("show %s: %w", p.path, err)
		}
	}
	return r.makeShieldsReadOnly()
}

// mountVirtual creates the parts of the new root that are not mounted from the machine's file systems: /proc, the
// temporary folders and the links in /dev.
func (r *newRoot) mountVirtual(plan Plan) error {
	if err := r.mountProc(); err != nil {
		return err
	}
	for _, dir := range plan.Temporary {
		if err := r.mkdirAll(dir); err != nil {
			return err
		}
		if err := r.mountTmpfs(dir, plan.Size, "1777"); err != nil {
			return err
		}
	}
	if err := r.mkdirAll("/dev"); err != nil {
		return err
	}
	for link, target := range deviceLinks {
		if err := os.Symlink(target, r.hostPath(link)); err != nil {
			return fmt.Errorf("make a device link: %w", err)
		}
	}
	return nil
}

func (r *newRoot) mountTmpfs(path string, size int64, mode string) error {
	options := fmt.Sprintf("size=%d,nr_inodes=%d,mode=%s", size, maxInodes, mode)
	if err := unix.Mount("tmpfs", r.hostPath(path), "tmpfs", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOATIME, options); err != nil {
		return fmt.Errorf("mount a tmpfs at %q: %w", path, err)
	}
	return nil
}

func (r *newRoot) hostPath(path string) string { return filepath.Join(r.root, path) }

func (r *newRoot) mkdirAll(path string) error {
	if err := os.MkdirAll(r.hostPath(path), 0o755); err != nil {
		return fmt.Errorf("make a mount point: %w", err)
	}
	return nil
}

func (r *newRoot) attach(p visiblePath) error {
	if err := r.shield(p.path); err != nil {
		return err
	}
	if err := r.mkdirAll(filepath.Dir(p.path)); err != nil {
		return err
	}
	if p.mountFD < 0 { // a symbolic link
		return os.Symlink(p.linkTarget, r.hostPath(p.path))
	}
	if err := r.makeMountPoint(p); err != nil {
		return err
	}
	err := unix.MoveMount(p.mountFD, "", unix.AT_FDCWD, r.hostPath(p.path), unix.MOVE_MOUNT_F_EMPTY_PATH)
	if err != nil {
		return fmt.Errorf("attach the mount: %w", err)
	}
	for _, file := range p.hidden {
		if err := cover(r.hostPath(file), false /* folder */); err != nil {
			return err
		}
	}
	return nil
}

func (r *newRoot) makeMountPoint(p visiblePath) error {
	if p.isFolder {
		return r.mkdirAll(p.path)
	}
	f, err := os.OpenFile(r.hostPath(p.path), os.O_CREATE|os.O_RDONLY, 0o644)
	if err != nil {
		return fmt.Errorf("make a mount point: %w", err)
	}
	return f.Close()
}

// shield protects a mount point that is nested inside a writable temporary folder. For the path
// /tmp/a/b, it mounts a tmpfs on /tmp/a, which is later made read-only. A program then cannot rename or
// remove the folders that lead to the mount point. It also means that cleanup need look for mounts only
// among the direct children of /tmp.
func (r *newRoot) shield(path string) error {
	for _, dir := range r.temporary {
		rest, below := strings.CutPrefix(path, dir+"/")
		first, _, deeper := strings.Cut(rest, "/")
		if !below || !deeper {
			continue
		}
		return r.shieldFolder(filepath.Join(dir, first))
	}
	return nil
}

func (r *newRoot) shieldFolder(path string) error {
	if _, err := os.Lstat(r.hostPath(path)); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if err := r.mkdirAll(path); err != nil {
		return err
	}
	r.shields = append(r.shields, path)
	return r.mountTmpfs(path, smallTmpfsSize, "0755")
}

func (r *newRoot) makeShieldsReadOnly() error {
	for _, path := range r.shields {
		if err := setAttributes(unix.AT_FDCWD, r.hostPath(path), 0, readOnly); err != nil {
			return err
		}
	}
	return nil
}
