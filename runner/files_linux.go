package runner

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// anonymousFile returns an unnamed file in memory (a memfd), which is cheaper than a pipe and leaves
// nothing behind if the grader is killed.
func anonymousFile(name string) (*os.File, error) {
	fd, err := unix.MemfdCreate(name, unix.MFD_CLOEXEC|unix.MFD_ALLOW_SEALING)
	if err != nil {
		return nil, fmt.Errorf("memfd_create: %w", err)
	}
	return os.NewFile(uintptr(fd), name), nil
}

// inputFile returns a file in memory that holds input, for use as stdin. The file is sealed (see memfd_create(2)), so
// that the program cannot change it.
func inputFile(input []byte) (*os.File, error) {
	f, err := anonymousFile("stdin")
	if err != nil {
		return nil, err
	}
	if err := fillAndSeal(f, input); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

func fillAndSeal(f *os.File, input []byte) error {
	if _, err := f.WriteAt(input, 0); err != nil {
		return err
	}
	// F_SEAL_WRITE is not used, because it fails with EBUSY while the kernel still holds one of the
	// file's pages. F_SEAL_FUTURE_WRITE differs only for existing mappings, and this file has none.
	const seals = unix.F_SEAL_FUTURE_WRITE | unix.F_SEAL_GROW | unix.F_SEAL_SHRINK | unix.F_SEAL_SEAL
	if _, err := unix.FcntlInt(f.Fd(), unix.F_ADD_SEALS, seals); err != nil {
		return fmt.Errorf("seal: %w", err)
	}
	return nil
}
