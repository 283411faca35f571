// Package folder reads and writes the files in the subfolder "state" of an output folder. No other package knows their names,
// how they are locked, or their formats in older releases. Every write goes through [Folder.Change], and replaces its file
// atomically.
package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"isrgrade/internal/osfile"
)

// StateName is the name of the subfolder in which an output folder keeps its state between runs. Unlike the reports, the state
// contains the hidden cases. Therefore only its owner can read it, and also the owner's group if the output folder is shared
// with that group.
const StateName = "state"

// A Folder is the path of an output folder, which need not exist.
type Folder string

func (f Folder) path(names ...string) string {
	return filepath.Join(append([]string{string(f), StateName}, names...)...)
}

// JournalPath returns the path of the file of results, for messages.
func (f Folder) JournalPath() string { return f.path("journal.jsonl") }

// Mirror returns the path of the folder with the work that was downloaded from Moodle; see package mirror.
func (f Folder) Mirror() string { return f.path("moodle") }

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

// NewerError reports that an output folder was written by a newer release, which may have stored what this one would lose.
type NewerError struct{ Out, Schema string }

func (e *NewerError) Error() string {
	return fmt.Sprintf("%s was written by a newer release of isrgrade (its format is %q); use that release or a later one", e.Out, e.Schema)
}

// CheckSchema returns a *NewerError if the folder was written by a newer release, and otherwise nil.
func (f Folder) CheckSchema() error {
	if _, err := f.Manifest(); errors.As(err, new(*NewerError)) {
		return err
	}
	return nil
}

// HasState reports whether a run has used the folder. That is the case if the folder has a manifest, or if it has an empty
// journal, which a run leaves if it is killed before it writes the manifest.
func (f Folder) HasState() bool {
	if info, err := os.Lstat(f.path()); err != nil || !info.IsDir() {
		return false
	}
	if _, err := f.Manifest(); !errors.Is(err, fs.ErrNotExist) {
		return err == nil || errors.As(err, new(*NewerError))
	}
	info, err := os.Lstat(f.JournalPath())
	return err == nil && info.Mode().IsRegular() && info.Size() == 0
}

// A Mark is the name of a marker file in the state folder. The file exists while the reports do not yet reflect the stored
// state, so it also reveals an interrupted command. Marks signal unfinished work instead of finished work, so that the folders
// of earlier releases, which wrote no marks, count as finished.
type Mark string

// These are the marker files, one for each kind of work that can be left unfinished.
const (
	Unfinished Mark = "unfinished" // a batch or merge has begun to store results, and has not written its reports
	Deciding   Mark = "deciding"   // a quick command, such as decide or merge, has begun to change the decisions
)

// Set creates the marker file m.
func (w *Writer) Set(m Mark) error { return writeFile(w.path(string(m)), []byte("\n")) }

// Has reports whether the folder has a mark.
func (f Folder) Has(m Mark) bool {
	_, err := os.Lstat(f.path(string(m)))
	return err == nil
}

// MarkFinished removes the marks Unfinished and Deciding, to record that the reports are up to date.
func (w *Writer) MarkFinished() error {
	if err := errors.Join(osfile.RemoveIfExists(w.path(string(Unfinished))), osfile.RemoveIfExists(w.path(string(Deciding)))); err != nil {
		return fmt.Errorf("mark the run as finished: %w", err)
	}
	return nil
}
