package attention

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// This file draws the conclusions that need the whole class.

// Remarks returns what the instructor should know, although it calls for no action.
func (class Index) Remarks() (remarks []string) {
	var rescored []string
	for _, person := range class.Notices.Rescored {
		rescored = append(rescored, person.Label())
	}
	if rescored != nil {
		remarks = append(remarks, "the settings changed, and with them scores: "+
			textfmt.Plural(len(rescored), "submission", "submissions")+": "+strings.Join(rescored, "; "))
	}
	var prebuilt []string
	for _, s := range class.Summaries {
		if s.Prebuilt {
			prebuilt = append(prebuilt, students.Person{ID: s.ID, Name: s.Name}.Label())
		}
	}
	if len(prebuilt) > 0 && 2*len(prebuilt) < class.countPrograms() {
		remarks = append(remarks, "most students handed in sources, but an executable was graded for "+countAndName(prebuilt))
	}
	remarks = slices.Concat(remarks, class.pinnedRemark(), class.unreadColumnRemark(), class.lateRemarks())
	return textfmt.MapStrings(remarks, textfmt.Visible)
}

// pinnedRemark counts the clones in which the instructor has checked out a commit. If those are at least half, it names
// the others, because checking out the last commit before a deadline fails in a clone that has only later ones.
func (class Index) pinnedRemark() []string {
	pinned := 0
	var others []string
	for id, version := range class.Notices.Versions {
		if version.IsPinned {
			pinned++
		} else if version.Commit != "" {
			others = append(others, id)
		}
	}
	if pinned == 0 {
		return nil
	}
	clones := textfmt.Plural(pinned, "clone", "clones")
	remark := "in " + clones + " you have checked out a commit, so later commits of its branch do not count"
	if others != nil && len(others) <= pinned {
		slices.Sort(others)
		remark += "; you have not done so for " + countAndName(others)
	}
	return []string{remark}
}

// otherTrackWarning returns a warning if most programs answer the commands of one other track, or nil.
func (class Index) otherTrackWarning() []string {
	counts := map[string]int{}
	for _, s := range class.Summaries {
		counts[s.AlsoTrack]++
	}
	programs := class.countPrograms()
	for track, count := range counts {
		if track != "" && track != class.Notices.AcceptedTrack && 2*count > programs {
			const text = "%d of %d programs answer commands of the exercise %s, but were graded on %s; " +
				"the settings may be those of an earlier assignment"
			return []string{fmt.Sprintf(text, count, programs, track, class.Summaries[0].Track)}
		}
	}
	return nil
}

func (class Index) countPrograms() (count int) {
	for _, s := range class.Summaries {
		if s.Language != "" {
			count++
		}
	}
	return count
}

// unreadColumnRemark names the columns of the roster that seem to be about lateness, and are not read.
func (class Index) unreadColumnRemark() []string {
	if class.Notices.UnreadLateColumns == nil {
		return nil
	}
	return []string{describeUnread(class.Notices.UnreadLateColumns) + "; " + renameColumn}
}

// lateRemarks counts the late students by what the rule deducts.
func (class Index) lateRemarks() (remarks []string) {
	if class.Notices.Terms.Rule == nil {
		return nil
	}
	counts := map[result.Points]int{}
	tooLate, set, held := 0, 0, 0
	holds := Holds(class)
	for _, s := range class.Summaries {
		switch step := s.Steps.OfRule(); {
		case !s.Lateness().IsLate():
		case holds[s.ID] != nil:
			held++
		case s.PointsSet:
			set++
		case class.Notices.Terms.Rule.IsTooLate(s.Lateness().Min):
			tooLate++
		default:
			counts[min(step.Size, class.Notices.Terms.Total.Max())]++
		}
	}
	var parts []string
	for _, size := range slices.Sorted(maps.Keys(counts)) {
		if size == 0 {
			parts = append(parts, fmt.Sprintf("%d without a deduction", counts[size]))
		} else {
			parts = append(parts, fmt.Sprintf("%d with a deduction of %s", counts[size], size))
		}
	}
	if tooLate > 0 {
		parts = append(parts, fmt.Sprintf("%d too late for any points", tooLate))
	}
	if set > 0 {
		parts = append(parts, fmt.Sprintf("%d with points set by hand", set))
	}
	if held > 0 {
		parts = append(parts, fmt.Sprintf("%d held", held))
	}
	if parts != nil {
		remarks = append(remarks, "late submissions: "+strings.Join(parts, ", "))
	}
	return remarks
}
