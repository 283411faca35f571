package gradesheet

import (
	"fmt"
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/textfmt"
)

// CheckHeader returns an *inputfile.Error if the roster's first row is evidently a student's, and otherwise nil.
func (r *Roster) CheckHeader(submissions []students.Student) error {
	if problem := r.list.CheckHeader(rosterQueries(submissions)); problem != nil {
		return problem.In(r.file)
	}
	return nil
}

// CheckColumns returns a note on which columns were read, if the roster lacks names or ids, and otherwise "". It takes
// the number of submissions, and what [Roster.Join] has returned for them. It returns an *inputfile.Error if nothing
// shows that any column has ids, neither its heading nor its values.
func (r *Roster) CheckColumns(submissions int, gaps *students.RosterGaps) (string, error) {
	h := r.list.Headings()
	if h.FoundByValues == len(h.IDs) && len(gaps.Unknown) == submissions {
		what := fmt.Sprintf("no column of %q has the ids of the submissions", r.list.Header.Texts())
		return "", inputfile.ErrorAt(r.list.Header.Line, what, "add a column with the heading id").In(r.file)
	}
	var lacks []string
	if h.Names == nil && h.Others != nil && !r.IsWorksheet() {
		lacks = append(lacks, `to read names, give their column the heading "name"`)
	}
	if lines := r.list.LinesWithoutID(); lines != nil {
		lacks = append(lacks, "rows without an id are skipped, in line "+strings.Trim(fmt.Sprint(lines), "[]"))
	}
	if 2*len(gaps.Unknown) > submissions && h.Others != nil && !r.IsWorksheet() && !r.list.IsCanvas() {
		lacks = append(lacks, `to read other ids, give their column the heading "id"`)
	}
	if lacks == nil && h.FoundByValues == 0 && 2*len(gaps.Unknown) <= submissions {
		return "", nil
	}
	const read = "%s: ids are read from %s, and names from %s"
	note := fmt.Sprintf(read, r.file, columnList(h.IDs), columnList(h.Names))
	return strings.Join(append([]string{note}, lacks...), "; "), nil
}

func columnList(headings []string) string {
	switch len(headings) {
	case 0:
		return "no column"
	case 1:
		return "the column " + textfmt.QuoteAll(headings)
	}
	return "the columns " + textfmt.QuoteAll(headings)
}
