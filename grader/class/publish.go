package class

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/pages"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// ReportsError reports that a change is stored in an output folder, but that its reports could not be written.
type ReportsError struct {
	Out            string
	stored, remedy string // what is stored, with its verb, and how to get the reports
	Err            error
}

func (e *ReportsError) Error() string {
	return fmt.Sprintf("%s stored in %s, but the reports could not be written (%v); correct that, and then %s", e.stored, e.Out, e.Err, e.remedy)
}

func (e *ReportsError) Unwrap() error { return e.Err }

// publish stores m, the description of the run, and derives and writes every report from the state.
func (s *session) publish(m manifest.Run) (Report, error) {
	if err := s.writer.WriteManifest(m); err != nil {
		return Report{}, err
	}
	record, hadFeedback := s.folder.Reports(), pages.StoredFeedback(s.plan.Out)
	if s.plan.Feedback == "" { // otherwise it is replaced
		if err := pages.RemoveFeedback(s.plan.Out); err != nil {
			return Report{}, err
		}
	}
	if !record.IsCurrent(s.plan.Out, s.reportInputs(m)) {
		var err error
		if record, err = s.rewriteReports(m, record); err != nil {
			return Report{}, err
		}
	}
	noFeedback, err := pages.WriteFeedback(s.plan.Out, s.plan.Feedback, m, s.isGraded)
	if err != nil {
		return Report{}, err
	}
	done := Report{Summary: record.Summary, Roster: s.plan.Roster, Left: len(s.entries) - record.Summary.Count, OtherCases: s.idsOnNewCases(), NoFeedback: noFeedback}
	done.Feedback = s.plan.Feedback
	if done.Feedback == "" {
		done.RemovedFeedback = hadFeedback
	}
	return done, s.writer.MarkFinished()
}

// rewriteReports writes the reports, and then the facts that they show.
func (s *session) rewriteReports(m manifest.Run, last pages.Record) (_ pages.Record, err error) {
	if s.facts, err = s.factsAfter(m, s.entries); err != nil {
		return pages.Record{}, err
	}
	// If the process is killed below, a page may be newer than the record says.
	if err := s.writer.WriteReports(pages.Record{}); err != nil {
		return pages.Record{}, err
	}
	record, err := pages.Write(s.forReports(m), last)
	if err != nil {
		return pages.Record{}, err
	}
	if err := s.writer.WriteDecisions(s.facts); err != nil {
		return pages.Record{}, err
	}
	record.Inputs = s.reportInputs(m)
	return record, s.writer.WriteReports(record)
}

// forReports returns the class with its decisions applied.
func (s *session) forReports(m manifest.Run) pages.Class {
	class := pages.Class{Out: s.plan.Out, Run: m, Tracks: s.plan.Tracks, Index: m.Index(s.facts, s.idsOnNewCases())}
	decisions, entries := m.Decisions(s.facts), map[string]Entry{}
	class.Index.Notices.Decisions = decisions
	for _, entry := range s.entries {
		if entries[entry.ID] = entry; s.hasResult(entry.ID) {
			class.IDs = append(class.IDs, entry.ID)
		}
	}
	class.Result = func(id string) (result.Result, error) {
		result, err := s.measuredResult(entries[id])
		return s.overrideOf(entries[id]).Decided(result, decisions[id].Outdated()), err
	}
	class.Source = func(id string) report.Source { // it is stored without the student's name for a single file
		return namedSource(s.folder.Sources().Read(s.keys[id].Content), entries[id].singleFileName())
	}
	class.Inputs = func(id string) string {
		at := s.journal.ByID[id]
		return digestOf(s.key.Grader, at.KeyDigest, at.Offset, toStored([]Entry{entries[id]}), s.overrideOf(entries[id]), decisions[id].Outdated())
	}
	return class
}

// reportInputs hashes the inputs of the reports: the description of the run, the log and the current results.
func (s *session) reportInputs(m manifest.Run) string {
	m.Schema, m.Date, m.Time, m.Settings, m.Named, m.Feedback = "", "", time.Time{}, nil, nil, "" // none of them is a reason to rewrite the reports
	inputs := []any{pages.Version, m, s.facts.Log, s.facts.Statuses, s.facts.SheetEntries, s.facts.Rows}
	for _, entry := range s.entries {
		// A stored result is identified by the digest of its inputs and by its offset in the journal.
		at := s.journal.ByID[entry.ID]
		inputs = append(inputs, entry.ID, at.KeyDigest, at.Offset, s.hasResult(entry.ID))
	}
	return digestOf(inputs...)
}

func digestOf(values ...any) string {
	text, _ := json.Marshal(values) // they are all stored as JSON
	return journal.HexDigest(string(text))
}

// factsAfter returns what to store once the reports of the run that m describes are written. The
// result is valid only for the given submissions.
func (s *session) factsAfter(m manifest.Run, entries []Entry) (decision.Store, error) {
	shown, err := s.currentFacts(m, entries)
	formerID := func(id string) string { return s.previous.FormerID(id, m.Entries) }
	return s.facts.After(decision.Run{
		Stamp: s.stamp, Overrides: m.Overrides, File: m.Config.Path, Programs: m.Programs,
		Facts: shown, Ungraded: m.Ungraded, FormerID: formerID, InShards: s.inShards, Arrived: s.arrived,
	}), err
}

// currentFacts returns the facts of the given submissions in the run that m describes, and of the students
// without one. Submissions without a current result have only entries.
func (s *session) currentFacts(m manifest.Run, entries []Entry) (map[string]report.Facts, error) {
	all := map[string]report.Facts{}
	index := m.Index(s.facts, s.idsOnNewCases())
	for _, entry := range entries {
		if !s.hasResult(entry.ID) {
			continue
		}
		measured, err := s.measuredResult(entry)
		if err != nil {
			return nil, err
		}
		index.Summaries = append(index.Summaries, report.Summarize(s.overrideOf(entry).Apply(measured)))
		all[entry.ID] = report.Facts{}
		if !entry.isAbsent() {
			isDraft := m.Roster != nil && slices.ContainsFunc(m.Roster.Drafts, func(p result.Person) bool { return p.ID == entry.ID })
			all[entry.ID] = report.Facts{
				Files: s.keys[entry.ID].Content, Score: scoreText(measured), Members: memberNames(entry),
				Status: report.Status{Late: measured.Late, Draft: isDraft},
			}
		}
	}
	for id := range s.facts.Joint(m.Overrides) {
		if indexOfID(s.plan.Entries, id) < 0 {
			all[id] = report.Facts{}
		}
	}
	for id, keys := range report.EntryKeys(index) {
		facts := all[id]
		facts.Entries = keys
		all[id] = facts
	}
	return all, nil
}

// memberNames returns the names of a group's members, in an order that does not depend on the roster's.
func memberNames(entry Entry) string {
	return students.JoinNames(slices.SortedFunc(slices.Values(entry.Members), func(a, b Member) int { return cmp.Compare(a.Name, b.Name) }))
}

// scoreText returns the score of a stored result as text. A judge error has none.
func scoreText(r result.Result) string {
	if r.Verdict == result.JudgeError {
		return string(result.JudgeError)
	}
	return r.Score.String()
}
