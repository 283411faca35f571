package attention

import (
	"cmp"
	"strings"

	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// This file puts into words the reasons about which work counts, and whether its result is sound.

// RunBatch is the advice for work that is only in Moodle, if batch reads its web service.
const RunBatch = "run isrgrade batch"

const acceptKeeps = "; accepting keeps the old score instead, and leaves the new files ungraded"

// saying returns a question about the student.
func (r StudentRecord) saying(problem, advice string) Question {
	return Question{Message: r.message(problem, advice)}
}

func sayNewer(r StudentRecord, reason hold.Reason) Question {
	problem, advice := reason.Row.Submission.Problem()
	if !reason.Row.Submission.HadSameFiles {
		advice += acceptKeeps
	}
	return r.saying(problem, advice)
}

func sayUndated(r StudentRecord, _ hold.Reason) Question {
	const advice = "accept the score if these files count, and otherwise " + uploaded.DownloadAgain
	return r.saying("the files or the worksheet may be from an old download", advice)
}

func sayPendingProgram(r StudentRecord, reason hold.Reason) Question {
	return r.saying("run batch to grade "+cmp.Or(reason.Entry.Detail, "the program that isrgrade chooses"), "")
}

func sayMissingProgram(r StudentRecord, reason hold.Reason) Question {
	return r.saying(reason.Entry.Detail, "")
}

// sayOtherWork is for a reason whose entry has a text that does not name the student.
func sayOtherWork(r StudentRecord, reason hold.Reason) Question {
	e := reason.Entry
	if reason.Kind == hold.NotDownloaded && r.Notices.IsFromMoodle {
		e.Advice = RunBatch
	}
	q := r.saying(e.Problem, e.Advice)
	q.Folder = e.Folder
	q.IsOneOfSeveral = reason.Kind == hold.Several
	// The entry of a student without a submission already gives these two reasons against a zero.
	q.isUnlisted = r.Result == nil && (reason.Kind == hold.Named || reason.Kind == hold.NotDownloaded)
	return q
}

func saySuperseded(r StudentRecord, _ hold.Reason) Question {
	return r.saying("the download has other files than the graded ones", "run batch without --only"+acceptKeeps)
}

func sayUnopened(r StudentRecord, reason hold.Reason) Question {
	return r.withLateWork(r.askForPoints(reason.Key, r.Program().Cause))[0]
}

func sayOlderTool(r StudentRecord, reason hold.Reason) Question {
	q := r.askForPoints(reason.Key, strings.TrimSuffix(r.Program().Cause, "."))[0]
	q.Advice = "install the newer tool or correct PATH, and run batch again"
	return q
}

func sayMemorized(r StudentRecord, reason hold.Reason) Question {
	q := r.askForPoints(reason.Key, cmp.Or(r.Program().EditedCases, r.Program().FailedVariations))[0]
	q.Advice = "it may have memorized the answers, so read the program"
	q.Offer.Note = byHandNote
	q.Offer.IsFirst = true
	return q
}

func sayOtherFile(r StudentRecord, reason hold.Reason) Question {
	doubt := reason.Doubt
	advice := doubt.Advice
	// Suggest the other program that the doubt names, unless it is an unused one, which would get no points.
	if doubt.Program != "" && doubt.Kind != result.DoubtUnused {
		advice = "to grade that one instead, decide with --program " + suggest.ShellWord(textfmt.Visible(doubt.Program))
	}
	return r.saying(cmp.Or(doubt.Problem, doubt.Text), advice)
}

func sayDraft(r StudentRecord, _ hold.Reason) Question {
	const problem = "a grade for this draft may use up an attempt, or replace that of submitted work"
	return r.saying(problem, "wait for the submission, or accept the score")
}
