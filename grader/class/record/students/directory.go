package students

import (
	"slices"
	"strings"
)

// A Directory finds students in a list in constant time, for callers that look up each student of a class.
type Directory struct {
	all    []Student
	byID   map[string]int    // the index of the first student with an id
	byName map[string][]int  // the indexes of the students with an id, login or address, by its folded form
	groups map[string]string // the ids of the groups' submissions, by [Student.groupKey]
}

// NewDirectory returns the directory of a list, which must not change afterwards.
func NewDirectory(all []Student) Directory {
	d := Directory{all: all, byID: map[string]int{}, byName: map[string][]int{}, groups: map[string]string{}}
	for at, student := range slices.Backward(all) {
		d.byID[student.ID] = at
		if len(student.Members) > 1 {
			d.groups[student.groupKey()] = student.ID
		}
		for _, name := range student.foldedNames() {
			d.byName[name] = append(d.byName[name], at)
		}
	}
	return d
}

func (s Student) groupKey() string { return strings.Join(s.People(), "\n") }

func (s Student) foldedNames() (names []string) {
	for _, name := range s.ownNames() {
		if name != "" {
			names = append(names, strings.ToLower(strings.ToUpper(name)))
		}
	}
	return names
}

// Find returns the first student with an id, and reports whether there is one.
func (d Directory) Find(id string) (Student, bool) {
	at, found := d.byID[id]
	if !found {
		return Student{}, false
	}
	return d.all[at], true
}

// Has reports whether a student has the id.
func (d Directory) Has(id string) bool {
	_, found := d.byID[id]
	return found
}

// Person returns the id and name of a student together with a note, for a message. The student may be unknown.
func (d Directory) Person(id, note string) Person {
	student, _ := d.Find(id)
	return Person{ID: id, Name: student.Name, Note: note}
}

// Resolve is like the function [Resolve], on the directory's list.
func (d Directory) Resolve(name string) (Student, error) {
	if student, found := d.Find(name); found {
		return student, nil
	}
	return Resolve(name, d.all)
}

// CurrentID returns the id that a student from an earlier run has in the directory of the present students. The id can
// change, because a student has the roster's id until there is a submission, and the platform's id afterwards. On
// Gradescope, a group has a new id with each upload. If there is no unique match, CurrentID returns the old id.
func (d Directory) CurrentID(student Student) string {
	holder, isHeld := d.Find(student.ID)
	takenByGroup := len(holder.Members) > 0 && len(student.Members) == 0 && len(student.Keys) > 0
	if isHeld && !takenByGroup {
		return student.ID
	}
	if id, found := d.groups[student.groupKey()]; found {
		return id
	}
	var same []int
	for _, name := range student.foldedNames() {
		for _, at := range d.byName[name] {
			if !slices.Contains(same, at) && isSameStudent(student, d.all[at]) {
				same = append(same, at)
			}
		}
	}
	if len(same) != 1 {
		return student.ID
	}
	return d.all[same[0]].ID
}
