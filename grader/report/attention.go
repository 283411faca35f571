package report

import (
	"cmp"

	"isrgrade/grader/internal/admin/attention"
	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/platform"
	"isrgrade/grader/internal/wording"
)

// These types describe a class, and what its instructor should check. The reports only print them.
type (
	Summary        = attention.Summary
	StageScore     = attention.StageScore
	ClaimedMistake = attention.ClaimedMistake
	Index          = attention.Index
	Notices        = attention.Notices
	Attention      = attention.Attention
	Concern        = attention.Concern
	AttentionEntry = attention.AttentionEntry
	SheetGaps      = attention.SheetGaps
	SheetRow       = platform.Row
	Status         = decision.Status
	Facts          = decision.Facts
	Decision       = decision.Decision
	Outcome        = decision.Outcome
	Entry          = decision.Entry
	EntryKind      = decision.EntryKind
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

// NeedsAttention returns what the instructor should check in a class. The argument sheet is the zero
// value, except for a grade sheet that the class has not stored.
func NeedsAttention(class Index, sheet SheetGaps) Attention {
	return attention.NeedsAttention(class, sheet)
}

// DecideCommand returns the shell command that gives flags to "isrgrade decide" for a student of the output folder out.
func DecideCommand(out, id, flags string) string { return attention.DecideCommand(out, id, flags) }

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
