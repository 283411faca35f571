package folder

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"isrgrade/grader/class/store/journal"
	"isrgrade/internal/gitignore"
	"isrgrade/internal/osfile"
)

// A Writer has the methods that change a folder. Only [Folder.Change] makes one, so nothing is written without the lock.
type Writer struct {
	Folder
	Journal *journal.Journal // the stored results, open for writing
}

// Change is the only way to change an output folder. It creates the folder if necessary, takes the exclusive lock, and removes
// the temporary files that a killed process has left. It then calls change, which reads and writes the folder, and flushes the
// result to disk. Apart from the error of change, it returns an *OutputError, a *BusyError, a *NewerError, or an unexpected I/O
// error.
func (f Folder) Change(change func(*Writer) error) error {
	// Check the format before opening the journal, because opening it may drop lines that this release cannot read.
	if err := f.CheckSchema(); err != nil {
		return err
	}
	if err := f.create(); err != nil {
		return &OutputError{string(f), err}
	}
	f.shareWithGroup()
	results, err := f.waitForLock(journal.Open)
	if errors.Is(err, fs.ErrPermission) {
		return &OutputError{string(f), err}
	}
	if err != nil {
		return err
	}
	defer results.Close() // each result was flushed when it was added, so a failure loses no data
	f.removeLeftovers()
	if err := change(&Writer{f, results}); err != nil {
		return err
	}
	for _, dir := range f.directories() {
		if err := osfile.SyncFolder(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// shareWithGroup lets several accounts use one output folder. If the folder has the setgid bit, it gives the folder's group the
// permission to change the state and replace the reports, even if they were written before the folder was shared. It ignores
// errors: only a file's owner can change its permissions, so another account's files are fixed by that account's next command.
func (f Folder) shareWithGroup() {
	group, isShared := osfile.SharedGroup(string(f))
	if !isShared {
		return
	}
	_ = osfile.Share(string(f), group)
	_ = osfile.Share(filepath.Join(string(f), PageFolder), group)
	reports, _ := f.Files()
	for _, path := range append(reports, filepath.Join(string(f), gitignore.Name)) {
		_ = osfile.Share(path, group)
	}
	_ = filepath.WalkDir(f.path(), func(path string, _ fs.DirEntry, _ error) error {
		_ = osfile.Share(path, group)
		return nil
	})
}

// ReadJournal opens the journal for reading. Nobody can change the folder until it is closed.
func (f Folder) ReadJournal() (*journal.Journal, error) { return f.waitForLock(journal.OpenReadOnly) }

// LockShared takes a shared lock, which keeps other processes from changing the folder until the returned file is closed. Unlike
// [Folder.ReadJournal], it does not read the journal.
func (f Folder) LockShared() (*os.File, error) { return f.waitForLock(journal.LockShared) }

// LockGrades takes the lock of the commands that write grades to a platform, until the result is closed. It does not
// keep anybody from changing the folder.
func (f Folder) LockGrades() (io.Closer, error) {
	return f.waitForLock(func(string) (io.Closer, error) {
		lock, err := osfile.TryLockFolder(f.path())
		if errors.Is(err, osfile.ErrLocked) {
			return nil, journal.ErrBusy
		}
		return lock, err
	})
}

// waitForLock calls open on the journal, and retries while another process has the lock. Most commands hold the lock only
// briefly, so it waits up to maxWait before it returns a *BusyError. It does not wait for a batch, which takes much longer. A
// running batch is recognized by having the mark Unfinished without the mark Deciding.
func (f Folder) waitForLock[T any](open func(path string) (T, error)) (T, error) {
	const maxWait, pause = 10 * time.Second, 10 * time.Millisecond
	for start := time.Now(); ; time.Sleep(pause) {
		opened, err := open(f.JournalPath())
		if !errors.Is(err, journal.ErrBusy) {
			return opened, err
		}
		if f.Has(Unfinished) && !f.Has(Deciding) || time.Since(start) > maxWait {
			return opened, &BusyError{f.JournalPath()}
		}
	}
}

// directories returns the output folder and the subfolders that isrgrade writes to. Each subfolder comes before its parent.
func (f Folder) directories() []string {
	return []string{string(f.Sources()), f.path(casesFolder), f.path(), filepath.Join(string(f), PageFolder), string(f)}
}

// removeLeftovers removes the temporary files that a killed process has left. The top level of the output folder may also hold
// the user's own files, so there it removes only the temporary files that belong to a report.
func (f Folder) removeLeftovers() {
	reports := reportNames()
	for _, dir := range f.directories() {
		osfile.RemoveLeftovers(dir, func(name string) bool { return dir != string(f) || slices.Contains(reports, name) })
	}
}
