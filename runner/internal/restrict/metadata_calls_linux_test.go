package restrict

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"isrgrade/internal/osfile"
)

// The arguments are those of the manual pages. This process acts as the caller.
func TestEachCallThatChangesAModeOrATimeIsPerformed(t *testing.T) {
	dir := osfile.RealPath(t.TempDir())
	path := filepath.Join(dir, "file")
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	folder, err := os.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer folder.Close()
	// The memory is mapped, because Go may move its own.
	memory, err := unix.Mmap(-1, 0, 1<<16, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = unix.Munmap(memory) }()
	free := memory
	store := func(data []byte) uint64 {
		address := uint64(uintptr(unsafe.Pointer(&free[0])))
		free = free[copy(free, data)+1:]
		return address
	}
	numbers := func(values ...int64) uint64 {
		return store(unsafe.Slice((*byte)(unsafe.Pointer(&values[0])), 8*len(values)))
	}
	fd, dirFD, workingFolder := uint64(file.Fd()), uint64(folder.Fd()), int64(unix.AT_FDCWD)
	cwd, absolute, name, empty := uint64(workingFolder), store([]byte(path)), store([]byte("file")), store(nil)
	const unchanged = "600 1000000000"
	for _, row := range []struct {
		call string
		args [6]uint64
		want string // the mode, and the time of modification in nanoseconds
		err  error
	}{
		{"chmod", [6]uint64{absolute, 0o700}, "700 1000000000", nil},
		{"fchmod", [6]uint64{fd, 0o700}, "700 1000000000", nil},
		{"fchmodat", [6]uint64{dirFD, name, 0o700}, "700 1000000000", nil},
		{"fchmodat2", [6]uint64{fd, empty, 0o700, unix.AT_EMPTY_PATH}, "700 1000000000", nil},
		{"fchmodat", [6]uint64{dirFD, empty, 0o700}, unchanged, unix.ENOENT},
		{"utime", [6]uint64{absolute, numbers(2, 3)}, "600 3000000000", nil},
		{"utimes", [6]uint64{absolute, numbers(2, 0, 3, 4)}, "600 3000004000", nil},
		{"futimesat", [6]uint64{dirFD, name, numbers(2, 0, 3, 4)}, "600 3000004000", nil},
		{"utimensat", [6]uint64{cwd, absolute, numbers(2, 0, 3, 4)}, "600 3000000004", nil},
		{"utimensat", [6]uint64{fd, 0, numbers(2, 0, 3, unix.UTIME_OMIT)}, unchanged, nil},
		{"file_setattr", [6]uint64{cwd, absolute}, unchanged, unix.EPERM},
	} {
		t.Run(row.call, func(t *testing.T) {
			err := errors.Join(file.Chmod(0o600), unix.Utimes(path, []unix.Timeval{{Sec: 1}, {Sec: 1}}))
			if err != nil {
				t.Fatal(err)
			}
			if err := caller(os.Getpid()).perform(row.call, row.args, []string{dir}); !errors.Is(err, row.err) {
				t.Errorf("got the error %v, want %v", err, row.err)
			}
			info, err := file.Stat()
			if err != nil {
				t.Fatal(err)
			}
			if got := fmt.Sprintf("%o %d", info.Mode().Perm(), info.ModTime().UnixNano()); got != row.want {
				t.Errorf("got %s, want %s", got, row.want)
			}
		})
	}
}
