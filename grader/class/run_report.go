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

// resultOf returns the latest result of a submission, with its final score.
func (s *session) resultOf(entry Entry) (grader.Result, error) {
	_, result, err := s.journal.At(s.journal.ByID[entry.ID])
	result = entry.label(entry.withFileName(result))
	entry.nameAttempts(&result)
	entry.doubtReplaced(&result)
	return s.withOverride(entry, result), err
}

// finish stores what is known only after grading, and writes the reports.
func (s *session) finish(about manifest) (_ Report, err error) {
	about.Rescored, err = s.rescored()
	if err = errors.Join(err, s.measureBases()); err != nil {
		return Report{}, err
	}
	about.Bases, about.EarlierScores, about.Ungraded = s.bases, s.earlierScores, slices.DeleteFunc(ids(s.entries), s.hasResult)
	if err := about.write(s.plan.Out); err != nil {
		return Report{}, err
	}
	return s.report(about)
}

// report writes the reports, unless they are up to date.
func (s *session) report(about manifest) (Report, error) {
	order := intake.IDOrder()
	slices.SortFunc(s.changes, func(a, b Change) int { return order(a.ID, b.ID) })
	of, err := s.reportsOf(about)
	if err != nil {
		return Report{}, err
	}
	summary, inPlace := readReportIndex(s.plan.Out, of)
	if !inPlace {
		if err := removeFeedback(s.plan.Out); err != nil {
			return Report{}, err
		}
		index, err := s.writeReports(about)
		if err != nil {
			return Report{}, err
		}
		summary = summarize(index)
		if err := writeReportIndex(s.plan.Out, of, summary); err != nil {
			return Report{}, err
		}
	}
	if err := markFinished(s.plan.Out); err != nil {
		return Report{}, err
	}
	noFeedback, err := s.writeFeedback(pageNames(about.Entries))
	if err != nil {
		return Report{}, err
	}
	return Report{
		Summary: summary, Roster: s.plan.Roster, Changes: s.changes, Graded: s.graded, Left: len(s.entries) - summary.Count,
		Kept: Kept{s.kept, partNames(s.keptDiffers)}, OtherCases: s.onOtherCases(), NoFeedback: noFeedback, Uncleaned: errors.Join(s.left...),
	}, nil
}
