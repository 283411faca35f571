//go:build unix

package tempfolder

import (
	"os"
	"syscall"
)

func deviceOf(info os.FileInfo) uint64 {
	return uint64(info.Sys().(*syscall.Stat_t).Dev)
}

func removeEntry(path string) error { return os.Remove(path) }
