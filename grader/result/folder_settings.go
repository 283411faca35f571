package result

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// FolderSettings describes the isrgrade.yaml that was handed in with the graded program. It has no effect on the score.
type FolderSettings struct {
	File  string `json:"file"`
	Track string `json:"track"`
	// Digests has a digest of each setting, by its key. They are compared when a report is written, because the assignment can
	// change while a result is kept.
	Digests map[string]string `json:"digests,omitempty"`
	Differs []string          `json:"differs,omitempty"` // the keys whose values are not those of the assignment
}

// ForOtherTrack returns a clause that says that the submission's folder is for another exercise, or "" if it is not.
func (r Result) ForOtherTrack() string {
	if f := r.FolderSettings; f != nil && f.Track != r.Track {
		return fmt.Sprintf("%s is for the exercise %s, but this assignment is the exercise %s", f.File, f.Track, r.Track)
	}
	return ""
}

// IntendedTrack returns the track that the program was written for, as far as its replies or its folder show.
func (r Result) IntendedTrack() string {
	switch {
	case r.OtherTrack != "":
		return r.OtherTrack
	case r.FolderSettings != nil:
		return r.FolderSettings.Track
	}
	return r.Track
}

// WithSettingsCompared returns r with a note if its FolderSettings differ from those of the assignment, whose digests are given.
func (r Result) WithSettingsCompared(assignment map[string]string) Result {
	if r.FolderSettings == nil || r.ForOtherTrack() != "" {
		return r
	}
	f := *r.FolderSettings
	for _, key := range slices.Sorted(maps.Keys(f.Digests)) {
		if want, isKnown := assignment[key]; isKnown && want != f.Digests[key] {
			f.Differs = append(f.Differs, key)
		}
	}
	if f.Differs != nil {
		r.Notes = append(slices.Clip(r.Notes),
			fmt.Sprintf("The settings for grading differ from those in %s (%s), so isrgrade check may have shown other points. "+
				"The instructor may have changed them since you got the folder.", f.File, strings.Join(f.Differs, ", ")))
	}
	r.FolderSettings = &f
	return r
}
