package outfile

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// isStream reports whether name is a device, a pipe or an open descriptor such as /dev/stdout, which may lead to a
// regular file. Such a path is written to, and never replaced. Any other link is replaced and not followed, because a
// submission may have planted it.
func isStream(name string) bool {
	info, err := os.Lstat(name)
	if err != nil {
		return false
	}
	if info.Mode()&fs.ModeSymlink != 0 {
		return slices.Contains([]string{"/dev", "/dev/fd", "/proc/self/fd"}, filepath.Dir(name))
	}
	return info.Mode()&(fs.ModeCharDevice|fs.ModeNamedPipe) != 0 || filepath.Dir(name) == "/dev/fd"
}

// writeStream appends, since a descriptor may lead to a log that the shell has opened with ">>".
func writeStream(name string, data []byte) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	return writeAndClose(file, data)
}
