package session

import (
	"errors"
	"io/fs"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
)

// AddRefused stores work in place of an earlier record of it, unless it is known to be old.
func (s *Session) AddRefused(work decision.Work) {
	s.Store.Refused = slices.DeleteFunc(s.Store.Refused, func(known decision.Work) bool {
		isSame := known.Folder == work.Folder && known.Author.Program == work.Author.Program
		if isSame && known.Digest == work.Digest {
			work.IsOtherExercise = work.IsOtherExercise || known.IsOtherExercise
		}
		return isSame
	})
	if work.IsOtherExercise || !s.isOld(work) {
		s.Store.Refused = append(s.Store.Refused, work)
	}
}

// isOld reports whether some run has graded the work, or a later version of it.
func (s *Session) isOld(work decision.Work) bool {
	return slices.ContainsFunc(work.IDs, func(id string) bool {
		if at := collect.IndexOfID(s.Class, id); at >= 0 {
			if order, _ := work.Author.Version.Compare(s.Class[at].Version); order < 0 {
				return true
			}
		}
		for _, at := range s.Journal.History(id) {
			if at.Key.Content == work.Digest {
				return true
			}
		}
		return false
	})
}

// ForgetSheetsWork removes the entries about ungraded work that sheets have raised. The next sheet brings back those
// that still apply.
func (s *Session) ForgetSheetsWork() {
	s.Store.SheetEntries = slices.DeleteFunc(slices.Clone(s.Store.SheetEntries), func(e decision.Entry) bool {
		return e.Kind == decision.KindUngraded
	})
}

// ForgetGradedWork updates what is known of ungraded work, after a batch has graded the scope's folder.
func (s *Session) ForgetGradedWork() {
	s.ForgetSheetsWork()
	elsewhere := slices.DeleteFunc(slices.Clone(s.Store.Refused), func(w decision.Work) bool {
		return w.Folder == s.Scope.Folder
	})
	s.Store.Refused = nil
	present := students.NewDirectory(s.Scope.CurrentStudents())
	for _, work := range StillWaiting(elsewhere, nil, []string{s.Scope.Out}) {
		work.IDs = s.Scope.Roster.Listed().AuthorIDs(work.Author, present)
		work.IsPassedOver = true
		s.AddRefused(work)
	}
}

// StillWaiting returns the work that is still in its folder, with the digest that it has now, unless shown has that as
// the graded one. Work stays as it is if its folder exists but cannot be read.
func StillWaiting(all []decision.Work, shown map[string]decision.Facts, except []string) (waiting []decision.Work) {
	byFolder := map[string][]decision.Work{}
	for _, work := range all {
		byFolder[work.Folder] = append(byFolder[work.Folder], work)
	}
	for _, work := range all {
		if inFolder := byFolder[work.Folder]; inFolder != nil {
			waiting = append(waiting, stillIn(work.Folder, inFolder, except)...)
			delete(byFolder, work.Folder)
		}
	}
	return slices.DeleteFunc(waiting, func(w decision.Work) bool {
		return slices.ContainsFunc(w.IDs, func(id string) bool { return shown[id].Files == w.Digest })
	})
}

func stillIn(folder string, all []decision.Work, except []string) (waiting []decision.Work) {
	found, remove, err := collect.FindIn(folder, except)
	defer remove()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return all
	}
	for _, work := range all {
		at := slices.IndexFunc(found.Submissions, func(e collect.Submission) bool {
			return isSuccessor(e.Student, work.Author)
		})
		if at < 0 {
			continue
		}
		submission := found.Submissions[at]
		submission.Choice = work.Author.Choice
		digest := submission.Content().Digest
		if digest == work.Digest || !work.IsOtherExercise {
			work.Digest = digest
			waiting = append(waiting, work)
		}
	}
	return waiting
}

// isSuccessor reports whether a submission takes the place of an earlier one in the same folder. A later download can
// have it under another name.
func isSuccessor(now, earlier students.Student) bool {
	return now.Program == earlier.Program || now.ID == earlier.ID
}
