package cases

import "io/fs"

// An Edition is one version of a track's built-in cases. A released edition never changes, so that an assignment keeps
// its points. All editions of a track have the same stages. The fields are those of [Track].
type Edition struct {
	Files, FairFiles fs.FS
}

// NewestEdition returns the number of the track's newest edition. Editions are numbered from 1.
func (t *Track) NewestEdition() int { return max(1, len(t.Editions)) }

// InEdition returns a copy of the track whose built-in cases are those of edition n, which must exist.
func (t Track) InEdition(n int) Track {
	if t.Editions != nil {
		t.Files = t.Editions[n-1].Files
		t.FairFiles = t.Editions[n-1].FairFiles
	}
	return t
}
