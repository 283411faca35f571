package class

import (
	"errors"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
)

// results gives the current results in the order of the ids.
func (s *session) results() results {
	return func(yield func(grader.Result, error) bool) {
		for _, entry := range s.entries {
			at, found := s.journal.byID[entry.ID]
			if !found || at.whole != s.keys[entry.ID].whole() {
				continue
			}
			_, result, err := s.journal.at(at)
			entry.nameFiles(&result)
			if !yield(entry.label(result), err) {
				return
			}
		}
	}
}

// report writes the reports, unless they are in place already.
func (s *session) report() (Report, error) {
	order := intake.IDOrder()
	slices.SortFunc(s.changes, func(a, b Change) int { return order(a.ID, b.ID) })
	about := s.manifest()
	of, err := s.reportsOf(about)
	if err != nil {
		return Report{}, err
	}
	summary, inPlace := readReportIndex(s.plan.Out, of)
	if !inPlace {
		if err := removeFeedback(s.plan.Out); err != nil {
			return Report{}, err
		}
		if summary, err = s.writeReports(about); err != nil {
			return Report{}, err
		}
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
		Kept: s.kept, OtherCases: s.onOtherCases(), NoFeedback: noFeedback, Uncleaned: errors.Join(s.left...),
	}, nil
}
