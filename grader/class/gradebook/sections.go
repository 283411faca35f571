package gradebook

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/gradesheet"
	"isrgrade/internal/textfmt"
)

// others tells the students of a sheet from those of another section, whose submissions have no row in it.
type others struct {
	inOtherSheet map[string]bool // the ids of the submissions whose row is in another download of this column
	areMissing   map[int]bool    // the rows that match a student of the roster who has no submission
}

func (f *filler) findOthers(matcher gradesheet.Matcher) others {
	o := others{map[string]bool{}, map[int]bool{}}
	isHere := map[string]bool{}
	for _, student := range f.sheet.list.Students {
		isHere[student.Keys[0]] = true
	}
	// Two plain sheets may have the same student under different ids.
	for _, row := range f.Known {
		if f.filling.IsDownload && row.Column == f.columnID && len(row.Keys) > 0 && !isHere[row.Keys[0]] {
			o.inOtherSheet[row.ID] = true
		}
	}
	for _, student := range f.Missing {
		if match := matcher.Match(authorsOfStudent(student).whole); len(match.Students) == 1 {
			o.areMissing[match.Students[0]] = true
		}
	}
	return o
}

// without returns rows without those that are known to belong to somebody else than an author who matches no row.
func (o others) without(rows []int, author gradesheet.Author) []int {
	return slices.DeleteFunc(slices.Clone(rows), func(at int) bool {
		return o.inOtherSheet[author.ID] || len(author.RosterKeys) > 0 && o.areMissing[at]
	})
}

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

// doubtMostZeros doubts the zeros of a sheet in which most students would get one, as they do if late work is graded
// into an output folder of its own. A zero that Moodle's status confirms does not count.
func (f *filler) doubtMostZeros(rows []*row) {
	zeros := slices.DeleteFunc(slices.Clone(rows), func(r *row) bool {
		return len(r.results) > 0 || r.written == "" || f.keepsZero(r) || r.NoSubmission
	})
	if !attention.IsMostOfClass(len(zeros), len(rows)) {
		return
	}
	for _, r := range zeros { // "all" says nothing about these students
		delete(f.filling.zerosOfAll, r.Keys[0])
	}
	const text = "%d of its %d students have no submission in these results, and would get 0"
	f.doubt(zeros, SheetDoubt{
		What:   fmt.Sprintf(text, len(zeros), len(rows)),
		Want:   attention.GradeWholeClass,
		Unless: "those students have handed in nothing",
	})
}

// sectionsIn splits a student's sections, which Canvas joins as "A and B", or as "A, B, and C".
func sectionsIn(cell string) []string {
	if first, last, isList := strings.Cut(cell, ", and "); isList {
		return append(strings.Split(first, ", "), last)
	}
	return strings.Split(cell, " and ")
}
