package gradebook

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/assessment"
	"isrgrade/internal/textfmt"
)

// doubtEmptySections doubts the zeros of each section in which nobody has a submission. Canvas's download follows the
// section that is selected, so it may simply lack them.
func (f *filler) doubtEmptySections(rows []*row) {
	column := slices.IndexFunc(f.sheet.list.Header.Texts(), func(title string) bool {
		return strings.EqualFold(title, "section") || strings.EqualFold(title, "sections")
	})
	if column < 0 {
		return
	}
	zeros, hasSubmission := map[string][]*row{}, map[string]bool{}
	for _, r := range rows {
		section := r.Row.Text(column)
		_, isWaiting := f.ungraded[r.at]
		switch {
		case isWaiting || slices.ContainsFunc(r.results, func(graded assessment.Assessment) bool { return graded.Program != "" }):
			for _, name := range sectionsIn(section) {
				hasSubmission[name] = true
			}
		case len(r.results) == 0 && r.written != "" && !f.keepsZero(r):
			zeros[section] = append(zeros[section], r)
		}
	}
	// The download of any one of a student's sections would have the submission.
	isDownloaded := func(name string) bool { return hasSubmission[name] }
	for _, section := range slices.Sorted(maps.Keys(zeros)) {
		if section == "" || slices.ContainsFunc(sectionsIn(section), isDownloaded) {
			continue
		}
		for _, r := range zeros[section] { // "all" says nothing about these students
			delete(f.filling.zerosOfAll, r.Keys[0])
		}
		const text = "nobody in the section %q has a submission, and %s 0"
		students := textfmt.Plural(len(zeros[section]), "student would get", "students would get")
		f.doubt(zeros[section], SheetDoubt{
			What:   fmt.Sprintf(text, section, students),
			Want:   "if your download lacks that section, grade it too, or omit --zero-missing",
			Unless: "nobody in that section has handed in anything",
		})
	}
}

// sectionsIn splits a student's sections, which Canvas joins as "A and B", or as "A, B, and C".
func sectionsIn(cell string) []string {
	if first, last, isList := strings.Cut(cell, ", and "); isList {
		return append(strings.Split(first, ", "), last)
	}
	return strings.Split(cell, " and ")
}
