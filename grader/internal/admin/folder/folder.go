// Package folder is the only code that knows the state of an output folder: its files, their lock, and their older
// formats. Every write is atomic.
package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/internal/osfile"
)

// StateName is the name of the subfolder that holds the state. Only the owner can read it, because the state, unlike the
// reports, contains the hidden cases.
const StateName = "state"

// A Folder is the path of an output folder, which need not exist.
type Folder string

func (f Folder) path(names ...string) string {
	return filepath.Join(append([]string{string(f), StateName}, names...)...)
}

// JournalPath returns the path of the file of results, for messages.
func (f Folder) JournalPath() string { return f.path("journal.jsonl") }

// OutputError reports that an output folder cannot be made or written to.
type OutputError struct {
	Out string
	Err error
}

func (e *OutputError) Error() string {
	return fmt.Sprintf("%s cannot be the output folder (%v); give a folder that is writable or can be created", e.Out, e.Err)
}

func (e *OutputError) Unwrap() error { return e.Err }

// BusyError reports that another run is using the journal, the file in which an output folder records
// its results.
type BusyError struct{ Path string }

func (e *BusyError) Error() string {
	return fmt.Sprintf("%s is in use by another run; wait for it, or give another output folder", e.Path)
}

// Lock creates the folder if necessary, and opens its journal for writing. No other process can use the folder until the
// journal is closed. Errors are *OutputError, *BusyError, or internal.
func (f Folder) Lock() (*journal.Journal, error) {
	if err := os.MkdirAll(string(f), 0o755); err != nil {
		return nil, &OutputError{string(f), err}
	}
	if err := os.MkdirAll(f.path(), 0o700); err != nil {
		return nil, &OutputError{string(f), err}
	}
	j, err := journal.Open(f.JournalPath())
	if errors.Is(err, fs.ErrPermission) {
		return nil, &OutputError{string(f), err}
	}
	return j, f.asBusyError(err)
}

// LockShared opens the journal for reading. No process can [Folder.Lock] the folder until it is closed.
func (f Folder) LockShared() (*journal.Journal, error) {
	j, err := journal.OpenReadOnly(f.JournalPath())
	return j, f.asBusyError(err)
}

func (f Folder) asBusyError(err error) error {
	if errors.Is(err, journal.ErrBusy) {
		return &BusyError{f.JournalPath()}
	}
	return err
}

// HasState reports whether the folder has the manifest of a run or, if the run was killed before it wrote that, an
// empty journal.
func (f Folder) HasState() bool {
	if info, err := os.Lstat(f.path()); err != nil || !info.IsDir() {
		return false
	}
	if _, err := f.Manifest(); !errors.Is(err, fs.ErrNotExist) {
		return err == nil
	}
	info, err := os.Lstat(f.JournalPath())
	return err == nil && info.Mode().IsRegular() && info.Size() == 0
}

// A Mark is a file that exists while the reports are behind the state. It means "unfinished" rather than "finished"
// so that folders of earlier releases, which wrote no marks, count as finished.
type Mark string

// The marks.
const (
	Unfinished Mark = "unfinished" // a run has changed something, and has not written its reports
	Deciding   Mark = "deciding"   // the reports may lack a decision that is stored
)

// Set sets the mark in a folder.
func (m Mark) Set(f Folder) error { return statefile.Write(f.path(string(m)), []byte("\n")) }

// IsSet reports whether a folder has the mark.
func (m Mark) IsSet(f Folder) bool {
	_, err := os.Lstat(f.path(string(m)))
	return err == nil
}

// MarkFinished removes both marks.
func (f Folder) MarkFinished() error {
	if err := errors.Join(osfile.RemoveIfExists(f.path(string(Deciding))), osfile.RemoveIfExists(f.path(string(Unfinished)))); err != nil {
		return fmt.Errorf("mark the run as finished: %w", err)
	}
	return nil
}
