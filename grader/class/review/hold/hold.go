// Package hold decides whose score may go out. A score that is held is not written to a platform, and fails "grades
// verify". The package does no I/O, and its reasons are values, which package attention puts into words.
//
// Nothing about a hold is stored. [ClassFacts.Records] gathers what was observed of each student, and
// [Record.Hold] computes the hold from that each time. A score is held if it is not clear which work counts, or whether
// its result is sound (work.go), and by three rules:
//
//  1. Under a late rule, the lateness of the graded version must be known (lateness.go).
//  2. A score changes unasked only for a known reason (change.go).
//  3. A decision is for the facts that the instructor saw (see [decision.Decision.Stale]).
package hold

import (
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// A Kind says what a [Reason] is about.
type Kind string

// These kinds are about which work counts.
const (
	Newer            Kind = "newer"   // the Row shows later work than the graded files
	Undated          Kind = "undated" // the files have changed, but their date in the worksheet has not
	PendingProgram   Kind = "pending-program"
	UngradedWork     Kind = "ungraded-work"
	NotDownloaded    Kind = "not-downloaded"
	Several          Kind = "several"
	RolledBack       Kind = "rollback"
	LostChoice       Kind = "lost-choice"
	Upstream         Kind = "upstream"   // the clone has fetched a later commit
	Superseded       Kind = "superseded" // --only has left new files ungraded
	OtherBranch      Kind = "branch"     // the Branch has later work; without one, the graded branch is gone
	SecondRepository Kind = "second-repository"
	Named            Kind = "named" // an unmatched submission may be the student's
	MissingProgram   Kind = "missing-program"
	OtherFile        Kind = "doubt" // see the Doubt
	Draft            Kind = "draft" // its grade may do harm
)

// These kinds are about whether the result is sound.
const (
	Unopened  Kind = "unopened"
	OlderTool Kind = "older-tool"
	Memorized Kind = "memorized"
)

// These kinds are those of the three rules.
const (
	LateUnmentioned Kind = "late-unmentioned" // no source speaks of the graded version
	LateUnclear     Kind = "late-unclear"     // a source cannot be read, allows two scores, or is about other work
	LateInSheet     Kind = "late-in-sheet"    // a sheet gives another score than the last batch
	Changed         Kind = "changed"          // see the Change
	ZeroByRule      Kind = "late-zero"
	StaleDecision   Kind = "outdated" // see the Stale parts
)

// A Reason is one cause to hold a score. Its kind says which of the fields after Record is set.
type Reason struct {
	Kind Kind
	// Key is what a decision must have answered to end the reason, or "" if only other facts end it. Output folders
	// store keys, so their text must not change.
	Key    string
	Record *Record // the student's

	Entry      decision.Entry
	Row        uploaded.Row
	Branch     *students.Branch
	Repository students.Student
	Doubt      result.Doubt
	Change     Change
	Stale      []decision.StalePart
}

// A Hold is the reasons why a score may not go out, the most urgent first. It is nil if there is none.
type Hold []Reason

// Doubts returns all reasons to hold the score, even those that a decision has answered.
func (r Record) Doubts() []Reason {
	all := slices.Concat(
		r.newerWork(), r.staleDecision(), r.otherWork(), r.unexplainedChanges(), r.unsoundResult(), r.otherFiles(),
		r.unknownLateness(), r.zeroByRule(),
	)
	for i := range all {
		all[i].Record = &r
	}
	return all
}

// Hold returns the reasons that no decision has answered.
func (r Record) Hold() (hold Hold) {
	if r.DisplacedBy != "" {
		return nil
	}
	closed := r.Outcome().Answered
	for _, reason := range r.Doubts() {
		// Which of several submissions counts depends on the decisions about all, so the record has that settled.
		isAnswered := slices.Contains(closed, reason.Key) && reason.Kind != Several
		if !isAnswered && !r.isExempt(reason) && !slices.ContainsFunc(hold, reason.repeats) {
			hold = append(hold, reason)
		}
	}
	return hold
}

// repeats reports whether both have the same cause, which the members of a group, or a roster and a sheet, may show.
func (reason Reason) repeats(other Reason) bool { return reason.Key != "" && reason.Key == other.Key }

// isExempt reports whether a reason does not count for a result that an earlier command has already dealt with.
func (r Record) isExempt(reason Reason) bool {
	switch reason.Kind {
	case Named, Unopened, OlderTool, Memorized, OtherFile:
		return r.isDecidedInCopy()
	case LateUnmentioned, LateUnclear, ZeroByRule:
		return r.wasWritten()
	case StaleDecision:
		return r.wasWritten() && !slices.ContainsFunc(reason.Stale, r.isForOtherFiles)
	}
	return false
}

// isDecidedInCopy reports whether the result was copied out of its folder with a current decision. Such results have no
// record of what a decision has answered.
func (r Record) isDecidedInCopy() bool { return r.Decision == nil && r.Program().IsDecided }

// wasWritten reports whether an earlier release has sent or filled in the score, and no fact has changed since.
func (r Record) wasWritten() bool {
	now := r.Facts
	now.Status = r.Status
	for _, last := range r.Standings {
		if last.WasWritten && last.ID == r.ID && last.Facts.IsSame(now) {
			return true
		}
	}
	return false
}

// isForOtherFiles reports whether a part other than a deduction is stale because of new files. Every release has held
// such a score, so a platform that has it got it for the old files.
func (r Record) isForOtherFiles(stale decision.StalePart) bool {
	isDeduction := stale.Part == decision.ScorePart && r.Decision.Deduct != nil
	return stale.Changes.Files && r.Facts.Files != "" && !isDeduction
}

func (r Record) staleDecision() []Reason {
	if r.Decision == nil || r.Result == nil {
		return nil
	}
	stale := r.Decision.Stale()
	return reasonIf(stale != nil, Reason{Kind: StaleDecision, Key: string(decision.KindOutdated), Stale: stale})
}

func reasonIf(applies bool, reason Reason) []Reason {
	if !applies {
		return nil
	}
	return []Reason{reason}
}

func keyOf(kind, detail string) string { return kind + decision.KeyDetail + detail }
