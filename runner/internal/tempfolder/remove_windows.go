package tempfolder

import (
	"errors"
	"os"
	"time"

	"golang.org/x/sys/windows"
)

// deviceOf returns the same device for all files. Mount points need no detection on Windows, because
// there they are links, which are never followed.
func deviceOf(os.FileInfo) uint64 { return 0 }

// removeEntry removes a file or an empty folder. If the entry is in use, it retries for about two seconds, because a
// virus scanner or a process that has just ended may still have it open.
func removeEntry(path string) error {
	for pause := time.Millisecond; ; pause *= 2 {
		err := os.Remove(path)
		inUse := errors.Is(err, windows.ERROR_SHARING_VIOLATION) || errors.Is(err, windows.ERROR_ACCESS_DENIED) ||
			errors.Is(err, windows.ERROR_DIR_NOT_EMPTY)
		if !inUse || pause > 2*time.Second {
			return err
		}
		time.Sleep(pause)
	}
}
