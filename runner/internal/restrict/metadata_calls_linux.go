package restrict

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"isrgrade/internal/osfile"
)

// This file performs chmod, utimensat and their variants for a confined thread; see [ConfineMetadata].

// caller is the ID of a thread whose system call is suspended.
type caller uint32

// fileArguments are the arguments by which a call names a file, in the form that utimensat takes.
type fileArguments struct {
	dir   int32  // a descriptor of the caller, or AT_FDCWD
	path  uint64 // an address in the caller's memory; 0 means the file of dir itself
	flags uint64
}

// perform carries out the named system call, if its file is inside one of the folders.
func (c caller) perform(call string, args [6]uint64, folders []string) error {
	file, value := fileArguments{dir: int32(args[0]), path: args[1]}, args[2]
	switch call {
	case "chmod", "utime", "utimes":
		file, value = fileArguments{dir: unix.AT_FDCWD, path: args[0]}, args[1]
	case "fchmod":
		file.path, value = 0, args[1]
	case "fchmodat2", "utimensat":
		file.flags = args[3]
	case "file_setattr":
		return unix.EPERM
	}
	fd, err := c.open(file)
	if err != nil {
		return err
	}
	defer unix.Close(fd)
	// Both the check and the change use the open file, so the caller gains nothing by replacing a link in between.
	opened := fmt.Sprint("/proc/self/fd/", fd)
	path, err := os.Readlink(opened)
	if err != nil || !slices.ContainsFunc(folders, func(folder string) bool { return osfile.Within(path, folder) }) {
		return err
	}
	if strings.Contains(call, "chmod") {
		return unix.Chmod(opened, uint32(value))
	}
	times, err := c.readTimes(call, value)
	if err != nil {
		return err
	}
	return unix.UtimesNanoAt(unix.AT_FDCWD, opened, times, 0)
}

// open finds a file as the kernel would for the caller, and returns a descriptor that only identifies it.
func (c caller) open(file fileArguments) (int, error) {
	const pathOnly = unix.O_PATH | unix.O_CLOEXEC
	dir := c.procPath(fmt.Sprint("fd/", file.dir))
	if file.dir == unix.AT_FDCWD {
		dir = c.procPath("cwd")
	}
	if file.path == 0 {
		return unix.Open(dir, pathOnly, 0)
	}
	path, err := c.readPath(file.path)
	if err != nil {
		return -1, err
	}
	if path == "" && file.flags&unix.AT_EMPTY_PATH != 0 {
		return unix.Open(dir, pathOnly, 0)
	}
	if path == "" {
		return -1, unix.ENOENT
	}
	if own, isOwn := strings.CutPrefix(path, "/proc/self/"); isOwn { // glibc implements lchmod with such a path
		path = c.procPath(own)
	}
	if !strings.HasPrefix(path, "/") {
		path = dir + "/" + path
	}
	if file.flags&unix.AT_SYMLINK_NOFOLLOW != 0 {
		return unix.Open(path, pathOnly|unix.O_NOFOLLOW, 0)
	}
	return unix.Open(path, pathOnly, 0)
}

func (c caller) procPath(name string) string { return fmt.Sprintf("/proc/%d/%s", c, name) }

// read returns up to size bytes of the caller's memory. It returns fewer if the mapping ends before.
func (c caller) read(address uint64, size int) ([]byte, error) {
	memory, err := os.Open(c.procPath("mem"))
	if err != nil {
		return nil, err
	}
	defer memory.Close()
	data := make([]byte, size)
	length, _ := memory.ReadAt(data, int64(address))
	return data[:length], nil
}

func (c caller) readPath(address uint64) (string, error) {
	data, err := c.read(address, unix.PathMax)
	if err != nil {
		return "", err
	}
	path, _, isComplete := bytes.Cut(data, []byte{0})
	if !isComplete {
		return "", unix.ENAMETOOLONG
	}
	return string(path), nil
}

// readTimes returns the times of access and modification that a call gives, or nil for the present time.
func (c caller) readTimes(call string, address uint64) ([]unix.Timespec, error) {
	if address == 0 {
		return nil, nil
	}
	times := make([]unix.Timespec, 2)
	data, err := c.read(address, binary.Size(times))
	if err != nil {
		return nil, err
	}
	switch call {
	case "utime":
		var seconds unix.Utimbuf
		_, err = binary.Decode(data, binary.NativeEndian, &seconds)
		times[0].Sec, times[1].Sec = seconds.Actime, seconds.Modtime
	case "utimes", "futimesat": // These have the layout of utimensat, but count microseconds.
		_, err = binary.Decode(data, binary.NativeEndian, times)
		times[0].Nsec *= 1000
		times[1].Nsec *= 1000
	default:
		_, err = binary.Decode(data, binary.NativeEndian, times)
	}
	return times, err
}
