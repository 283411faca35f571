package classpage

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/webpage"
)

// outlier is a submission that uses far more time or memory than others in its language.
type outlier struct {
	Index  int
	Used   int64
	Median int64
}

const (
	minSampleSize = 5
	maxOutliers   = 20
)

// outliers returns the submissions that use the most of a resource. The argument use returns the amount
// that one submission used. A submission is compared with the others in its language, and must exceed both
// Tukey's outer fence (see [outerFence]) and twice the median. The fence alone would flag tiny differences when
// all submissions use about the same amount.
func outliers(class []summary.Summary, use func(summary.Summary) int64) []outlier {
	var found []outlier
	for _, members := range byLanguage(class) {
		if len(members) < minSampleSize {
			continue
		}
		used := make([]int64, len(members))
		for i, member := range members {
			used[i] = use(class[member])
		}
		slices.Sort(used)
		median := Median(used)
		limit := max(outerFence(used), 2*median)
		for _, i := range members {
			if amount := use(class[i]); amount > limit {
				found = append(found, outlier{i, amount, median})
			}
		}
	}
	slices.SortFunc(found, func(a, b outlier) int { return cmp.Or(cmp.Compare(b.Used, a.Used), cmp.Compare(a.Index, b.Index)) })
	return found[:min(len(found), maxOutliers)]
}

// byLanguage returns the indexes of the submissions that were run, grouped by programming language.
func byLanguage(class []summary.Summary) map[string][]int {
	members := map[string][]int{}
	for i, submission := range class {
		if submission.PeakRSSKB > 0 { // a submission that never ran has no peak memory
			members[submission.Language] = append(members[submission.Language], i)
		}
	}
	return members
}

// outerFence returns Tukey's outer fence: the third quartile plus three interquartile ranges.
func outerFence(sorted []int64) int64 {
	low, high := sorted[len(sorted)/4], sorted[len(sorted)*3/4]
	return high + 3*(high-low)
}

// minExtraCPUMS is how many milliseconds above the median a submission's CPU time must be to count as an
// outlier. The margin is needed because even a fast program's total varies by tens of milliseconds
// between runs.
const minExtraCPUMS = 250

// minExtraKiB is the counterpart of minExtraCPUMS for peak memory. A smaller difference may come from sampling.
const minExtraKiB = webpage.SampledKiB

func memoryText(kib int64) string {
	if peak := webpage.PeakMemory(kib); peak != "" {
		return peak + " MiB"
	}
	return "unknown"
}

func outlierViews(
	class []summary.Summary, people []person, minExtra int64,
	use func(summary.Summary) int64, unit func(int64) string,
) []outlierView {
	var views []outlierView
	for _, o := range outliers(class, use) {
		if o.Used-o.Median < minExtra {
			continue
		}
		views = append(views, outlierView{people[o.Index], class[o.Index].Language, unit(o.Used), unit(o.Median)})
	}
	return views
}
