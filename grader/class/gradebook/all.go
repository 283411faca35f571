package gradebook

import (
	"maps"
	"slices"
	"strings"
)

// This file implements "--replace all", which stands for a list of the whole class.

// wholeClass is the word in Options.Replace that names every student.
const wholeClass = "all"

// withoutAll returns the names in Options.Replace apart from [wholeClass], and sets f.replacesAll. A student who has
// that word as an id comes first.
func (f *filler) withoutAll() []string {
	if _, err := f.rowsOfName(wholeClass); err == nil {
		f.filling.hasStudentAll = true
		return f.Replace
	}
	f.replacesAll = slices.Contains(f.Replace, wholeClass)
	return slices.DeleteFunc(slices.Clone(f.Replace), func(name string) bool { return name == wholeClass })
}

// applyAll treats a student as named in Options.Replace if "all" is given and includes them.
func (f *filler) applyAll(r *row) {
	if !f.isPartOfAll(r) {
		return
	}
	f.filling.partOfAll[r.Keys[0]] = true
	r.isReplaced = r.isReplaced || f.replacesAll && !f.Keep
}

// isPartOfAll reports whether "all" writes a student's score. It leaves out each cell about which somebody has decided
// on purpose, and each score that cannot or must not be written.
func (f *filler) isPartOfAll(r *row) bool {
	if len(r.results) != 1 || !r.results[0].HasScore() || r.hold != nil {
		return false
	}
	if r.isAccepted || f.grade(r.cell).Text != "" || f.laterGrade(r) != "" || r.hasScoreInEarlierAttempt() {
		return false
	}
	score, err := f.score(r.results[0])
	return err == nil && f.whySkipped(r.Student, score) == ""
}

// ReplaceList returns the value of --replace for the students with the given ids. It says "all" in place of most of the
// class, unless that would overwrite the grade of another student.
func (f Filling) ReplaceList(ids []string) string {
	isLeft := maps.Clone(f.partOfAll)
	list := []string{wholeClass}
	for _, id := range ids {
		delete(isLeft, id)
		if !f.partOfAll[id] && !f.zerosOfAll[id] {
			list = append(list, id)
		}
	}
	named := len(f.partOfAll) - len(isLeft)
	wouldLoseGrade := func(d Difference) bool { return isLeft[d.SheetID] && d.Cell != "" && !d.CanFill }
	if f.hasStudentAll || named < 2 || named <= len(isLeft) || slices.ContainsFunc(f.Differences, wouldLoseGrade) {
		return strings.Join(ids, ",")
	}
	return strings.Join(list, ",")
}
