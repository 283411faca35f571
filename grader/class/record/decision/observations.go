package decision

import (
	"maps"
	"time"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// This file has what a store remembers in order to compare a later run with it.

// A Standing is the last score of a person that was not held.
type Standing struct {
	ID    string        `json:"id"` // of the submission
	Score result.Points `json:"score"`
	Total result.Total  `json:"out_of,omitzero"`
	Facts Facts         `json:"facts"` // those that gave the score, without the entries
	Since time.Time     `json:"since,omitzero"`
	// WasWritten is set if a release up to 3.1.0 has sent or filled in the score. Those held fewer scores.
	WasWritten bool `json:"written,omitempty"`
}

// ScoreIn returns the score as the same share of another total.
func (s Standing) ScoreIn(total result.Total) result.Points {
	return result.Scale(s.Score, s.Total.Max(), total.Max())
}

// After returns the standing that follows last. That is last itself if nothing has changed.
func (s Standing) After(last Standing) Standing {
	s.Facts.Entries = nil
	if s.ID == last.ID && s.Score == last.Score && s.Total == last.Total && encoded(s.Facts) == encoded(last.Facts) {
		return last
	}
	s.WasWritten = last.WasWritten && last.Facts.IsSame(s.Facts)
	return s
}

// A Cell is a value in the column for lateness of the instructor's own roster. It is about the work that was there when
// it was first read.
type Cell struct {
	Text   string    `json:"text"`
	Files  string    `json:"files,omitempty"`  // see [Facts.Files]
	Upload string    `json:"upload,omitempty"` // see [students.Student.UploadName]
	Since  time.Time `json:"since,omitzero"`
}

// ReadCell notes the cell of a roster's row, and reports whether it is about the work that it names.
func (s *Store) ReadCell(row string, cell Cell) bool {
	known, found := s.Cells[row]
	if !found || known.Text != cell.Text {
		s.Cells[row] = cell
		return true
	}
	return known.Files == cell.Files && known.Upload == cell.Upload
}

// mergeObservations takes those of another output folder, where they are the better ones.
func (s *Store) mergeObservations(other Store) {
	s.Versions = merged(s.Versions, other.Versions, func(ours, theirs []Version) bool {
		return len(theirs) > len(ours)
	})
	s.Standings = merged(s.Standings, other.Standings, func(ours, theirs Standing) bool {
		return theirs.Since.After(ours.Since)
	})
	s.Cells = merged(s.Cells, other.Cells, func(ours, theirs Cell) bool {
		if ours.Text == theirs.Text { // The first reading says which work the value is about.
			return theirs.Since.Before(ours.Since)
		}
		return theirs.Since.After(ours.Since)
	})
}

// merged returns a new map with the keys of both.
func merged[V any](ours, theirs map[string]V, prefersTheirs func(ours, theirs V) bool) map[string]V {
	all := map[string]V{}
	maps.Copy(all, ours)
	for key, value := range theirs {
		if own, found := ours[key]; !found || prefersTheirs(own, value) {
			all[key] = value
		}
	}
	return all
}

// UpdateDigest replaces the digest of a student's files in the stored facts. It is called when the files are unchanged
// but their digest is not, because the digest also depends on the release of isrgrade and on the program that a
// decision chooses. Without it, the student would seem to have handed in again.
func (s *Store) UpdateDigest(student students.Student, digest string, stamp Stamp) {
	old := s.Shown[student.ID].Files
	update := func(f Facts) Facts {
		if f.Files == old {
			f.Files = digest
		}
		return f
	}
	s.Shown[student.ID] = update(s.Shown[student.ID])
	if c, found := s.Commands[student.ID]; found && encoded(c.withFacts(update)) != encoded(c) {
		s.Add(c.withFacts(update).factsRecord(stamp))
	}
	for _, person := range student.People() {
		if standing, found := s.Standings[person]; found {
			standing.Facts = update(standing.Facts)
			s.Standings[person] = standing
		}
	}
	for _, row := range student.RosterIDs {
		if cell := s.Cells[row]; cell.Files == old {
			cell.Files = digest
			s.Cells[row] = cell
		}
	}
}
