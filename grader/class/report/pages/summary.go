package pages

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// Summary holds the statistics of a class.
type Summary struct {
	Count          int
	Verdicts       map[result.Verdict]int
	MaxScore       result.Points
	Mean           result.Points // rounded to a hundredth
	Median         result.Points // the lower middle value if Count is even
	WithoutScore   int           `json:",omitempty"` // how many of Count are in neither, because the grader failed
	Mistakes       []MistakeCount
	Unfinished     map[string]int `json:",omitempty"` // counts by the title of [summary.Summary.Unfinished]
	Hidden         int            // the number of hidden cases
	UnscoredHidden int            `json:",omitempty"` // those of them that are worth no points
	// Dialect is the input and output format in which the class was graded. OtherDialect lists the ids
	// of the submissions that seem to use a different format.
	Dialect       string
	OtherDialect  []string
	OtherSettings int                 // the number of submissions whose isrgrade.yaml differs from the assignment's
	OtherCases    []string            // the ids of the submissions graded on other cases than the rest of the class
	Attention     attention.Attention // what the instructor should check before releasing grades
	Remarks       []string            // see [attention.Index.Remarks]
	StaleSheets   []string            // the line of Attention about grades that still need uploading, if any
	// Absent is the number of students who have points from the instructor but no submission. Count includes them.
	Absent int
	Copies int `json:",omitempty"` // see [classpage.CountCopies]
}

// MistakeCount counts the submissions that have a fault, separately for those whose report calls it likely. ID is ""
// for a fault without a name.
type MistakeCount struct {
	ID, Title       string
	Certain, Likely int
}

func summarize(class attention.Index) Summary {
	all := class.Summaries
	summary := Summary{
		Count: len(all), Verdicts: map[result.Verdict]int{},
		StaleSheets: class.StaleSheets(), OtherCases: class.OtherCases,
		Attention: attention.NeedsAttention(class),
	}
	summary.Remarks = class.Remarks()
	summary.Copies = classpage.CountCopies(all)
	var scores []result.Points
	for _, student := range all {
		summary.Verdicts[student.Verdict]++
		if student.IsAbsent() {
			summary.Absent++
		}
		summary.MaxScore = max(summary.MaxScore, student.MaxScore)
		summary.Hidden = max(summary.Hidden, student.HiddenCases)
		summary.UnscoredHidden = max(summary.UnscoredHidden, student.UnscoredHidden)
		if student.HasScore() {
			scores = append(scores, student.Score)
		}
		summary.Dialect = student.Dialect
		if student.HasOtherSettings {
			summary.OtherSettings++
		}
		if student.OtherDialect != "" {
			summary.OtherDialect = append(summary.OtherDialect, student.ID)
		}
	}
	summary.WithoutScore = len(all) - len(scores)
	summary.Mean, summary.Median = meanAndMedian(scores)
	summary.Mistakes = countMistakes(all)
	summary.Unfinished = countUnfinished(all)
	return summary
}

func meanAndMedian(scores []result.Points) (mean, median result.Points) {
	if len(scores) == 0 {
		return 0, 0
	}
	var sum result.Points
	for _, score := range scores {
		sum += score
	}
	count := result.Points(len(scores))
	return (sum + count/2) / count, classpage.Median(scores)
}

// countMistakes returns the mistakes, the most frequent first.
func countMistakes(all []summary.Summary) []MistakeCount {
	byID := map[string]*MistakeCount{} // by the id of a mistake, or else by the title
	for _, student := range all {
		for _, fault := range student.Faults {
			key := cmp.Or(fault.ID, fault.Title)
			if byID[key] == nil {
				byID[key] = &MistakeCount{ID: fault.ID, Title: fault.Title}
			}
			if fault.Certain {
				byID[key].Certain++
			} else {
				byID[key].Likely++
			}
		}
	}
	var counts []MistakeCount
	for _, count := range byID {
		counts = append(counts, *count)
	}
	slices.SortFunc(counts, func(a, b MistakeCount) int {
		return cmp.Or(b.Certain+b.Likely-a.Certain-a.Likely, strings.Compare(a.ID, b.ID), strings.Compare(a.Title, b.Title))
	})
	return counts
}

// countUnfinished returns the value of [Summary.Unfinished]. It is nil if empty, as it is after being stored.
func countUnfinished(all []summary.Summary) map[string]int {
	counts := map[string]int{}
	for _, student := range all {
		if title := student.Unfinished.Title; title != "" {
			counts[title]++
		}
	}
	if len(counts) == 0 {
		return nil
	}
	return counts
}
