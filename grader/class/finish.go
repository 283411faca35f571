package class

import (
	"errors"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
)

// results yields the up-to-date results, in the order of the submission ids.
func (s *session) results() resultSeq {
	return func(yield func(grader.Result, error) bool) {
		for _, entry := range s.entries {
			if s.hasResult(entry.ID) && !yield(s.resultOf(entry)) {
				return
			}
		}
	}
}

// measuredResult reads the latest result of a submission from the journal, and adds the student's names and
// file names.
func (s *session) measuredResult(entry Entry) (grader.Result, error) {
	_, result, err := s.journal.Read(s.journal.ByID[entry.ID])
	result = entry.withIdentity(entry.withFileName(result))
	entry.addUploadNamesToDoubts(&result) // a doubt is a warning for the instructor
	entry.warnOfReplacedUploads(&result)
	return result, err
}

// resultOf is like measuredResult, and applies the submission's override.
func (s *session) resultOf(entry Entry) (grader.Result, error) {
	result, err := s.measuredResult(entry)
	return s.withOverride(entry, result), err
}

// finish completes m, the description of the run, with what is known only after grading: which scores changed
// with the settings, and which submissions have no result. It stores m and writes the reports.
func (s *session) finish(m manifest) (_ Report, err error) {
	if m.Rescored, err = s.rescoredStudents(); err != nil {
		return Report{}, err
	}
	m.EarlierScores, m.Ungraded = s.earlierScores, slices.DeleteFunc(ids(s.entries), s.hasResult)
	if err := m.write(s.plan.Out); err != nil {
		return Report{}, err
	}
	return s.updateReports(m)
}

// rewriteReports writes the reports and the facts that they show.
func (s *session) rewriteReports(m manifest) (Summary, error) {
	facts, err := s.nextFacts(m)
	if err != nil {
		return Summary{}, err
	}
	s.facts, s.decisions = facts, m.decisions(facts)
	if err := removeFeedback(s.plan.Out); err != nil {
		return Summary{}, err
	}
	index, err := s.writeReports(m)
	if err != nil {
		return Summary{}, err
	}
	if err := facts.write(s.plan.Out); err != nil {
		return Summary{}, err
	}
	inputs, err := s.reportInputsDigest(m) // with the commands as they are now
	if err != nil {
		return Summary{}, err
	}
	summary := summarize(index)
	return summary, writeReportIndex(s.plan.Out, inputs, summary)
}

// updateReports writes the reports, unless they are up to date.
func (s *session) updateReports(m manifest) (Report, error) {
	order := intake.IDOrder()
	slices.SortFunc(s.changes, func(a, b Change) int { return order(a.ID, b.ID) })
	inputs, err := s.reportInputsDigest(m)
	if err != nil {
		return Report{}, err
	}
	summary, upToDate := upToDateSummary(s.plan.Out, inputs)
	if !upToDate {
		if summary, err = s.rewriteReports(m); err != nil {
			return Report{}, err
		}
	}
	if err := markFinished(s.plan.Out); err != nil {
		return Report{}, err
	}
	noFeedback, err := s.writeFeedback(pageNames(m.Entries))
	if err != nil {
		return Report{}, err
	}
	// Results of another build of isrgrade are kept, not regraded. If that build had other cases, OtherCases
	// lists the submissions that were graded on this build's.
	return Report{
		Summary: summary, Roster: s.plan.Roster, Changes: s.changes,
		Graded: s.graded, Left: len(s.entries) - summary.Count,
		Kept: Kept{s.keptCount, partNames(s.keptSettingsDiff)}, OtherCases: s.idsOnNewCases(),
		NoFeedback: noFeedback, Uncleaned: errors.Join(s.cleanupErrors...),
	}, nil
}
