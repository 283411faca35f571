package attention

import (
	"slices"

	"isrgrade/grader/internal/admin/decision"
)

// A Kind identifies a topic of the list.
type Kind string

// These are the kinds that code outside the table of topics refers to.
const (
	toUpload       Kind = "upload"
	newer          Kind = "newer"
	undated        Kind = "undated"
	settings       Kind = "settings"
	newScores      Kind = "new-scores"
	badCases       Kind = "cases"
	outdated       Kind = "outdated"
	rollback       Kind = "rollback"
	missingProgram Kind = "missing-program"
	unusedOverride Kind = "unused-override"
	missing        Kind = "missing"
	unfilled       Kind = "unfilled"
	notInSheet     Kind = "not-in-sheet"
	emptyRow       Kind = "empty-row"
	doubtfulMatch  Kind = "match"
)

// A topic is a heading of the list, with the function that finds a student's questions for it. That function is nil if
// the topic concerns the whole class; see [classEntries].
type topic struct {
	kind  Kind
	ask   func(Record) []Question
	title string
}

// allTopics returns the topics in the order of the list.
func allTopics() []topic {
	first := []topic{
		{kind: toUpload,
			title: UploadTitle},
		{kind: newer, ask: askNewer,
			title: "submissions that are newer in Moodle than the graded files"},
		{kind: undated, ask: askUndated,
			title: "files that have changed, although their date in Moodle has not"},
		{kind: settings,
			title: "settings to check"},
		{kind: newScores,
			title: "the settings changed, and with them scores; if you meant that, there is nothing to do"},
		{kind: badCases,
			title: "problems with the cases"},
		{kind: outdated, ask: askOutdated,
			title: "decisions and overrides that are older than the submission, its score or its status; they still apply"},
		{kind: "inherited", ask: ofDecision(decision.KindFromFirstRun),
			title: "overrides that predate this output folder, and may be of another assignment; they apply"},
		{kind: "removed-override", ask: ofKind(decision.KindRemovedOverride),
			title: "overrides that were removed, and had changed a score"},
		{kind: "one-member", ask: ofDecision(decision.KindOneMember),
			title: "overrides that name one member and change the whole group"},
		{kind: "pending-program", ask: ofKind(decision.KindPendingProgram),
			title: "choices of a program that wait for the next batch"},
	}
	last := []topic{
		{kind: unfilled, ask: ofKind(decision.KindUnfilled),
			title: "cells left unchanged"},
		{kind: notInSheet, ask: askNotInSheet,
			title: "submissions that are not in the sheet"},
		{kind: emptyRow, ask: ofKind(decision.KindNoSubmission),
			title: "students of the sheet without a submission"},
		{kind: doubtfulMatch, ask: ofKind(decision.KindMatch),
			title: "matches to check"},
	}
	return slices.Concat(first, runTopics(), last)
}

// runTopics returns the topics that need neither a sheet nor a decision.
func runTopics() []topic {
	return []topic{
		{kind: rollback, ask: ofKind(decision.KindRollback),
			title: "returns to files that were replaced, as in an old download"},
		{kind: "judge-error", ask: askJudgeError,
			title: "not graded until you run batch again or set points, because the grader failed"},
		{kind: "zero", ask: askZero,
			title: "zeros"},
		{kind: "one-fault", ask: askCostlyFault,
			title: "programs that lose at least 40 points to one fault"},
		{kind: "crashes", ask: askCrashes,
			title: "programs that crash in most cases"},
		{kind: "other-track", ask: askOtherTrack,
			title: "submissions that seem to be for another exercise"},
		{kind: "no-work", ask: askNoWork,
			title: "programs that show no work"},
		{kind: "edited-cases", ask: askEditedCases,
			title: "programs that fail their cases after a small edit; this costs no points, so read the program"},
		{kind: "hidden-cases", ask: askHiddenGap,
			title: "programs that score differently on the hidden cases than on the visible ones"},
		{kind: "doubt", ask: askDoubts,
			title: "doubts about which file counts"},
		{kind: "default-group", ask: askDefaultGroup,
			title: "submissions of Moodle's default group"},
		{kind: "draft", ask: askDraft,
			title: "drafts, which were never submitted in Moodle"},
		{kind: "other-dialect", ask: askOtherDialect,
			title: "programs that seem to use another dialect (see --dialect)"},
		{kind: "other-cases", ask: askOtherCases,
			title: "graded on other cases than the kept results (--regrade uses the same cases for all)"},
		{kind: "unscored-trace", ask: askUnscoredTrace,
			title: "programs that pass every case and fail a further trace"},
		{kind: "flaky", ask: askFlaky,
			title: "programs that crash or answer differently from run to run, so that the score depends on chance"},
		{kind: "conflict", ask: ofKind(decision.KindConflict),
			title: "decisions that differ between the merged folder and a shard or copy; that of the merged folder applies"},
		{kind: "above-maximum", ask: askAboveMaximum,
			title: "overrides above the maximum"},
		{kind: missingProgram, ask: ofKind(decision.KindMissingProgram),
			title: "chosen programs that are not in the submission, so that isrgrade chose another"},
		{kind: unusedOverride, ask: askUnusedOverride,
			title: "overrides of students without a submission"},
		{kind: "late", ask: askLate,
			title: "late work; lateness itself costs no points"},
		{kind: "not-in-roster", ask: askNotInRoster,
			title: "submissions that are not in the roster"},
		{kind: missing, ask: askMissing,
			title: "students without a submission"},
		{kind: "several", ask: askSeveral,
			title: "students with several submissions; remove those that do not count"},
		{kind: "ungraded", ask: askUngraded,
			title: "submissions without a current result"},
	}
}
