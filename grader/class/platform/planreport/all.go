package planreport

import (
	"maps"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
)

// All says whom "--replace all" stands for, by their keys.
type All struct {
	Scores map[string]bool // the students whose score it writes
	Zeros  map[string]bool // those whose zero it confirms
	IsID   bool            // the word is a student's id, and so stands for nobody else
}

func newAll(plan gradeplan.Plan) All {
	all := All{Scores: map[string]bool{}, Zeros: map[string]bool{}, IsID: plan.HasStudentAll}
	for _, it := range plan.Items {
		if it.IsPartOfAll {
			all.Scores[it.Key()] = true
		}
	}
	return all
}

// ReplaceList returns the value of --replace for the students with the given keys. It says "all" in place of most of
// the class, unless that would overwrite the grade of another student.
func (r Report) ReplaceList(keys []string) string {
	isLeft := maps.Clone(r.All.Scores)
	list := []string{gradeplan.WholeClass}
	for _, key := range keys {
		delete(isLeft, key)
		if !r.All.Scores[key] && !r.All.Zeros[key] {
			list = append(list, key)
		}
	}
	named := len(r.All.Scores) - len(isLeft)
	wouldLoseGrade := func(d Difference) bool { return isLeft[d.Key] && d.Grade != "" && !d.CanWrite }
	if r.All.IsID || named < 2 || named <= len(isLeft) || r.HasDifference(wouldLoseGrade) {
		return strings.Join(keys, ",")
	}
	return strings.Join(list, ",")
}
