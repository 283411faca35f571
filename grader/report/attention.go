package report

import (
	"cmp"

	"isrgrade/grader/internal/admin/attention"
	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/internal/wording"
)

type (
	// Summary is the part of a result that the page of a class needs.
	Summary = attention.Summary
	// StageScore is a submission's score in one stage.
	StageScore = attention.StageScore
	// ClaimedMistake is a mistake that the diagnosis found in a submission: a [result.Claim] without its explanations.
	ClaimedMistake = attention.ClaimedMistake
	// Index is the input for the page of a class.
	Index = attention.Index
	// Notices holds what the instructor should know about a run, apart from its results.
	Notices = attention.Notices
	// Attention lists what an instructor should check before releasing grades.
	Attention = attention.Attention
	// A Concern is one thing to check, with the students that it affects.
	Concern = attention.Concern
	// An AttentionEntry is one student or submission under a Concern.
	AttentionEntry = attention.AttentionEntry
	// SheetGaps holds the problems found while filling in a grade sheet from Canvas or Moodle.
	SheetGaps = attention.SheetGaps
	// A SheetRow is one person in a grade sheet.
	SheetRow = uploaded.Row
	// Status is what a learning platform says about a submission.
	Status = decision.Status
	// Facts are what the instructor can see of one student after a run.
	Facts = decision.Facts
	// A Decision is what the instructor has decided about a student, by command or with an override.
	Decision = decision.Decision
	// An Outcome is what a decision means today.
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

// UploadTitle is the title of the concern that asks for "grades fill".
const UploadTitle = attention.UploadTitle

// NeedsAttention returns what the instructor should check in a class. The argument sheet is the zero
// value, except for a grade sheet that the class has not stored.
func NeedsAttention(class Index, sheet SheetGaps) Attention {
	return attention.NeedsAttention(class, sheet)
}

// DecideCommand returns the shell command that gives flags to "isrgrade decide" for a student of the output folder out.
func DecideCommand(out, id, flags string) string { return attention.DecideCommand(out, flags, id) }

// EntryKeys identifies, for each student's id, the entries that a decision can settle.
func EntryKeys(class Index) map[string][]string { return attention.EntryKeys(class) }

// Advice explains how to use the lines for grading.yaml.
//
// Deprecated: Use [AttentionEntry.Command].
func Advice(configFile, out string) string {
	return `Put an entry's line under "overrides:" in ` + wording.Visible(cmp.Or(configFile, "grading.yaml")) + ", and grade " + out + " again with --config."
}

// YAMLString returns text as a quoted YAML scalar that is safe to print.
func YAMLString(text string) string { return wording.YAMLString(text) }
