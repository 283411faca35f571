// Package mirror keeps a copy of the work in a Moodle assignment. The copy is a folder with the names of Moodle's own
// download, so that the same work has the same id and digest on both routes. Its [Index] has what a worksheet would
// add.
package mirror

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/grader/class/record/students"
	"isrgrade/internal/osfile"
)

// RosterFile is the name of the file in a mirror that lists the students, in the form of a roster.
const RosterFile = ".participants.csv"

const (
	indexFile = ".isrgrade-moodle.json"
	// markerSuffix ends the name of a hidden file that exists while a submission's folder is complete, and says which
	// version that has.
	markerSuffix = ".version"
)

// An Index describes the class as Moodle showed it when the mirror was updated.
type Index struct {
	Address     string              `json:"address"`
	Title       string              `json:"title"`
	Submissions []students.Student  `json:"submissions"` // each Program is the name of a folder in the mirror
	Gaps        students.RosterGaps `json:"gaps"`
	Notes       []string            `json:"notes,omitempty"`
	// Section is set if the teacher sees only some groups of the course.
	Section *Section `json:"section,omitempty"`
	// WorksheetSaved has, by [Identity.User], the Unix time of the newest worksheet that told a student's lateness.
	WorksheetSaved map[string]int64 `json:"worksheet_saved,omitempty"`
}

// A Section is the part of a class that a teacher sees.
type Section struct {
	IDs  []string `json:"ids"`  // those that its submissions have, or will have
	Keys []string `json:"keys"` // of all of its students
}

// Exists reports whether a folder is a mirror.
func Exists(dir string) bool { return osfile.IsFile(filepath.Join(dir, indexFile)) }

// Read returns the index of a mirror, after checking that each of its submissions is there.
func Read(dir string) (*Index, error) {
	const advice = "run isrgrade batch without a folder, and let it finish"
	index := new(Index)
	text, err := os.ReadFile(filepath.Join(dir, indexFile))
	if err == nil {
		err = json.Unmarshal(text, index)
	}
	if err != nil {
		return nil, fmt.Errorf("read the mirror %s: %w; %s", dir, err, advice)
	}
	for _, s := range index.Submissions {
		if !filepath.IsLocal(s.Program) || !osfile.IsFile(markerOf(dir, s.Program)) {
			return nil, fmt.Errorf("the mirror %s lacks the submission %q; %s", dir, s.Program, advice)
		}
	}
	return index, nil
}

func markerOf(dir, name string) string { return filepath.Join(dir, "."+name+markerSuffix) }

func (index *Index) write(dir string) error {
	text, _ := json.Marshal(index) // cannot fail for these types
	return osfile.WriteFile(filepath.Join(dir, indexFile), text, 0o600)
}
