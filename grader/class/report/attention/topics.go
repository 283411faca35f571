package attention

import (
	"slices"
	"strconv"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/review/hold"
)

// A Kind identifies a topic of the list.
type Kind string

// These are the kinds that code outside the table of topics refers to.
const (
	toUpload       Kind = "upload"
	settings       Kind = "settings"
	badCases       Kind = "cases"
	outdated            = Kind(hold.StaleDecision)
	missingProgram      = Kind(hold.MissingProgram)
	unusedDecision Kind = "unused-decision"
	missing        Kind = "missing"
	mayBeStudents  Kind = "may-be-students"
	notInSheet     Kind = "not-in-sheet"
	emptyRow       Kind = "empty-row"
	lateWork       Kind = "late"
	newer               = Kind(hold.Newer)
	notDownloaded       = Kind(hold.NotDownloaded)
	unmentioned         = Kind(hold.LateUnmentioned)
)

// A topic is a heading of the list. It has neither ask nor say if it concerns the whole class; see [classEntries].
type topic struct {
	kind Kind
	// ask finds a student's questions that hold no score, such as whether it is fair.
	ask func(StudentRecord) []Question
	// say puts a reason into words that has the topic's kind.
	say   func(StudentRecord, hold.Reason) Question
	title string
	// moodleTitle takes the place of a title that speaks of a sheet, if the class comes from Moodle's web service.
	moodleTitle   string
	lead          string // what must precede an entry's reason where the title is not shown
	needsDownload bool   // see [AttentionEntry]
	needsBatch    bool   // whether a batch on the last folder of submissions answers the question
}

// allTopics returns the topics in the order of the list.
func allTopics() []topic {
	first := []topic{
		{kind: toUpload,
			title: UploadTitle},
		{kind: newer, say: sayNewer, needsDownload: true,
			title: "submissions that are newer in Moodle than the graded files"},
		{kind: Kind(hold.Undated), say: sayUndated,
			title: "files that have changed, although their date in Moodle has not"},
		{kind: settings,
			title: "settings to check"},
		{kind: badCases,
			title: "problems with the cases"},
		{kind: outdated, ask: askOutdated, say: sayStaleDecision,
			title: "decisions that are older than the submission, its score or its status"},
		{kind: Kind(hold.PendingProgram), say: sayPendingProgram, needsBatch: true,
			title: "choices of a program that wait for the next batch"},
	}
	last := []topic{
		{kind: "unfilled", ask: ofKind(decision.KindUnfilled),
			title: "cells left unchanged", moodleTitle: "grades left unchanged"},
		{kind: notInSheet, ask: askNotInSheet,
			title:       "submissions that are not in the sheet",
			moodleTitle: "submissions of students whom Moodle does not list"},
		{kind: emptyRow, ask: askEmptyRow,
			title:       "students of the sheet without a submission",
			moodleTitle: "students in Moodle without a submission"},
		{kind: "match", ask: ofKind(decision.KindMatch),
			title: "matches to check"},
	}
	return slices.Concat(first, runTopics(), last)
}

// runTopics returns the topics that need neither a sheet nor a decision.
func runTopics() []topic { return slices.Concat(versionTopics(), resultTopics(), recordTopics()) }

// versionTopics returns the topics that ask whether the graded files are a student's newest.
func versionTopics() []topic {
	return []topic{
		{kind: Kind(hold.UngradedWork), say: sayOtherWork,
			title: "work that is not graded yet"},
		{kind: notDownloaded, say: sayOtherWork,
			title: "students with points whose submission is not in the download"},
		{kind: Kind(hold.Several), say: sayOtherWork,
			title: "submissions of students who have several; remove those that do not count"},
		{kind: Kind(hold.RolledBack), ask: askRevertedRollback, say: sayRollback, needsDownload: true,
			title: "returns to files that were replaced"},
		{kind: Kind(hold.LostChoice), say: sayLostChoice,
			title: "students whose chosen submission is gone"},
		{kind: Kind(hold.Upstream), say: sayUpstream, needsDownload: true,
			title: "clones that differ from the branch that was fetched"},
		{kind: Kind(hold.Superseded), say: saySuperseded, needsDownload: true, needsBatch: true,
			title: "new files that --only has left ungraded"},
		{kind: Kind(hold.OtherBranch), say: sayOtherBranch,
			title: "doubts about which branch counts"},
		{kind: Kind(hold.SecondRepository), say: saySecondRepository,
			title: "doubts about which repository counts"},
		{kind: Kind(hold.Changed), say: sayChanged,
			title: "scores that would change, although neither you nor new work has changed them"},
		{kind: "unreadable-clone", ask: askUnreadable,
			title: "clones whose commit cannot be read; their files are graded, but later work would go unnoticed"},
	}
}

// resultTopics returns the topics about a student's result, or the lack of one.
func resultTopics() []topic {
	return []topic{
		// This precedes the questions about the score, because accepting that would leave the student without it.
		{kind: mayBeStudents, ask: askWhose,
			title: "unmatched submissions that may be a student's"},
		{kind: Kind(hold.Named), say: sayOtherWork,
			title: "possible authors of an unmatched submission"},
		{kind: "judge-error", ask: askJudgeError,
			title: "not graded until you run batch again or set points, because the grader failed"},
		{kind: Kind(hold.Unopened), say: sayUnopened,
			lead:  "the submission could not be opened: ",
			title: "submissions that could not be opened, so that nobody has seen the work"},
		{kind: Kind(hold.OlderTool), say: sayOlderTool,
			title: "programs that do not build or start with a tool that is too old"},
		{kind: Kind(hold.Memorized), say: sayMemorized,
			title: "programs that fail their cases after a small change"},
		// The next two share their keys, so a student is listed under only the first that applies.
		{kind: "low-score", ask: askLowScore,
			title: "scores under " + strconv.Itoa(lowPercent) + "%"},
		{kind: "one-fault", ask: askCostlyFault,
			title: "programs that lose at least 40% of the points to one fault"},
		{kind: "unreadable-replies", ask: askUnreadableReplies,
			title: "programs whose unreadable replies may cost more than output-penalty"},
		{kind: "crashes", ask: askCrashes,
			title: "programs that crash in most cases"},
		{kind: "hangs", ask: askHangs,
			title: "programs that hang in most cases"},
		{kind: "other-track", ask: askOtherTrack,
			title: "submissions that seem to be for another exercise"},
		{kind: "no-work", ask: askNoWork,
			title: "programs that show no work"},
		{kind: "hidden-cases", ask: askHiddenGap,
			title: "programs that score differently on the hidden cases than on the visible ones"},
		{kind: Kind(hold.OtherFile), say: sayOtherFile,
			title: "doubts about which file counts"},
		{kind: "default-group", ask: askDefaultGroup,
			title: "submissions of Moodle's default group"},
		{kind: Kind(hold.Draft), ask: askDraft, say: sayDraft,
			title: "drafts, which were never submitted in Moodle"},
		{kind: "other-dialect", ask: askOtherDialect,
			title: "programs that seem to use another dialect (see --dialect)"},
		{kind: "other-cases", ask: askOtherCases,
			title: "graded on other cases than the rest of the class (--regrade uses the same cases for all)"},
		{kind: "unscored-trace", ask: askUnscoredTrace,
			title: "programs that have all points, but are wrong on a trace that gives none"},
		{kind: "flaky", ask: askFlaky,
			title: "programs that crash or answer differently from run to run, so that the score depends on chance"},
	}
}

// recordTopics returns the topics about a student's decisions, lateness and place in the roster.
func recordTopics() []topic {
	ofDecisions := []topic{
		{kind: "conflict", ask: askConflict,
			title: "decisions that differ between the merged folder and a shard or copy; that of the merged folder applies"},
		{kind: missingProgram, say: sayMissingProgram,
			lead:  "the chosen program is not in the submission: ",
			title: "chosen programs that are not in the submission, so that isrgrade chose another"},
		{kind: unusedDecision, ask: askUnusedDecision,
			title: "decisions for students without a submission"},
	}
	inRoster := []topic{
		{kind: "not-in-roster", ask: askNotInRoster,
			title: "submissions that are not in the roster"},
		{kind: missing, ask: askMissing,
			title: "students without a submission"},
		{kind: "ungraded", ask: askUngraded,
			title: "left out until batch grades them with the present settings: submissions without a current result"},
	}
	return slices.Concat(ofDecisions, lateTopics(), inRoster)
}
