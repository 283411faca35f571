package attention

import (
	"slices"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/result"
)

// If "grades verify" passes, each grade belongs to the student's newest submission, or the instructor has decided
// since. Each function of this file is a reason why an open question leaves that true.

// newestGraded is for a question on whether a score is fair. That score does come from the files that count.
func newestGraded(StudentRecord) bool { return true }

// aboutTheClass is for a notice about the settings or the cases, which are the same for any files.
func aboutTheClass(StudentRecord) bool { return true }

// decided is for a question about the content of a decision. Whether it is for the present files is another topic.
func decided(StudentRecord) bool { return true }

// givenWithTheFiles is for an override that came with the folder's first run. A script that grades into a new folder
// each time has no other way to set points.
func givenWithTheFiles(StudentRecord) bool { return true }

// checkedByVerify is for what verify finds out itself, by comparing a row with each of the student's results.
func checkedByVerify(StudentRecord) bool { return true }

// withoutVersion is for files that, like those of a plain folder, tell no version. The promise excepts them.
func withoutVersion(StudentRecord) bool { return true }

// noRow is for a student of whom the sheet has no grade.
func noRow(StudentRecord) bool { return true }

// setsNoPoints reports whether the final score still follows from the graded files, as it does with a deduction.
func setsNoPoints(r StudentRecord) bool { return r.Result == nil || !r.Result.PointsSet }

// notForOtherFiles reports whether no files have arrived since the instructor set points or chose a program.
func notForOtherFiles(r StudentRecord) bool {
	d := r.Decision
	hasOtherFiles := d.Now.Files != "" && d.Now.Files != d.Seen.Files
	return !hasOtherFiles || setsNoPoints(r) && !d.ChoosesProgram
}

// isReverted reports whether a merge has brought the newer files back.
func isReverted(r StudentRecord) bool { return !r.isRolledBack() }

// isLoneExecutable recognizes the doubt that releases up to 1.13.0 stored for a submission of just one executable.
func isLoneExecutable(r StudentRecord) bool {
	s := r.program()
	doubts := slices.DeleteFunc(slices.Clone(s.Doubts), isAboutOverride)
	isOfOldRelease := s.Language == "executable" && !s.Prebuilt
	return isOfOldRelease && len(doubts) == 1 && doubts[0].Kind == result.DoubtUnused
}

// displacesNothing reports whether a match puts no points that were set by hand in the place of a submission.
func displacesNothing(r StudentRecord) bool {
	return !slices.ContainsFunc(r.Entries, func(e decision.Entry) bool { return e.Displaces })
}
