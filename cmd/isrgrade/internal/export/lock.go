package export

import (
	"errors"
	"path/filepath"
	"time"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
)

// Lock keeps other updates away from an export until unlock is called. It waits for one that is under way. An update of
// a zip file replaces that file, so its lock is that of the folder around it.
func Lock(path string) (unlock func(), err error) {
	const maxWait, pause = 30 * time.Second, 20 * time.Millisecond
	folder := path
	if isZip(path) {
		folder = filepath.Dir(path)
	}
	for start := time.Now(); time.Since(start) < maxWait; time.Sleep(pause) {
		lock, err := osfile.TryLockFolder(folder)
		if err == nil {
			return func() { _ = lock.Close() }, nil // Nothing was written to it.
		}
		if !errors.Is(err, osfile.ErrLocked) {
			// The folder is missing or cannot be used, which the export reports, or its file system has no locks.
			return func() {}, nil
		}
	}
	return nil, usage.Errorf("another command is updating %s; wait for it, and try again", path)
}
