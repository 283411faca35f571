// Package view builds a new root for a mount namespace: a few read-only folders of the machine,
// and empty size-limited file systems to write to. The caller creates the namespace, and
// afterwards drops the right to mount with package restrict.
//
// Invariants:
//   - Only what the plan names is visible.
//   - Nothing is created on the machine's own file systems.
//   - Every step is checked.
package view

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// Plan describes the new root.
type Plan struct {
	// Base is any existing folder. The new root is mounted on it while it is being built.
	Base string
	// System lists paths that are visible read-only if they exist. Symbolic links among them stay
	// links.
	System []string
	// Read lists paths that are visible read-only, and Write lists paths that are writable. All must
	// exist.
	Read, Write []string
	// Hide lists files, by their paths without links, that are covered wherever a visible folder would show them.
	Hide []string
	// Temporary lists folders on each of which an empty, world-writable tmpfs is mounted.
	Temporary []string
	// Size is the capacity of each temporary folder, in bytes.
	Size int64
}

// devices lists the device files that the sandbox has. /dev/zero is excluded, because a shared mapping of it is memory
// that counts toward no process, and so would escape the memory limit.
var devices = []string{"/dev/null", "/dev/full", "/dev/random", "/dev/urandom"}

var deviceLinks = map[string]string{
	"/dev/fd":     "/proc/self/fd",
	"/dev/stdin":  "/proc/self/fd/0",
	"/dev/stdout": "/proc/self/fd/1",
	"/dev/stderr": "/proc/self/fd/2",
}

const (
	smallTmpfsSize = 4 << 20 // bytes of a tmpfs that holds only mount points and links
	maxInodes      = 16384   // the maximum number of inodes in each tmpfs
)

// Build creates the file tree that plan describes and makes it the root of the calling process's mount
// namespace.
func Build(plan Plan) error {
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil {
		return fmt.Errorf("detach the mount namespace: %w", err)
	}
	shown, err := collect(plan)
	defer closeAll(shown)
	if err != nil {
		return err
	}
	s := newRoot{root: plan.Base, temporary: plan.Temporary}
	if err := s.build(plan, shown); err != nil {
		return err
	}
	return enter(plan.Base)
}

// enter makes the folder root the root directory of the mount namespace, unmounts the old root, and makes the new one
// read-only.
func enter(root string) error {
	if err := os.Chdir(root); err != nil {
		return fmt.Errorf("enter the new root: %w", err)
	}
	if err := unix.PivotRoot(".", "."); err != nil {
		return fmt.Errorf("change to the new root: %w", err)
	}
	if err := unix.Unmount(".", unix.MNT_DETACH); err != nil {
		return fmt.Errorf("unmount the old root: %w", err)
	}
	if err := os.Chdir("/"); err != nil {
		return fmt.Errorf("enter the new root: %w", err)
	}
	return setAttributes(unix.AT_FDCWD, "/", 0, unix.MOUNT_ATTR_RDONLY|unix.MOUNT_ATTR_NOSUID|unix.MOUNT_ATTR_NODEV)
}

func setAttributes(dir int, path string, flags uint, attributes uint64) error {
	err := unix.MountSetattr(dir, path, flags, &unix.MountAttr{Attr_set: attributes})
	if err != nil {
		return fmt.Errorf("set the attributes of a mount: %w", err)
	}
	return nil
}
