package report

import (
	"cmp"

	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/uploaded"
	"isrgrade/grader/internal/wording"
	"isrgrade/internal/textfmt"
)

type (
	// Summary is the part of a result that the page of a class needs.
	Summary = attention.Summary
	// StageScore is a submission's score in one stage.
	StageScore = attention.StageScore
	// ClaimedMistake is a mistake that the diagnosis found in a submission: a [result.Claim] without its explanations.
	ClaimedMistake = attention.ClaimedMistake
	// Index holds the data from which [WriteIndex] writes the page of a class, including a [Summary] of each submission.
	Index = attention.Index
	// Notices holds what the instructor should know about a run of batch apart from the students' results, such as warnings
	// about the settings or the cases.
	Notices = attention.Notices
	// Attention lists what an instructor should check before releasing grades.
	Attention = attention.Attention
	// A Concern is one thing to check, with the students that it affects.
	Concern = attention.Concern
	// An AttentionEntry is one student or submission under a Concern.
	AttentionEntry = attention.AttentionEntry
	// SheetGaps holds the problems found while filling in a grade sheet from Canvas or Moodle.
	SheetGaps = attention.SheetGaps
	// A Conclusion holds a student's final score, whether it may be uploaded, and the open questions.
	Conclusion = attention.Conclusion
	// A SheetRow is one person in a grade sheet.
	SheetRow = uploaded.Row
	// Status is what a learning platform says about a submission.
	Status = decision.Status
	// Facts are what the instructor can see of one student after a run of batch, and so the basis of a [Decision].
	Facts = decision.Facts
	// A Decision is what the instructor has decided about a student's grade, with "isrgrade decide" or with an override in
	// grading.yaml.
	Decision = decision.Decision
	// An Outcome is the result of evaluating a [Decision] against the student's current [Facts], which may have changed since
	// the decision was made.
	Outcome = decision.Outcome
	// An Entry is a line of the list "Needs your attention" that comes from a decision or a grade sheet, and not from a result.
	Entry = decision.Entry
	// An EntryKind selects the title under which an [Entry] is listed.
	EntryKind = decision.EntryKind
)

// The kinds of [Entry].
const (
	KindUnfilled        = decision.KindUnfilled
	KindNotInSheet      = decision.KindNotInSheet
	KindNoSubmission    = decision.KindNoSubmission
	KindMatch           = decision.KindMatch
	KindRemovedOverride = decision.KindRemovedOverride
	KindPendingProgram  = decision.KindPendingProgram
	KindMissingProgram  = decision.KindMissingProgram
)

// UploadTitle is the title of the [Concern] that warns that the learning platform may lack some students' final scores, and
// asks the instructor to run "isrgrade grades fill".
const UploadTitle = attention.UploadTitle

// NeedsAttention returns the list "Needs your attention": what the instructor should check in a class. To include the
// problems of a grade sheet that is not yet stored in class.Notices, pass them as sheet; otherwise pass the zero value.
func NeedsAttention(class Index, sheet SheetGaps) Attention {
	return attention.NeedsAttention(class, sheet)
}

// DecideCommand returns the shell command "isrgrade decide" for the student with the given id in the output folder out. The
// argument flags is appended to the command as it is.
func DecideCommand(out, id, flags string) string { return attention.DecideCommand(out, flags, id) }

// EntryKeys returns, by student id, the keys of the student's entries in the list "Needs your attention" that a decision made
// now would settle.
func EntryKeys(class Index) map[string][]string { return attention.EntryKeys(class) }

// Advice returns a sentence that tells the instructor how to settle an entry of the list "Needs your attention" with an
// override in the settings file configFile. The argument out is the output folder.
//
// Deprecated: Use [AttentionEntry.Command].
func Advice(configFile, out string) string {
	return `Put an entry's line under "overrides:" in ` + textfmt.Visible(cmp.Or(configFile, "grading.yaml")) + ", and grade " + out + " again with --config."
}

// YAMLString returns text as a quoted YAML scalar that is safe to print.
func YAMLString(text string) string { return wording.YAMLString(text) }
