package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"isrgrade/internal/osfile"
)

const checkpointFile = "checkpoint.json"

// A Checkpoint holds what a run changes in a folder before it writes the reports.
type Checkpoint struct {
	JournalSize int64             `json:"journal_size"`
	HasResults  bool              `json:"has_results"`
	Files       map[string][]byte `json:"files"` // by slash-separated name in the state folder
}

// checkpointNames returns the files that a checkpoint covers. The mark comes last, so that a folder counts as
// unfinished until it is restored as a whole.
func (w *Writer) checkpointNames() (names []string) {
	stored, _ := os.ReadDir(w.path(casesFolder)) // A new folder has none.
	for _, file := range stored {
		names = append(names, casesFolder+"/"+file.Name())
	}
	return append(names, rosterFile, factsFile, manifestFile, string(Unfinished))
}

// Checkpoint returns the present state, for [Writer.Restore]. It also stores it until [Writer.DropCheckpoint], so that
// a later command can undo a run that is interrupted.
func (w *Writer) Checkpoint() (Checkpoint, error) {
	c := Checkpoint{JournalSize: w.Journal.Size(), HasResults: len(w.Journal.ByID) > 0, Files: map[string][]byte{}}
	for _, name := range w.checkpointNames() {
		text, err := ReadRegularFile(w.path(name))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return c, fmt.Errorf("read the output folder: %w", err)
		}
		c.Files[name] = text
	}
	return c, writeJSON(w.path(checkpointFile), c)
}

// HasCheckpoint reports whether a run that may still be undone is under way, or was interrupted.
func (f Folder) HasCheckpoint() bool { return osfile.IsFile(f.path(checkpointFile)) }

// StoredCheckpoint returns the checkpoint of an interrupted run, and reports whether there is one that is intact.
func (w *Writer) StoredCheckpoint() (c Checkpoint, found bool) {
	err := readJSON(w.path(checkpointFile), &c)
	return c, err == nil && c.JournalSize <= w.Journal.Size()
}

// DropCheckpoint makes the changes since the stored checkpoint permanent.
func (w *Writer) DropCheckpoint() error {
	if err := osfile.RemoveIfExists(w.path(checkpointFile)); err != nil {
		return fmt.Errorf("remove the checkpoint: %w", err)
	}
	return nil
}

// Restore undoes all changes since the checkpoint. The journal must not be used afterwards.
func (w *Writer) Restore(c Checkpoint) error {
	if err := w.Journal.Truncate(c.JournalSize); err != nil {
		return err
	}
	for _, name := range w.checkpointNames() {
		var err error
		if text, existed := c.Files[name]; existed {
			err = writeFile(w.path(name), text)
		} else {
			err = osfile.RemoveIfExists(w.path(name))
		}
		if err != nil {
			return fmt.Errorf("restore the output folder: %w", err)
		}
	}
	return w.DropCheckpoint()
}
