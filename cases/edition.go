package cases

import "io/fs"

// NewestEdition is the number of the newest edition. Editions are numbered from 1, and alike in all tracks.
const NewestEdition = 3

// An Edition is one version of a track's built-in cases. A released edition never changes, so that an assignment keeps
// its points. All editions of a track have the same stages. The fields are those of [Track]. The zero value stands for
// an edition in which the track's cases did not change.
type Edition struct {
	Files, FairFiles fs.FS
}

// LowestEdition returns the lowest edition that has the same cases as edition n.
func (t *Track) LowestEdition(n int) int {
	for n = min(n, len(t.Editions)); n > 1; n-- {
		if t.Editions[n-1].Files != nil {
			return n
		}
	}
	return 1
}

// InEdition returns a copy of the track whose built-in cases are those of edition n.
func (t Track) InEdition(n int) Track {
	if t.Editions != nil {
		edition := t.Editions[t.LowestEdition(n)-1]
		t.Files = edition.Files
		t.FairFiles = edition.FairFiles
	}
	return t
}
