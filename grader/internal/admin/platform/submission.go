package platform

import (
	"cmp"
	"fmt"
	"slices"
)

// NoDate is the date of a submission that does not exist, as Moodle writes it.
const NoDate = "-"

// A Submission is what Moodle's worksheets have said about a person's submission. Dates are compared as text, and only
// within one language, because their format depends on it.
type Submission struct {
	Dates    []string `json:"dates,omitempty"`     // of the last change, as each sheet had it; the newest is last
	Language string   `json:"language,omitempty"`  // the title of the dates' column, which stands for their language
	FollowUp bool     `json:"follow_up,omitempty"` // the status says that it came after the grade
	Changes  int      `json:"changes,omitempty"`   // how many sheets have shown a change
	// IsNewer is set while the graded files are older than the submission. IsExpected is set in the opposite case, in
	// which a run has graded new files before any sheet showed them.
	IsNewer    bool `json:"newer,omitempty"`
	IsExpected bool `json:"expected,omitempty"`
}

// Date returns the newest date, or "" if no sheet had one.
func (s Submission) Date() string {
	if len(s.Dates) == 0 {
		return ""
	}
	return s.Dates[len(s.Dates)-1]
}

// Version tells this submission from the person's earlier and later ones.
func (s Submission) Version() string {
	return fmt.Sprintf("%d, %s", s.Changes, cmp.Or(s.Date(), NoDate))
}

// next returns what is known after a sheet has shown the submission as seen.
func (s Submission) next(seen Submission) Submission {
	changed := seen.FollowUp && !s.FollowUp
	if seen.Language != s.Language && seen.Date() != "" {
		s.Language, s.Dates = seen.Language, nil
	}
	if date := seen.Date(); date != "" && !slices.Contains(s.Dates, date) { // an old download has an old date
		changed = changed || len(s.Dates) > 0
		s.Dates = append(slices.Clip(s.Dates), date)
	}
	if changed {
		s.Changes++
		s.IsNewer = !s.IsExpected
	}
	s.FollowUp, s.IsExpected = seen.FollowUp, false
	return s
}

// WithNewFiles returns the rows after a run has graded new files for the ids for which hasNewFiles returns true.
func (rows Rows) WithNewFiles(hasNewFiles func(id string) bool) Rows {
	rows = slices.Clone(rows)
	for i, row := range rows {
		if hasNewFiles(row.ID) {
			rows[i].Submission.IsExpected, rows[i].Submission.IsNewer = !row.Submission.IsNewer, false
		}
	}
	return rows
}

// Describe says that the graded files are older than the submission, and what to do.
func (s Submission) Describe() string {
	switch s.Date() {
	case "":
		return "handed in again; " + DownloadAgain
	case NoDate:
		return "the submission was removed; " + DownloadAgain
	}
	return "handed in again on " + s.Date() + "; " + DownloadAgain
}

// DownloadAgain is the remedy for a submission that the class's folder lacks.
const DownloadAgain = "download the submissions again, and run isrgrade batch"
