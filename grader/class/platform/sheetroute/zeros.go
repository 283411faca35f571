package sheetroute

import (
	"fmt"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/report/attention"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// addZeroDoubts puts the plan's doubts about zeros into words. The word "all" does not overrule them, since it says
// nothing about these students.
func (r *Result) addZeroDoubts() {
	for _, doubt := range r.Plan.ZeroDoubts {
		r.Doubts = append(r.Doubts, describeZeroDoubt(doubt, r.Count))
		r.ToConfirm = lists.AppendNew(r.ToConfirm, doubt.Keys...)
		for _, key := range doubt.Keys {
			delete(r.All.Zeros, key)
		}
	}
}

func describeZeroDoubt(doubt gradeplan.ZeroDoubt, classSize int) Doubt {
	students := textfmt.Plural(doubt.Count, "student would get", "students would get")
	switch doubt.Kind {
	case gradeplan.EmptySection:
		return Doubt{
			What:   fmt.Sprintf("nobody in the section %q has a submission, and %s 0", doubt.Section, students),
			Remedy: "if your download lacks that section, grade it too, or omit --zero-missing",
			Unless: "nobody in that section has handed in anything",
		}
	case gradeplan.MostOfClass:
		const text = "%d of its %d students have no submission in these results, and would get 0"
		return Doubt{
			What:   fmt.Sprintf(text, doubt.Count, classSize),
			Remedy: attention.GradeWholeClass,
			Unless: "those students have handed in nothing",
		}
	}
	return Doubt{
		What:   "the worksheet does not show that the due date has passed, and " + students + " 0",
		Remedy: "before that date, omit --zero-missing",
		Unless: "it has passed, or the assignment has none",
	}
}
