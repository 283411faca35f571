package uploaded

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// NoDate is what Moodle writes in place of a date if there is no submission.
const NoDate = "-"

const undated = -1

// A SubmissionState is what Moodle's worksheets have said about a person's submission.
type SubmissionState struct {
	Dates    []string `json:"dates,omitempty"`     // the "last modified" dates as the sheets wrote them, newest last
	Language string   `json:"language,omitempty"`  // the title of the date column, which identifies the language
	FollowUp bool     `json:"follow_up,omitempty"` // whether Moodle says that the person handed in after being graded
	Changes  int      `json:"changes,omitempty"`   // how many times a sheet has shown that the submission changed
	Pairing
	// IsReopened is set if a sheet has shown a new, empty attempt since the person's files were graded.
	IsReopened bool `json:"reopened,omitempty"`
	// IsUnconfirmed is set if no run has followed the first sheet with the present date. The graded files are assumed to
	// belong to that date, but the student may have handed in between the two downloads.
	IsUnconfirmed bool `json:"unconfirmed,omitempty"`

	isRewritten bool // see [Rows.MarkRewrittenDates]
}

// A Pairing says how the graded files relate to the dates of the worksheets, which are downloaded at other times. At
// most one of IsNewer, IsExpected and IsUndated is set. If none is, the graded files belong to the newest date.
type Pairing struct {
	// IsNewer is set while the submission in Moodle is newer than the graded files.
	IsNewer bool `json:"newer,omitempty"`
	// IsExpected is set if a run has graded new files that no sheet has shown yet. A new date in the next sheet is then
	// theirs.
	IsExpected bool `json:"expected,omitempty"`
	// IsUndated is set if the graded files have changed, and no new date accounts for that.
	IsUndated bool `json:"undated,omitempty"`
	// Files holds, by their digest, each version of the files that was graded and then replaced by another. Its value
	// is the value of [SubmissionState.Changes] to which that version belongs, or undated.
	Files map[string]int `json:"files,omitempty"`
	// HadSameFiles is set only beside IsNewer, if a run has since found no new files, as after a draft was submitted
	// unchanged.
	HadSameFiles bool `json:"same_files,omitempty"`
}

// Date returns the newest date, or "" if no sheet had one.
func (s SubmissionState) Date() string {
	if len(s.Dates) == 0 {
		return ""
	}
	return s.Dates[len(s.Dates)-1]
}

// Version returns a string that distinguishes this submission from the person's earlier and later ones.
func (s SubmissionState) Version() string {
	return fmt.Sprintf("%d, %s", s.Changes, cmp.Or(s.Date(), NoDate))
}

// IsNewerThan reports whether the submission is newer than the graded files, and has changed more often than given.
func (s SubmissionState) IsNewerThan(changes int) bool { return s.IsNewer && s.Changes > changes }

// next returns s updated with seen, which is the submission as a new sheet shows it.
func (s SubmissionState) next(seen SubmissionState) SubmissionState {
	wasDated := isDate(s.Date())
	isFirst := len(s.Dates) == 0
	changed := seen.FollowUp && !s.FollowUp
	switch date := seen.Date(); {
	case seen.IsReopened && len(s.Dates) == 0:
		s.Dates = []string{NoDate} // any date in a later sheet is then a change
	case date == "" || slices.Contains(s.Dates, date):
		// A date that was seen before is either unchanged, or comes from a sheet that was downloaded earlier.
	case seen.isRewritten || seen.Language != s.Language && !canCompare(date, s.Date()):
		s.Dates = slices.Concat([]string{date}, s.Dates) // the last date stays, because decisions refer to it
	default:
		changed = changed || len(s.Dates) > 0
		s.Dates = append(slices.Clip(s.Dates), date)
	}
	s.Language = cmp.Or(seen.Language, s.Language)
	s.IsReopened = s.IsReopened || seen.IsReopened
	s.IsUnconfirmed = s.IsUnconfirmed || isDate(s.Date()) && (isFirst || changed && s.IsExpected)
	if changed {
		s.Changes++
		s.Pairing = Pairing{IsNewer: !s.IsExpected, Files: s.Files}
	} else if s.IsExpected && wasDated && isDate(seen.Date()) {
		s.IsUndated = true
	}
	s.FollowUp, s.IsExpected = seen.FollowUp, false
	return s
}

// WithNewFiles returns the rows updated after a run. The function digests returns those of the files that an id had in
// the last run and has in this one; "" stands for no files.
func (rows Rows) WithNewFiles(digests func(id string) (last, now string)) Rows {
	rows = slices.Clone(rows)
	for i, row := range rows {
		last, now := digests(row.ID)
		if last == now {
			continue
		}
		rows[i].Submission = row.Submission.withFiles(last, now)
		// An acceptance ends when the person hands in again. If the sheets have no dates, only new files show that.
		if len(row.Submission.Dates) == 0 && now != "" {
			rows[i].LastAccepted = cmp.Or(row.Accepted, row.LastAccepted)
			rows[i].Accepted = nil
		}
	}
	return rows
}

// withFiles returns s after a run has graded other files. A download does not say when they were handed in. Files that
// were never graded are taken to belong to the newest date, or to the next one if that already has its files.
func (s SubmissionState) withFiles(last, now string) SubmissionState {
	files := map[string]int{}
	maps.Copy(files, s.Files)
	switch {
	case last == "":
	case s.IsNewer:
		files[last] = s.Changes - 1
	case s.IsExpected || s.IsUndated:
		files[last] = undated
	default:
		files[last] = s.Changes
	}
	version, isKnown := files[now]
	isTaken := s.Date() == NoDate || s.IsExpected || slices.Contains(slices.Collect(maps.Values(files)), s.Changes)
	isExtra := now != "" && !isKnown && isTaken
	// If the sheets have shown a version that was never graded, extra files may be that one instead of the next.
	shown := s.Changes + 1
	if slices.Contains(s.Dates, NoDate) {
		shown--
	}
	mayBeSkipped := isDate(s.Date()) && len(files) < shown
	s.IsExpected = isExtra && !mayBeSkipped
	s.IsUndated = isExtra && mayBeSkipped || version == undated && len(s.Dates) > 0
	s.IsNewer = isKnown && version != undated && version < s.Changes
	s.HadSameFiles = s.IsNewer // the download may be an old one, or the student has returned to these files
	s.Files, s.IsReopened = files, s.IsReopened && last == ""
	return s
}

// WithDownload returns the rows updated after a run has read the downloaded submissions. It sets HadSameFiles for each
// submission that is newer in Moodle. [Rows.WithNewFiles] must be called afterwards, to clear IsNewer where the run did find
// new files.
func (rows Rows) WithDownload() Rows {
	rows = rows.Confirmed()
	for i, row := range rows {
		rows[i].Submission.HadSameFiles = row.Submission.IsNewer
	}
	return rows
}

// Confirmed returns the rows after a run has followed all sheets; see [SubmissionState.IsUnconfirmed].
func (rows Rows) Confirmed() Rows {
	rows = slices.Clone(rows)
	for i := range rows {
		rows[i].Submission.IsUnconfirmed = false
	}
	return rows
}

// HasNewer reports whether Moodle has a newer submission for an id than the graded files, and there has been no run since a
// sheet showed that.
func (rows Rows) HasNewer(id string) bool {
	return slices.ContainsFunc(rows, func(row Row) bool { return row.ID == id && row.Submission.IsNewer && !row.Submission.HadSameFiles })
}

// MostChanged returns the row of an id, or for a group the one that has shown the most changes. It may be zero.
func (rows Rows) MostChanged(id string) (most Row) {
	for _, row := range rows {
		if row.ID == id && row.Submission.Changes >= most.Submission.Changes {
			most = row
		}
	}
	return most
}

// Problem explains that the graded files are out of date, and what to do about it.
func (s SubmissionState) Problem() (problem, advice string) {
	what := "handed in again on " + s.Date()
	switch s.Date() {
	case "":
		what = "handed in again"
	case NoDate:
		what = "the submission was removed"
	}
	if s.HadSameFiles {
		return what, "the last run found no new files, so accept the score if its download was new, " +
			"and otherwise download the submissions again"
	}
	return what, DownloadAgain
}

// DownloadAgain is the advice to give when the platform has a submission that the downloaded folder lacks.
const DownloadAgain = "download the submissions again, and run isrgrade batch"
