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

// resultOf returns the latest result of a submission as the reports show it: with the student's names and
// file names, and with the instructor's override applied.
func (s *session) resultOf(entry Entry) (grader.Result, error) {
	_, result, err := s.journal.At(s.journal.ByID[entry.ID])
	result = entry.labelResult(entry.withFileName(result))
	entry.nameAttemptsInDoubts(&result)
	entry.warnOfReplacedUploads(&result)
	return s.withOverride(entry, result), err
}

// finish adds to the run's manifest what is known only after grading, stores it, and writes the reports.
func (s *session) finish(m manifest) (_ Report, err error) {
	m.Rescored, err = s.rescored()
	if err = errors.Join(err, s.completeBases()); err != nil {
		return Report{}, err
	}
	m.Bases, m.EarlierScores, m.Ungraded = s.bases, s.earlierScores, slices.DeleteFunc(ids(s.entries), s.hasResult)
	if err := m.write(s.plan.Out); err != nil {
		return Report{}, err
	}
	return s.updateReports(m)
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
		if err := removeFeedback(s.plan.Out); err != nil {
			return Report{}, err
		}
		index, err := s.writeReports(m)
		if err != nil {
			return Report{}, err
		}
		summary = summarize(index)
		if err := writeReportIndex(s.plan.Out, inputs, summary); err != nil {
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
	return Report{
		Summary: summary, Roster: s.plan.Roster, Changes: s.changes,
		Graded: s.graded, Left: len(s.entries) - summary.Count,
		Kept: Kept{s.keptCount, partNames(s.keptDiffers)}, OtherCases: s.idsOnNewCases(),
		NoFeedback: noFeedback, Uncleaned: errors.Join(s.cleanupErrors...),
	}, nil
}
