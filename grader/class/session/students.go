package session

import (
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
)

// FindStudents resolves names, such as ids or email addresses, to the students of a run, and omits duplicates. Both m
// and scope describe that run, and facts holds its stored decisions.
func FindStudents(names []string, m manifest.Manifest, store decision.Store, scope Scope) ([]students.Student, error) {
	known := students.NewDirectory(m.Known(store, collect.ToStored(scope.Roster.MissingSubmissions(m.Roster))))
	present := students.NewDirectory(store.Rows.WithKeys(scope.CurrentStudents()))
	var found []students.Student
	isFound := map[string]bool{}
	for _, name := range names {
		student, err := known.Resolve(name)
		if err != nil {
			return nil, err
		}
		if !store.Commands[student.ID].Exists() {
			student, _ = known.Find(present.CurrentID(student))
		}
		if !isFound[student.ID] {
			found = append(found, student)
		}
		isFound[student.ID] = true
	}
	return found, nil
}

// This file turns a [sheetroute.Result] into the data that an output folder stores. It does no I/O.

// AbsentIDFunc returns the function for [gradeplan.ClassWork.AbsentID], given the submissions of a run and the students
// of the roster who have no submission.
func AbsentIDFunc(all, missing []students.Student) func(students.Student) string {
	submissions := students.NewDirectory(slices.DeleteFunc(slices.Clone(all), students.Student.IsAbsent))
	absent := students.NewDirectory(missing)
	return func(student students.Student) string {
		if submissions.Has(student.ID) {
			student.ID = students.OtherID(student.ID)
		}
		return absent.CurrentID(student)
	}
}

// MissingStudents is a [folder.MissingFunc]. If the roster cannot be read, the students only lack their logins and
// email addresses.
func MissingStudents(f folder.Folder, gaps *students.RosterGaps) []students.Student {
	stored, _ := f.Roster()
	roster, _ := gradesheet.ParseRoster(stored.File, stored.Content)
	return roster.Missing(gaps)
}
