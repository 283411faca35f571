package collect

import (
	"path/filepath"

	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
)

// MirrorOf returns the path of the mirror in the output folder out.
func MirrorOf(out string) string { return folder.Folder(out).Mirror() }

// findInMirror is [Find] for a mirror, whose index says whose each folder is.
func findInMirror(dir string) (Listing, error) {
	index, err := mirror.Read(dir)
	if err != nil {
		return Listing{}, err
	}
	found := Listing{Layout: "Moodle", Folder: dir, Notes: index.Notes, Mirror: index}
	for _, s := range index.Submissions {
		file := File{Path: filepath.Join(dir, s.Program), As: s.Program, Item: s.Program}
		found.Submissions = append(found.Submissions, Submission{Student: s, Files: []File{file}})
	}
	return found, nil
}

// MirrorRoster takes the place of [StoredState.Roster] and [StoredState.JoinRoster] for a mirror, which needs no
// matching.
func (c Listing) MirrorRoster() (*Roster, *students.RosterGaps, error) {
	roster, err := ReadRoster(filepath.Join(c.Folder, mirror.RosterFile))
	return roster, &c.Mirror.Gaps, err
}
