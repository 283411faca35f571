package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"isrgrade/internal/osfile"
)

// A Checkpoint holds what a run changes in a folder before it writes the reports.
type Checkpoint struct {
	journalSize int64
	hasResults  bool
	files       map[string][]byte // by path
}

// HasResults reports whether the folder had any result.
func (c Checkpoint) HasResults() bool { return c.hasResults }

// checkpointPaths returns the files that a checkpoint covers. The mark comes last, so that a folder counts as
// unfinished until it is restored as a whole.
func (w *Writer) checkpointPaths() (paths []string) {
	stored, _ := os.ReadDir(w.path(casesFolder)) // A new folder has none.
	for _, file := range stored {
		paths = append(paths, w.path(filepath.Join(casesFolder, file.Name())))
	}
	return append(paths, w.path(rosterFile), w.path(factsFile), w.path(manifestFile), w.path(string(Unfinished)))
}

// Checkpoint returns the present state, for [Writer.Restore].
func (w *Writer) Checkpoint() (Checkpoint, error) {
	c := Checkpoint{journalSize: w.Journal.Size(), hasResults: len(w.Journal.ByID) > 0, files: map[string][]byte{}}
	for _, path := range w.checkpointPaths() {
		text, err := ReadRegularFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return c, fmt.Errorf("read the output folder: %w", err)
		}
		c.files[path] = text
	}
	return c, nil
}

// Restore undoes all changes since the checkpoint. The journal must not be used afterwards.
func (w *Writer) Restore(c Checkpoint) error {
	if err := w.Journal.Truncate(c.journalSize); err != nil {
		return err
	}
	for _, path := range w.checkpointPaths() {
		var err error
		if text, existed := c.files[path]; existed {
			err = writeFile(path, text)
		} else {
			err = osfile.RemoveIfExists(path)
		}
		if err != nil {
			return fmt.Errorf("restore the output folder: %w", err)
		}
	}
	return nil
}
