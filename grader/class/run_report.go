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
			if !yield(s.resultOf(entry)) {
				return
			}
		}
	}
}

// resultOf returns the latest result of a submission, with its final score.
func (s *session) resultOf(entry Entry) (grader.Result, error) {
	_, result, err := s.journal.at(s.journal.byID[entry.ID])
	entry.nameFiles(&result)
	return s.plan.Overrides[entry.ID].apply(entry.label(result)), err
}

// forPage returns a concealed result as its student's page shows it.
func (s *session) forPage(result grader.Result, of manifest) (grader.Result, error) {
	show, differs := of.PageShow[result.ID]
	if !differs {
		return result, nil
	}
	whole, err := s.resultOf(s.entries[slices.IndexFunc(s.entries, func(e Entry) bool { return e.ID == result.ID })])
	return grader.Conceal(whole, show), err
}

// report writes the reports, unless they are in place already.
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
