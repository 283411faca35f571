// Package cachefolder notices damage to a folder of the cache, such as the block of zeros that a power cut can leave.
// A tool that reads a damaged file may crash or misbehave, which would look like a fault of the student's program.
package cachefolder

import (
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

const checksumFile = "checksum"

// Contents lists the files that a folder exists to keep, as patterns for [fs.Glob].
type Contents []string

// Seal stores the checksum of a folder that is complete.
func (c Contents) Seal(folder string) error {
	sum, err := c.checksum(folder)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(folder, checksumFile), []byte(sum), 0o644)
}

// KeepIfIntact reports whether a folder has the contents that it was sealed with. It removes any other folder, so that
// the caller can make it again.
func (c Contents) KeepIfIntact(folder string) bool {
	if _, err := os.Stat(folder); err != nil {
		return false
	}
	sealed, _ := os.ReadFile(filepath.Join(folder, checksumFile)) // a missing file matches no checksum
	if sum, err := c.checksum(folder); err == nil && sum == string(sealed) {
		return true
	}
	_ = os.RemoveAll(folder) // if this fails, the folder is refused again the next time
	return false
}

func (c Contents) checksum(folder string) (string, error) {
	hash := crc32.NewIEEE()
	for _, pattern := range c {
		names, err := fs.Glob(os.DirFS(folder), pattern)
		if err != nil {
			return "", err
		}
		for _, name := range names {
			if err := copyFile(hash, filepath.Join(folder, name)); err != nil {
				return "", err
			}
		}
	}
	return fmt.Sprintf("%08x\n", hash.Sum32()), nil
}

// copyFile writes the bytes of a regular file. It leaves out a link, whose target belongs to another folder.
func copyFile(to io.Writer, path string) error {
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() {
		return err
	}
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = io.Copy(to, file)
	return err
}
