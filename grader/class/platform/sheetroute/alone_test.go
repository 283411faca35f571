package sheetroute

import (
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/review/summary"
)

// planAlone completes the options for a class that has no output folder, and therefore no decisions.
func (s *Sheet) planAlone(results []assessment.Assessment, options Options, verifies bool) (Result, error) {
	options.Results, options.Verify = results, verifies
	index := &options.Observed
	index.Summaries = summary.OfAll(results)
	index.Notices.Sheets.Rows = options.Rows
	for _, student := range options.Ungraded {
		index.Notices.WithoutResult = append(index.Notices.WithoutResult, student.ID)
	}
	return s.Fill(options)
}

func (s *Sheet) fillAlone(results []assessment.Assessment, options Options) (Result, error) {
	return s.planAlone(results, options, false)
}

func (s *Sheet) verifyAlone(results []assessment.Assessment, options Options) (Result, error) {
	return s.planAlone(results, options, true)
}

// unknownIn returns the authors who have no row.
func unknownIn(r Result) (labels []string) {
	for _, entry := range r.Record.Entries {
		if entry.Kind == decision.KindNotInSheet {
			labels = append(labels, entry.Student)
		}
	}
	return labels
}

// unfilledIn returns the students who have a result, and whose cell does not have its score.
func unfilledIn(r Result) []planreport.Difference {
	return slices.DeleteFunc(slices.Concat(r.Differences, r.Excused), func(d planreport.Difference) bool {
		isGraded := func(it gradeplan.Item) bool { return it.Key() == d.Key && it.Results != nil }
		return !slices.ContainsFunc(r.Plan.Items, isGraded)
	})
}

// missingIn returns what is said about each student without a submission, or else the student's name.
func missingIn(r Result) (lines []string) {
	for _, it := range r.Plan.Items {
		isOwn := func(e decision.Entry) bool { return e.Kind == decision.KindNoSubmission && e.ID == it.ID() }
		if at := slices.IndexFunc(r.Record.Entries, isOwn); at >= 0 {
			lines = append(lines, r.Record.Entries[at].Text)
		} else if it.Missing != nil {
			lines = append(lines, planreport.Label(it))
		}
	}
	return lines
}
