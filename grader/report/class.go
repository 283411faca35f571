package report

import (
	"isrgrade/grader"
	"isrgrade/grader/report/internal/overview"
)

// Summary is the part of a result that the page of a class needs.
type Summary = overview.Summary

// StageScore is a submission's score in one stage.
type StageScore = overview.StageScore

// ClaimedMistake identifies a diagnosed mistake.
type ClaimedMistake = overview.ClaimedMistake

// Index is the input for the page of a class.
type Index = overview.Index

// Attention lists what an instructor should check before releasing grades.
type Attention = overview.Attention

// Concern is one item of Attention, with the students that it affects.
type Concern = overview.Concern

// AttentionEntry is one student or submission under a Concern.
type AttentionEntry = overview.AttentionEntry

// SheetGaps holds the problems found while filling a grade sheet.
type SheetGaps = overview.SheetGaps

// OverrideAdvice explains how to use an AttentionEntry.Override.
const OverrideAdvice = overview.OverrideAdvice

// Summarize returns the summary of a result.
func Summarize(result grader.Result) Summary { return overview.Summarize(result) }

// NeedsAttention builds the list for a class. sheet is empty unless a grade sheet is being
// filled.
func NeedsAttention(class Index, sheet SheetGaps) Attention {
	return overview.NeedsAttention(class, sheet)
}

// Median returns the middle value, or the mean of the middle two rounded up, or 0 for no
// values.
func Median[T ~int64](values []T) T { return overview.Median(values) }
