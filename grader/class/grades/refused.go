package grades

import (
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/session"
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
	// IsOtherExercise is set if the batch was refused because the work is for another exercise or assignment.
	IsOtherExercise bool
}

// RememberRefusal stores in the output folder out which new work a refused batch was given, and rewrites the reports.
// It does nothing if there is no such work, or if out has no finished run.
func RememberRefusal(out string, refusal Refusal, tracks report.Tracks) (session.Report, error) {
	book, err := Read(out)
	if err != nil || book.out == "" {
		return session.Report{}, nil
	}
	folder, seen := book.workOf(refusal)
	isKnown := slices.ContainsFunc(book.Store.Refused, func(w decision.Work) bool { return w.Folder == folder })
	// The work of another exercise matters only where it would otherwise hold somebody.
	if seen == nil || refusal.IsOtherExercise && !isKnown && folder != book.Run.Folder {
		return session.Report{}, nil
	}
	return session.Edit(out, tracks, func(s *session.Session, m manifest.Manifest) (manifest.Manifest, error) {
		for _, work := range seen {
			work.IsOtherExercise = refusal.IsOtherExercise
			s.AddRefused(work)
		}
		if refusal.IsOtherExercise {
			s.ForgetSheetsWork()
		}
		return m, nil
	})
}

// workOf returns the new work that a refused batch was given, and the absolute path of its folder.
func (b Grades) workOf(refusal Refusal) (folder string, seen []decision.Work) {
	// Such a folder is the instructor's, as after "batch ." by mistake.
	if osfile.Within(osfile.RealPath(b.out), osfile.RealPath(refusal.Folder)) &&
		osfile.AbsPath(refusal.Folder) != b.Run.Folder {
		return "", nil
	}
	found, remove, err := collect.FindIn(refusal.Folder, b.ownFiles(refusal.Except))
	defer remove()
	if err != nil { // batch has reported it
		return "", nil
	}
	folder = osfile.AbsPath(found.Folder)
	return folder, b.ungradedAmong(found.Submissions, folder)
}
