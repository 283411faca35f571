package gradeplan

import (
	"errors"
	"fmt"
	"slices"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// This file applies the names in [Choices.Accept] and [Choices.Replace].

// WholeClass is the word in [Choices.Replace] that names every student. A student who has that id comes first.
const WholeClass = "all"

// namedStudents returns the indices of the students whom the user has named.
func (p *planner) namedStudents() (accepted, replaced map[int]bool, err error) {
	if accepted, err = p.studentsNamed(p.choices.Accept); err != nil {
		return nil, nil, err
	}
	names := p.choices.Replace
	_, err = p.studentsOfName(WholeClass)
	p.plan.HasStudentAll = err == nil
	if !p.plan.HasStudentAll {
		p.plan.ReplacesAll = slices.Contains(names, WholeClass)
		names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == WholeClass })
	}
	replaced, err = p.studentsNamed(names)
	if unknown, ok := errors.AsType[*NameError](err); ok {
		unknown.InReplace = true
	}
	return accepted, replaced, err
}

func (p *planner) studentsNamed(names []string) (map[int]bool, error) {
	groups, err := students.SplitNames(names, p.studentsOfName)
	named := map[int]bool{}
	for _, at := range slices.Concat(groups...) {
		named[at] = true
	}
	return named, err
}

// studentsOfName returns the student who has the given name or id on the platform. If there is none, it looks the name
// up among the submissions, and returns all authors of that submission.
func (p *planner) studentsOfName(name string) ([]int, error) {
	var people []students.Student
	for _, student := range p.Students {
		person := student.Ref.Identity()
		person.ID = person.Keys[0]
		person.Aliases = []string{student.ShownID}
		people = append(people, person)
	}
	person, err := students.Resolve(name, people)
	if err == nil {
		return p.studentsWhere(func(it *Item) bool { return it.Key() == person.ID }), nil
	}
	if p.class.FindID != nil {
		id, _ := p.class.FindID(name) // If this fails too, the first error is the more helpful one.
		if found := p.studentsWhere(func(it *Item) bool { return slices.Contains(it.allIDs, id) }); found != nil {
			return found, nil
		}
	}
	return nil, &NameError{Name: name, Near: err.(*students.UnknownIDError).Near}
}

func (p *planner) studentsWhere(matches func(*Item) bool) (found []int) {
	for at := range p.plan.Items {
		if matches(&p.plan.Items[at]) {
			found = append(found, at)
		}
	}
	return found
}

// applyChoices notes whether the user has accepted the student's grade, or has asked to replace it.
func (p *planner) applyChoices(it *Item, isAccepted, isReplaced bool) {
	it.IsReplaced = isReplaced
	it.IsAccepted = !isReplaced && (isAccepted || it.Known.Accepted.Covers(p.acceptance(it)))
	it.IsPartOfAll = p.isPartOfAll(it)
	if it.IsPartOfAll && p.plan.ReplacesAll && !p.choices.Keep {
		it.IsReplaced = true
	}
}

// isPartOfAll reports whether [WholeClass] writes a student's score. It leaves out each grade about which somebody has
// decided on purpose, and each score that cannot or must not be written.
func (p *planner) isPartOfAll(it *Item) bool {
	if len(it.Results) != 1 || len(it.Scored) != 1 || it.Hold != nil {
		return false
	}
	if it.IsAccepted || it.Grade.Text != "" || it.IsOutdated && !it.IsReplaced || it.hasScoreInEarlierAttempt() {
		return false
	}
	return p.whyRefused(it, it.Scored[0].Converted) == None
}

// acceptance returns what is stored when the user accepts a grade. The acceptance lasts only while that stays the same.
func (p *planner) acceptance(it *Item) uploaded.Acceptance {
	a := uploaded.Acceptance{Cell: it.Grade}
	for _, scored := range it.Scored {
		a.Scores = append(a.Scores, scored.Score())
		a.OutOf = result.NewTotal(scored.MaxScore)
	}
	for _, id := range p.conclusions.Counting(it.allIDs) {
		a.Ungraded += p.conclusions[id].Ungraded
	}
	a.Status = fmt.Sprintf("locked %t, handed in %t", it.IsLocked, it.Status.IsHandedIn())
	return a
}
