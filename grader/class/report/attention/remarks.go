package attention

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/record/students"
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
	return textfmt.MapStrings(slices.Concat(remarks, class.pinnedRemark(), class.lateRemarks()), textfmt.Visible)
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
