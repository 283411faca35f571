package folder

import "isrgrade/internal/osfile"

const newWorkFile = "new-work.json"

// NewWork is the work that was last refused because it looked like another assignment. The instructor's answer is
// stored with it, and not given by a flag, since a flag would stay in a script and let the next assignment in too.
type NewWork struct {
	Digests    []string `json:"digests"` // of the files of each submission
	IsAccepted bool     `json:"accepted"`
}

// NewWork returns the stored value. If there is none or it is damaged, the instructor is only asked again.
func (f Folder) NewWork() (work NewWork) {
	if readJSON(f.path(newWorkFile), &work) != nil {
		return NewWork{}
	}
	return work
}

// WriteNewWork replaces the stored value, or removes it if work has no digests.
func (f Folder) WriteNewWork(work NewWork) error {
	if work.Digests == nil {
		return osfile.RemoveIfExists(f.path(newWorkFile))
	}
	return writeJSON(f.path(newWorkFile), work)
}
