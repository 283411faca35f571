package session

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// ReportsError reports that a change is stored in an output folder, but that its reports could not be written.
type ReportsError struct {
	Out string
	// Stored and remedy are parts of the message. stored is its beginning, such as "the results are", and remedy says
	// how to get the reports written.
	Stored, remedy string
	Err            error
}

func (e *ReportsError) Error() string {
	return fmt.Sprintf("%s stored in %s, but the reports could not be written (%v); correct that, and then %s",
		e.Stored, e.Out, e.Err, e.remedy)
}

func (e *ReportsError) Unwrap() error { return e.Err }

// publish stores m, the description of the run, and writes the reports and the feedback archive from the session's results and
// decisions. It skips the reports if they are up to date. Finally it marks the output folder as finished.
func (s *Session) publish(m manifest.Manifest) (Report, error) {
	if err := s.Writer.WriteManifest(m); err != nil {
		return Report{}, err
	}
	if err := pages.RecordOldPages(s.Folder); err != nil {
		return Report{}, err
	}
	record, hadFeedback := pages.LastRecord(s.Folder), pages.StoredFeedback(s.Scope.Out)
	if s.Scope.Feedback == "" { // this run writes no feedback archive, so remove the old one
		if err := pages.RemoveFeedback(s.Scope.Out); err != nil {
			return Report{}, err
		}
	}
	editedCSV, err := record.KeepEditedCSV(s.Scope.Out)
	if err == nil && !record.IsCurrent(s.Scope.Out, s.reportInputs(m)) {
		record, err = s.rewriteReports(m, record)
	}
	if err != nil && editedCSV != "" {
		return Report{}, fmt.Errorf("%w; the edited %s is now %s", err, folder.CSVFile, editedCSV)
	}
	if err != nil {
		return Report{}, err
	}
	oldPages := pages.FeedbackChecksums(s.Scope.Out)
	noFeedback, err := s.writeFeedback(m)
	if err != nil {
		return Report{}, err
	}
	done := Report{Summary: record.Summary, Left: len(s.Submissions) - record.Summary.Count, NoFeedback: noFeedback}
	done.Feedback, done.EditedCSV = s.Scope.Feedback, editedCSV
	done.RevealingPages = pages.Revealing(m)
	for name, checksum := range pages.FeedbackChecksums(s.Scope.Out) {
		if oldPages != nil && oldPages[name] != checksum {
			done.ChangedPages++
		}
	}
	if done.Feedback == "" {
		done.RemovedFeedback = hadFeedback
	}
	return done, s.Writer.MarkFinished()
}

// rewriteReports writes the reports, and then stores what they show of each student, since the instructor's next decision will
// refer to that. The argument last describes the existing reports, so that unchanged pages can be skipped; the result
// describes the new ones.
func (s *Session) rewriteReports(m manifest.Manifest, last pages.ReportRecord) (pages.ReportRecord, error) {
	shown, summaries, err := s.currentFacts(m, s.Submissions)
	if err != nil {
		return pages.ReportRecord{}, err
	}
	s.Store = s.storeWith(m, shown)
	// Clear the stored record of the reports first. If the process were killed while writing pages, the old record would no
	// longer describe them, and the next run could wrongly skip a page.
	if err := s.Writer.WriteReports(pages.ReportRecord{}); err != nil {
		return pages.ReportRecord{}, err
	}
	class := s.ForReports(m)
	record, err := pages.Write(class, last)
	if err != nil {
		// A spreadsheet that has results.csv open can cause this error, and may yet save an edit.
		_ = s.Writer.WriteReports(pages.ReportRecord{CSV: pages.CSVDigest(s.Scope.Out)}) // The first error says more.
		return pages.ReportRecord{}, err
	}
	class.Index.Summaries = summaries
	s.Store.Standings = class.Index.StandingsAfter(record.Held, s.Stamp.Time)
	if err := s.Writer.WriteDecisions(s.Store); err != nil {
		return pages.ReportRecord{}, err
	}
	record.Inputs = s.reportInputs(m)
	return record, s.Writer.WriteReports(record)
}

// ForReports returns the input for writing the reports: the class's results, with the instructor's decisions applied.
func (s *Session) ForReports(m manifest.Manifest) pages.Input {
	class := pages.Input{
		Out: s.Scope.Out, Run: m, Tracks: s.Scope.Tracks, Index: attention.IndexOf(m, s.Store, s.idsOnOtherCases()),
	}
	decisions, submissions := class.Index.Notices.Decisions, map[string]collect.Submission{}
	class.Held = pages.LastRecord(s.Folder).Held
	for _, submission := range s.Submissions {
		submissions[submission.ID] = submission
		if s.HasResult(submission.ID) {
			class.IDs = append(class.IDs, submission.ID)
		}
	}
	class.Result = func(id string) (assessment.Assessment, error) {
		result, err := s.MeasuredResult(submissions[id])
		// A kept result may be too old to have an edition, or have another number for the same cases.
		if s.Keys[id].Suite == m.Key.Suite {
			result.Edition = cmp.Or(m.Edition, result.Edition)
		}
		result.Result = m.WithoutSeed(result.Result).WithSettingsCompared(m.PublicDigests)
		return s.adjustmentOf(submissions[id]).ApplyAndReview(result, m.Terms(), decisions[id].Outdated()), err
	}
	// A file that was handed in alone is stored under a neutral name, so restore the name that the student gave it.
	class.Source = func(id string) result.Source {
		return collect.NamedSource(s.Folder.Sources().Read(s.Keys[id].Content), submissions[id].SingleFileName())
	}
	class.Inputs = func(id string) string {
		at := s.Journal.ByID[id]
		return digestOf(s.Key.Grader, m.PublicDigests, m.HasSeed(), m.Edition, m.Terms(), at.KeyDigest, at.Offset,
			collect.ToStored([]collect.Submission{submissions[id]}), s.adjustmentOf(submissions[id]),
			decisions[id].Outdated())
	}
	return class
}

// reportInputs hashes everything that the reports depend on: the description of the run, the decision log, what grade sheets
// have shown, and the current results. The reports are rewritten when this digest changes.
func (s *Session) reportInputs(m manifest.Manifest) string {
	// A change in these fields alone is no reason to rewrite the reports.
	m.Schema, m.Date, m.Time, m.Settings, m.Named, m.Feedback = "", "", time.Time{}, nil, nil, ""
	inputs := []any{
		pages.Version, m, s.Store.Log, s.Store.Statuses, s.Store.SheetEntries, s.Store.Rows, s.Store.Refused,
	}
	for _, submission := range s.Submissions {
		// A stored result is identified by the digest of its inputs and by its offset in the journal.
		at := s.Journal.ByID[submission.ID]
		inputs = append(inputs, submission.ID, at.KeyDigest, at.Offset, s.HasResult(submission.ID))
	}
	return digestOf(inputs...)
}

func digestOf(values ...any) string {
	text, _ := json.Marshal(values) // cannot fail: the output folder stores the same values as JSON
	return journal.HexDigest(string(text))
}

// Observed returns all that is known about the students of the run m.
func (s *Session) Observed(m manifest.Manifest) (class hold.ClassFacts, err error) {
	class = hold.ClassOf(m, s.Store)
	_, class.Summaries, err = s.currentFacts(m, s.Submissions)
	return class, err
}

// FactsAfter returns the decision store as it will be once the reports of the run m are written, that is, with the
// facts (files, score, warnings) that those reports show of each student. It computes these facts only for the given
// submissions, so the result is valid only for them.
func (s *Session) FactsAfter(m manifest.Manifest, submissions []collect.Submission) (decision.Store, error) {
	shown, _, err := s.currentFacts(m, submissions)
	return s.storeWith(m, shown), err
}

func (s *Session) storeWith(m manifest.Manifest, shown map[string]decision.Facts) decision.Store {
	return s.Store.After(decision.Snapshot{
		Stamp: s.Stamp, Programs: m.Programs, Facts: shown, Ungraded: m.Ungraded, Arrived: s.Arrived,
		Rescored: s.rescored,
	})
}

// currentFacts returns, by student id, what the reports of the run m show of the given submissions, and of the students who
// have a decision but no submission. For a submission without a current result, only Facts.Entries is set, which identifies
// the student's entries on the list "Needs your attention". It also returns the summaries of the results.
func (s *Session) currentFacts(
	m manifest.Manifest, submissions []collect.Submission,
) (map[string]decision.Facts, []summary.Summary, error) {
	all := map[string]decision.Facts{}
	index := attention.IndexOf(m, s.Store, s.idsOnOtherCases())
	for _, submission := range submissions {
		if !s.HasResult(submission.ID) {
			continue
		}
		measured, err := s.MeasuredResult(submission)
		if err != nil {
			return nil, nil, err
		}
		decided := s.adjustmentOf(submission).Apply(measured, m.Terms())
		index.Summaries = append(index.Summaries, summary.Of(decided))
		all[submission.ID] = decision.Facts{}
		if !submission.IsPlaceholder() {
			isDraft := m.Roster != nil &&
				slices.ContainsFunc(m.Roster.Drafts, func(p students.Person) bool { return p.ID == submission.ID })
			all[submission.ID] = decision.Facts{
				Files: s.Keys[submission.ID].Content, Score: ScoreText(measured.Result),
				Members: memberNames(submission), Late: measured.Late, Draft: isDraft,
				Rule: m.Late.InPercent(m.Total), People: slices.Sorted(slices.Values(submission.MemberIDs())),
				Upload: uploadOf(submission),
			}
		}
	}
	class := students.NewDirectory(collect.ToStored(s.Class))
	for id := range s.Store.Commands {
		if !class.Has(id) {
			all[id] = decision.Facts{}
		}
	}
	for id, keys := range attention.EntryKeys(index) {
		facts := all[id]
		facts.Entries = keys
		all[id] = facts
	}
	return all, index.Summaries, nil
}

// memberNames returns the names of a group's members, in an order that does not depend on the roster's.
func memberNames(submission collect.Submission) string {
	byName := func(a, b students.Member) int { return cmp.Compare(a.Name, b.Name) }
	return students.JoinNames(slices.SortedFunc(slices.Values(submission.Members), byName))
}

// ScoreText returns the score of a stored result as text, or "judge_error" if the grader failed and there is no score.
func ScoreText(r result.Result) string {
	if r.Verdict == result.JudgeError {
		return string(result.JudgeError)
	}
	return r.Score.String()
}
