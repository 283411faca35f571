package decision

import (
	"maps"
	"slices"

	"isrgrade/grader/internal/intake"
)

// A FilledSheet is a file that "grades fill" has written.
type FilledSheet struct {
	Path    string `json:"path"`    // absolute
	Digest  string `json:"digest"`  // of its content
	Command string `json:"command"` // fills it again
	// Scores holds the final score of each student of the sheet at that time, or "" for none. It is nil once a later file
	// has taken this one's place.
	Scores map[string]string `json:"scores,omitempty"`
	// PointsSet says, for the submissions that share a row, whether their points were set. That decides which one counts.
	PointsSet map[string]bool `json:"points_set,omitempty"`
	// Others are the submissions that matched no row, such as those of another section.
	Others []string `json:"others,omitempty"`
}

// Changed returns the students whose final score is not that in the file, given the present scores and whose points are
// set. A student who is new to the class may be one of the sheet's who had no score, under another id.
func (f FilledSheet) Changed(scores map[string]string, pointsSet map[string]bool) []string {
	all := maps.Clone(f.Scores)
	if slices.Contains(slices.Collect(maps.Values(f.Scores)), "") {
		maps.Copy(all, scores)
	}
	return slices.DeleteFunc(slices.SortedFunc(maps.Keys(all), intake.IDOrder()), func(id string) bool {
		wasSet, sharesRow := f.PointsSet[id]
		return scores[id] == f.Scores[id] && (!sharesRow || wasSet == pointsSet[id]) || slices.Contains(f.Others, id)
	})
}

// AddFilled records a file. It takes the place of the stale ones that have any of its students, so that a newer download
// can be filled instead.
func (s *Store) AddFilled(file FilledSheet, scores map[string]string, pointsSet map[string]bool) {
	s.Filled = slices.DeleteFunc(slices.Clone(s.Filled), func(earlier FilledSheet) bool { return earlier.Path == file.Path })
	for i, earlier := range s.Filled {
		isInBoth := func(id string) bool {
			_, found := file.Scores[id]
			return found
		}
		if slices.ContainsFunc(slices.Collect(maps.Keys(earlier.Scores)), isInBoth) && len(earlier.Changed(scores, pointsSet)) > 0 {
			s.Filled[i].Scores = nil
		}
	}
	s.Filled = append(s.Filled, file)
}
