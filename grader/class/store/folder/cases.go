package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"isrgrade/cases"
	"isrgrade/grader/class/store/journal"
)

// CaseSet holds cases that were loaded or generated together.
type CaseSet struct {
	// Origin identifies what the cases were made from, such as a track and a seed. Stored cases are
	// looked up by this string, so it must not change between releases.
	Origin string
	Cases  []cases.Case
}

type caseFile struct {
	Origin string       `json:"origin"`
	Cases  []storedCase `json:"cases"`
}

type storedCase struct {
	Name  string `json:"name"`
	Stage string `json:"stage"`
	Trace string `json:"trace"`
}

const casesFolder = "cases"

func casesFile(origin string) string {
	return filepath.Join(casesFolder, journal.HexDigest(origin)+".json")
}

// Cases returns the cases that an earlier run stored under the given
// [CaseSet.Origin], or nil. Reusing them keeps grades stable even if a new release would generate
// different cases.
func (f Folder) Cases(origin string, track *cases.Track) ([]cases.Case, error) {
	path := f.path(casesFile(origin))
	found, err := readCases(path, track)
	if err == nil || errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return found, nil
	}
	return nil, fmt.Errorf("read the stored cases in %s: %w; restore the file, or remove it to have the cases made again", path, err)
}

func readCases(path string, track *cases.Track) ([]cases.Case, error) {
	var file caseFile
	if err := readJSON(path, &file); err != nil {
		return nil, err
	}
	var found []cases.Case
	for _, stored := range file.Cases {
		trace, err := track.Parse(stored.Name, []byte(stored.Trace))
		if err != nil {
			return nil, err
		}
		found = append(found, cases.Case{Name: stored.Name, Stage: stored.Stage, Trace: trace})
	}
	return found, nil
}

// WriteCases stores cases for [Folder.Cases].
func (w *Writer) WriteCases(sets []CaseSet) error {
	for _, set := range sets {
		file := caseFile{Origin: set.Origin}
		for _, c := range set.Cases {
			file.Cases = append(file.Cases, storedCase{c.Name, c.Stage, c.Trace.String()})
		}
		if err := writeJSON(w.path(casesFile(set.Origin)), file); err != nil {
			return err
		}
	}
	return nil
}

// CopyInputs copies the stored cases and the roster of another folder.
func (w *Writer) CopyInputs(from Folder) error {
	found, err := os.ReadDir(from.path(casesFolder))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("copy the stored cases: %w", err)
	}
	for _, file := range found {
		if err := copyFile(from.path(casesFolder, file.Name()), w.path(casesFolder, file.Name())); err != nil {
			return err
		}
	}
	return copyFile(from.path(rosterFile), w.path(rosterFile))
}
