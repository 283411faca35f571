package view

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"

	"golang.org/x/sys/unix"
)

// publicProcEntries lists the entries of /proc, besides processes, that stay visible because language
// runtimes read them. The other entries are hidden: if the grader runs as root, a program also has uid
// 0 in the sandbox, and could read kernel addresses, other users' keys and device statistics.
var publicProcEntries = map[string]bool{
	"cpuinfo": true, "meminfo": true, "stat": true, "version": true, "filesystems": true, "uptime": true,
	"loadavg": true, "sys": true,
}

// mountProc mounts a /proc that shows only the processes of the sandbox's PID namespace.
func (r *newRoot) mountProc() error {
	if err := r.mkdirAll("/proc"); err != nil {
		return err
	}
	const flags = unix.MS_NOSUID | unix.MS_NODEV | unix.MS_NOEXEC | unix.MS_RDONLY
	if err := unix.Mount("proc", r.hostPath("/proc"), "proc", flags, ""); err != nil {
		return fmt.Errorf("mount a process table: %w", err)
	}
	entries, err := os.ReadDir(r.hostPath("/proc"))
	if err != nil {
		return fmt.Errorf("list the process table: %w", err)
	}
	for _, entry := range entries {
		if _, err := strconv.Atoi(entry.Name()); err == nil || publicProcEntries[entry.Name()] || entry.Type() == fs.ModeSymlink {
			continue
		}
		if err := cover(filepath.Join(r.hostPath("/proc"), entry.Name()), entry.IsDir()); err != nil {
			return err
		}
	}
	return nil
}

// cover hides a file or folder under an empty mount.
func cover(path string, folder bool) error {
	var err error
	if folder {
		err = unix.Mount("tmpfs", path, "tmpfs", unix.MS_RDONLY|unix.MS_NOSUID|unix.MS_NODEV, "size=4k,nr_inodes=1,mode=0555")
	} else {
		err = unix.Mount("/dev/null", path, "", unix.MS_BIND, "")
	}
	if err != nil {
		return fmt.Errorf("cover %s: %w", filepath.Base(path), err)
	}
	// A writable mount would let a program change the mode and the times of the machine's /dev/null.
	return setAttributes(unix.AT_FDCWD, path, 0, device)
}
