package session

import (
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/result"
)

// Change describes a submission that was graded again.
type Change struct {
	ID, Name      string
	Before, After result.Points // the measured scores
	OldVerdict    result.Verdict
	NewVerdict    result.Verdict
	// Why names the inputs that changed, such as "program" or "cases". It is empty if nothing changed and
	// batch.Plan.Regrade forced the new grading.
	Why         []string
	OnlyWeights bool // the score was computed from the stored result, and no program ran
	// FinalBefore and FinalAfter are the scores with the late rule and the instructor's decision.
	FinalBefore, FinalAfter result.Points
	HadNoScore, HasNoScore  bool // whether they do not exist, because the grader failed
}

// Moved reports whether the grade changed.
func (c Change) Moved() bool {
	return c.Before != c.After || c.FinalBefore != c.FinalAfter || c.OldVerdict != c.NewVerdict
}

// Report is the outcome of a run.
type Report struct {
	Summary pages.Summary
	Changes []Change // sorted by id
	Graded  int      // the number of submissions that this run graded
	Left    int      // the number of submissions left ungraded because of Plan.Only
	Kept    int      // the number of results of another build of isrgrade, which were not regraded
	// OlderTools describes each change to an older compiler or interpreter, despite which results were kept.
	OlderTools []string
	// Feedback is the platform for which FeedbackFile was written, or "".
	Feedback pages.Platform
	// ChangedPages counts the pages in FeedbackFile that its last version lacked, or had with other content.
	ChangedPages int
	// RevealingPages is the result of [pages.Revealing].
	RevealingPages []string
	// EditedCSV is the path under which a CSVFile that somebody had edited was kept, or "".
	EditedCSV string
	// NoFeedback are the students whom FeedbackFile leaves out, each with the reason as the note.
	NoFeedback []students.Person
	// RemovedFeedback is the platform of a FeedbackFile that was deleted because this run writes none, or "".
	RemovedFeedback pages.Platform
	// Only merge.Run sets these two lists of messages. KeptByMerge describes each result or setting that the output
	// folder kept, because the merged folders had an older one. TakenByMerge describes each decision that the merge
	// changed.
	KeptByMerge, TakenByMerge []string
	// SameShards is set by merge.Run if no shard has run since the last merge, as happens if their job was canceled.
	SameShards bool
	// FailedIn, which only merge.Run sets, lists the folders from which the results with a judge error come.
	FailedIn []string
	// OlderRoster is set if the roster is an older worksheet than one that was read before, and says what shows that.
	OlderRoster string
	// CanFillRoster is set if the roster is a worksheet that is not known to be old, and has not been filled before.
	CanFillRoster bool
	Uncleaned     error // cleanup errors, which affect no result
}
