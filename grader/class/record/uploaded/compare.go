package uploaded

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// A Score is the final score of a submission, or of a student who has no submission but was given points.
type Score struct {
	ID, Name    string
	Members     []students.Member // the members of a group, if they are known
	Points, Max result.Points
	IsSet       bool // whether the instructor has set the points, or chosen this among several submissions
	IsUnknown   bool // whether there is no score, because there is no current result or the grader failed
}

// Compare finds the people whose grade needs to be uploaded. The result different lists those whose remembered grade on the
// platform is not their final score. The result without lists those who have a score but no remembered grade.
func (rows Rows) Compare(scores []Score) (different, without []students.Person) {
	byID, byPerson := map[string]Score{}, map[string]Rows{}
	for _, score := range scores {
		byID[score.ID] = score
	}
	for _, row := range rows {
		byPerson[row.person()] = append(byPerson[row.person()], row)
	}
	for _, first := range rows {
		counting := byPerson[first.person()].counting(byID)
		delete(byPerson, first.person())
		at := slices.IndexFunc(counting, func(row Row) bool { return !row.agrees(byID) })
		if at < 0 {
			continue
		}
		row := counting[at]
		person := students.Person{ID: row.ID, Name: cmp.Or(row.Name, byID[row.ID].Name)}
		if row.Grade == nil {
			without = append(without, person)
		} else {
			different = append(different, person)
		}
	}
	return different, append(without, rows.withoutRow(scores)...)
}

// counting takes the rows of one person, and returns those that must agree with the platform. If the person has several
// submissions and the instructor set the points of exactly one, only that one counts. Otherwise all that have a score
// count.
func (rows Rows) counting(scores map[string]Score) Rows {
	if set := slices.DeleteFunc(slices.Clone(rows), func(row Row) bool { return !scores[row.ID].IsSet }); len(set) == 1 {
		return set
	}
	if scored := slices.DeleteFunc(slices.Clone(rows), func(row Row) bool { return scores[row.ID].ID == "" }); len(scored) > 0 {
		return scored
	}
	return rows
}

func (r Row) agrees(scores map[string]Score) bool {
	score, found := scores[r.ID]
	isSame := func(then result.Points) bool { return r.Accepted.isSame(then, score.Points, score.Max) }
	if a := r.Accepted; a != nil && (found && slices.ContainsFunc(a.Scores, isSame) || !found && len(a.Scores) == 0) {
		return true
	}
	if !found {
		return r.Grade == nil || r.Grade.AgreesWithNoScore()
	}
	return score.IsUnknown || r.Grade != nil && r.Grade.Agrees(score.Points, score.Max)
}

// withoutRow returns the people who have a score and were in no sheet.
func (rows Rows) withoutRow(scores []Score) []students.Person {
	count, known := map[string]int{}, map[string]bool{}
	for _, row := range rows {
		count[row.ID]++
		for _, name := range row.names() {
			known[name] = true
		}
	}
	var people []students.Person
	for _, score := range scores {
		switch {
		case score.IsUnknown:
		case len(score.Members) == 0 && count[score.ID] == 0:
			people = append(people, students.Person{ID: score.ID, Name: score.Name})
		// Look for missing members only if the group has fewer rows than members. A group with enough rows is assumed to be
		// complete, even if the sheet knows its members under other ids.
		case count[score.ID] < len(score.Members):
			for _, member := range score.Members {
				if !known[strings.ToLower(member.ID)] && !known[strings.ToLower(member.Email)] && !known[score.ID+"\n"+member.Name] {
					people = append(people, students.Person{ID: score.ID, Name: students.JoinNames([]students.Member{member})})
				}
			}
		}
	}
	return people
}
