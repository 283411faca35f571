package config

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/cases"
	"isrgrade/internal/inputfile"
)

// RecordName is the file beside isrgrade.yaml in which an export lists what it has written.
const RecordName = ".isrgrade-export.json"

// Withdrawals is the part of that record which a student's commands read. Unpacking an update over a folder removes no
// file, so a case that the assignment no longer has may still be there.
type Withdrawals struct {
	// Withdrawn has the paths of those cases in the export, with slashes and without an extension.
	Withdrawn []string `json:"withdrawn,omitempty"`
}

// withdrawnIn returns the absolute paths of the withdrawn cases of a students' folder.
func withdrawnIn(folder string) map[string]bool {
	const maxRecordSize = 16 * inputfile.MiB
	name := filepath.Join(folder, RecordName)
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() { // Reading a pipe would block.
		return nil
	}
	var record Withdrawals
	text, _ := inputfile.Read(name, maxRecordSize)
	_ = json.Unmarshal(text, &record) // Without a record, every case counts.
	paths := map[string]bool{}
	for _, path := range record.Withdrawn {
		paths[Absolute(filepath.Join(folder, path))] = true
	}
	return paths
}

// load returns the cases in dir that are not withdrawn, or the built-in ones if dir is empty.
func (s *Suites) load(track *cases.Track, dir string) ([]cases.Case, error) {
	found, err := s.Store.load(track, dir)
	return s.withoutWithdrawn(found, dir), err
}

// withoutWithdrawn removes the withdrawn cases from those that were loaded from dir.
func (s *Suites) withoutWithdrawn(found []cases.Case, dir string) []cases.Case {
	if s.studentsFolder == "" || dir == "" {
		return found
	}
	isWithdrawn := withdrawnIn(s.studentsFolder)
	return slices.DeleteFunc(found, func(c cases.Case) bool {
		return isWithdrawn[Absolute(filepath.Join(dir, c.Name))]
	})
}
