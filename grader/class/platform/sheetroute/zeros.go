package sheetroute

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/attention"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// This file doubts zeros that suggest a download of only a part of the class.

// getsNewZero reports whether a student gets a zero for no submission, other than one that a list has had before.
func (c *column) getsNewZero(it gradeplan.Item) bool {
	return len(it.Results) == 0 && it.Write != nil && (!c.isOwnList() || !it.HadZero())
}

// doubtZeros raises a doubt that "all" does not overrule, since that word says nothing about these students.
func (r *Result) doubtZeros(zeros []gradeplan.Item, doubt Doubt) {
	for _, it := range zeros {
		delete(r.All.Zeros, it.Key())
	}
	r.doubt(zeros, doubt)
}

// doubtEmptySections doubts the zeros of each section in which nobody has a submission. Canvas's download follows the
// section that is selected, so it may simply lack them.
func (c *column) doubtEmptySections(r *Result) {
	sections := slices.IndexFunc(c.list.Header.Texts(), func(title string) bool {
		return strings.EqualFold(title, "section") || strings.EqualFold(title, "sections")
	})
	if sections < 0 {
		return
	}
	zeros, hasSubmission := map[string][]gradeplan.Item{}, map[string]bool{}
	hasProgram := func(graded assessment.Assessment) bool { return graded.Program != "" }
	for at, it := range r.Plan.Items {
		section := c.list.Students[at].Row.Text(sections)
		switch {
		case it.IsWaiting || slices.ContainsFunc(it.Results, hasProgram):
			for _, name := range sectionsIn(section) {
				hasSubmission[name] = true
			}
		case c.getsNewZero(it):
			zeros[section] = append(zeros[section], it)
		}
	}
	// The download of any one of a student's sections would have the submission.
	isDownloaded := func(name string) bool { return hasSubmission[name] }
	for _, section := range slices.Sorted(maps.Keys(zeros)) {
		if section == "" || slices.ContainsFunc(sectionsIn(section), isDownloaded) {
			continue
		}
		students := textfmt.Plural(len(zeros[section]), "student would get", "students would get")
		r.doubtZeros(zeros[section], Doubt{
			What:   fmt.Sprintf("nobody in the section %q has a submission, and %s 0", section, students),
			Remedy: "if your download lacks that section, grade it too, or omit --zero-missing",
			Unless: "nobody in that section has handed in anything",
		})
	}
}

// doubtMostZeros doubts the zeros of a sheet in which most students would get one, as they do if late work is graded
// into an output folder of its own. A zero that Moodle's status confirms does not count.
func (c *column) doubtMostZeros(r *Result) {
	var zeros []gradeplan.Item
	for _, it := range r.Plan.Items {
		if c.getsNewZero(it) && it.Status.Work != gradeplan.NoWork {
			zeros = append(zeros, it)
		}
	}
	if !attention.IsMostOfClass(len(zeros), r.Count) {
		return
	}
	const text = "%d of its %d students have no submission in these results, and would get 0"
	r.doubtZeros(zeros, Doubt{
		What:   fmt.Sprintf(text, len(zeros), r.Count),
		Remedy: attention.GradeWholeClass,
		Unless: "those students have handed in nothing",
	})
}

// doubtDueDate stops at a worksheet that does not show whether the due date of the class has passed, if the plan has
// withheld zeros for that reason.
func (r *Result) doubtDueDate() {
	var keys []string
	for _, it := range r.Plan.Items {
		isWithheld := it.Missing != nil && it.Missing.NoZero.Kind == gradeplan.UnknownDue
		if isWithheld && !it.Status.Due.IsOwn && !it.IsAccepted {
			keys = append(keys, it.Key())
		}
	}
	if keys == nil {
		return
	}
	students := textfmt.Plural(len(keys), "student would get", "students would get")
	r.Doubts = append(r.Doubts, Doubt{
		What:   "the worksheet does not show that the due date has passed, and " + students + " 0",
		Remedy: "before that date, omit --zero-missing",
		Unless: "it has passed, or the assignment has none",
	})
	r.ToConfirm = lists.AppendNew(r.ToConfirm, keys...)
	for _, key := range keys {
		delete(r.All.Zeros, key)
	}
}

// sectionsIn splits a student's sections, which Canvas joins as "A and B", or as "A, B, and C".
func sectionsIn(cell string) []string {
	if first, last, isList := strings.Cut(cell, ", and "); isList {
		return append(strings.Split(first, ", "), last)
	}
	return strings.Split(cell, " and ")
}
