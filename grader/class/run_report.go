package class

import (
	"errors"
	"io"
	"iter"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/classreport"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/report"
)

// The reports in an output folder.
const (
	JSONFile   = classreport.JSONFile
	CSVFile    = classreport.CSVFile
	JUnitFile  = classreport.JUnitFile
	IndexFile  = classreport.IndexFile
	PageFolder = classreport.PageFolder
)

// results yields the up-to-date results, in the order of the submission ids.
func (s *session) results() iter.Seq2[grader.Result, error] {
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

// forPage returns a result as its student's page shows it. In the given result, the hidden cases are
// already concealed according to the setting for the whole class. If the page has its own setting,
// forPage reloads the result and applies that one instead.
func (s *session) forPage(result grader.Result, of manifest) (grader.Result, error) {
	show, differs := of.PageShow[result.ID]
	if !differs {
		return result, nil
	}
	whole, err := s.resultOf(s.entries[slices.IndexFunc(s.entries, func(e Entry) bool { return e.ID == result.ID })])
	return grader.Conceal(whole, show), err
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
		Kept: Kept{s.kept, partNames(s.keptDiffers)}, OtherCases: s.onOtherCases(), NoFeedback: noFeedback, Uncleaned: errors.Join(s.left...),
	}, nil
}

// writeReports writes all reports of the run that a manifest describes.
func (s *session) writeReports(of manifest) (Summary, error) {
	fileNames := map[string]string{}
	for _, one := range of.Entries {
		fileNames[one.ID] = one.File
	}
	index, err := classreport.Write(s.plan.Out, classreport.Class{
		Index:   report.Index{Title: of.Title, Date: of.Date, Roster: of.Roster, OtherCases: s.onOtherCases(), Notices: of.notices()},
		Results: s.results(), Show: of.Show, Pages: pageNames(of.Entries),
		WritePage: func(w io.Writer, result grader.Result) error {
			own, err := s.forPage(result, of)
			if err != nil {
				return err
			}
			own.Site = s.plan.Site
			source := namedSource(storedSource(s.plan.Out, s.keys[result.ID].Content), fileNames[result.ID])
			return report.WriteHTMLWithSource(w, own, s.plan.Tracks, source)
		},
	})
	return summarize(index), err
}

func pageNames(rows []row) map[string]string {
	var ids []string
	for _, one := range rows {
		ids = append(ids, one.ID)
	}
	return classreport.PageNames(ids)
}
