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
	// Others are the submissions that matched no row, such as those of another section.
	Others []string `json:"others,omitempty"`
}

// Changed returns the students whose final score is not that in the file, given the present ones. A student who is new
// to the class counts, since the sheet may have a row for them.
func (f FilledSheet) Changed(scores map[string]string) []string {
	if f.Scores == nil {
		return nil
	}
	all := maps.Clone(f.Scores)
	maps.Copy(all, scores)
	return slices.DeleteFunc(slices.SortedFunc(maps.Keys(all), intake.IDOrder()), func(id string) bool {
		return scores[id] == f.Scores[id] || slices.Contains(f.Others, id)
	})
}

// AddFilled records a file. It takes the place of the earlier ones that have any of its students.
func (s *Store) AddFilled(file FilledSheet) {
	s.Filled = slices.DeleteFunc(slices.Clone(s.Filled), func(earlier FilledSheet) bool { return earlier.Path == file.Path })
	for i, earlier := range s.Filled {
		for id := range earlier.Scores {
			if _, found := file.Scores[id]; found {
				s.Filled[i].Scores, s.Filled[i].Others = nil, nil
			}
		}
	}
	s.Filled = append(s.Filled, file)
}
