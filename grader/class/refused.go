package class

import (
	"errors"
	"io/fs"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
)

// A refused batch grades nothing, but may have been given a student's newest work. The output folder remembers that
// work, and holds its authors until it is graded or gone.

// A Refusal describes a batch that was refused.
type Refusal struct {
	Folder string   // the folder or archive of submissions
	Except []string // the instructor's own files
	Err    error    // why the batch was refused
}

// RememberRefusal stores in the output folder out which new work a refused batch was given, and rewrites the reports.
// It does nothing if there is no such work, or if out has no finished run.
func RememberRefusal(out string, refusal Refusal, tracks report.Tracks) (Report, error) {
	book, err := ReadGrades(out)
	if err != nil || book.out == "" {
		return Report{}, nil
	}
	folder, seen := book.workOf(refusal)
	isKnown := slices.ContainsFunc(book.store.Refused, func(w decision.Work) bool { return w.Folder == folder })
	isOther := errors.As(refusal.Err, new(*OtherExerciseError)) ||
		errors.As(refusal.Err, new(*manifest.OtherTrackError))
	// Without a new seed, the work may as well be resubmissions, whose authors must be held.
	if other, ok := errors.AsType[*OtherAssignmentError](refusal.Err); ok {
		isOther = other.HasOtherSeed
	}
	// The work of another exercise matters only where it would otherwise hold somebody.
	if seen == nil || isOther && !isKnown && folder != book.run.Folder {
		return Report{}, nil
	}
	return edit(out, tracks, func(s *session, m manifest.Manifest) (manifest.Manifest, error) {
		for _, work := range seen {
			work.IsOtherExercise = isOther
			s.addRefused(work)
		}
		if isOther {
			s.forgetSheetsWork()
		}
		return m, nil
	})
}

// workOf returns the new work that a refused batch was given, and the absolute path of its folder.
func (b Grades) workOf(refusal Refusal) (folder string, seen []decision.Work) {
	// Such a folder is the instructor's, as after "batch ." by mistake.
	if osfile.Within(osfile.RealPath(b.out), osfile.RealPath(refusal.Folder)) &&
		osfile.AbsPath(refusal.Folder) != b.run.Folder {
		return "", nil
	}
	found, remove, err := findIn(refusal.Folder, b.ownFiles(refusal.Except))
	defer remove()
	if err != nil { // batch has reported it
		return "", nil
	}
	folder = osfile.AbsPath(found.Folder)
	return folder, b.ungradedAmong(found.Submissions, folder)
}

// addRefused stores work in place of an earlier record of it, unless it is known to be old.
func (s *session) addRefused(work decision.Work) {
	s.store.Refused = slices.DeleteFunc(s.store.Refused, func(known decision.Work) bool {
		isSame := known.Folder == work.Folder && known.Author.Program == work.Author.Program
		if isSame && known.Digest == work.Digest {
			work.IsOtherExercise = work.IsOtherExercise || known.IsOtherExercise
		}
		return isSame
	})
	if work.IsOtherExercise || !s.isOld(work) {
		s.store.Refused = append(s.store.Refused, work)
	}
}

// isOld reports whether some run has graded the work, or a later version of it.
func (s *session) isOld(work decision.Work) bool {
	return slices.ContainsFunc(work.IDs, func(id string) bool {
		if at := indexOfID(s.class, id); at >= 0 {
			if order, _ := work.Author.Version.Compare(s.class[at].Version); order < 0 {
				return true
			}
		}
		for _, at := range s.journal.History(id) {
			if at.Key.Content == work.Digest {
				return true
			}
		}
		return false
	})
}

// forgetSheetsWork removes the entries about ungraded work that sheets have raised. The next sheet brings back those
// that still apply.
func (s *session) forgetSheetsWork() {
	s.store.SheetEntries = slices.DeleteFunc(slices.Clone(s.store.SheetEntries), func(e decision.Entry) bool {
		return e.Kind == decision.KindUngraded
	})
}

// forgetGradedWork updates what is known of ungraded work, after a batch has graded the plan's folder.
func (s *session) forgetGradedWork() {
	s.forgetSheetsWork()
	elsewhere := slices.DeleteFunc(slices.Clone(s.store.Refused), func(w decision.Work) bool {
		return w.Folder == s.plan.Folder
	})
	s.store.Refused = nil
	present := students.NewDirectory(s.plan.currentStudents())
	for _, work := range stillWaiting(elsewhere, nil, []string{s.plan.Out}) {
		work.IDs = s.plan.Students.listed().AuthorIDs(work.Author, present)
		work.IsPassedOver = true
		s.addRefused(work)
	}
}

// stillWaiting returns the work that is still in its folder, with the digest that it has now, unless shown has that as
// the graded one. Work stays as it is if its folder exists but cannot be read.
func stillWaiting(all []decision.Work, shown map[string]decision.Facts, except []string) (waiting []decision.Work) {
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
	found, remove, err := findIn(folder, except)
	defer remove()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return all
	}
	for _, work := range all {
		at := slices.IndexFunc(found.Submissions, func(e Submission) bool {
			return isSuccessor(e.Student, work.Author)
		})
		if at < 0 {
			continue
		}
		submission := found.Submissions[at]
		submission.Choice = work.Author.Choice
		digest := newJob(journal.Key{}, submission).key.Content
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
