package gradebook

import (
	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/attention"
)

// alone completes the options for a class that has no output folder, and therefore no decisions.
func alone(results []assessment.Assessment, options Options) Options {
	if options.Conclude != nil {
		return options
	}
	index := attention.Index{Summaries: attention.SummarizeAll(results)}
	index.Notices.Sheets.Rows = options.Known
	for _, student := range options.Ungraded {
		index.Notices.WithoutResult = append(index.Notices.WithoutResult, student.ID)
	}
	options.Conclude = index.ConcludeWith
	return options
}

func (s *Sheet) fillAlone(results []assessment.Assessment, options Options) (Filling, error) {
	return s.Fill(results, alone(results, options))
}

func (s *Sheet) verifyAlone(results []assessment.Assessment, options Options) (Filling, error) {
	return s.Verify(results, alone(results, options))
}
