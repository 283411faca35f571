// Package summary reduces an assessment to the facts that a view of the whole class needs. It does no I/O.
package summary

import (
	"cmp"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// Summary is the part of a result that the page of a class needs. It is small, so that a
// class of many thousands fits in memory.
type Summary struct {
	Track                       string // id of the exercise
	ID, Name, Program, Language string
	Verdict                     result.Verdict
	Score, MaxScore             result.Points
	Stages                      []StageScore
	Mistakes                    []ClaimedMistake
	Behavior                    []result.Behavior // faults that are described but have no name
	Faults                      []ClaimedMistake  // the faults that the student's page shows
	Fingerprint                 string            // hash of the program's output
	SHA256, SourceSHA256        string            // hashes of the submission, and of its code without comments and whitespace
	// Unfinished is the first stage that the student's page calls missing or not working, or the zero value. Its ID is
	// that of the mistake that gives the same output, if there is one.
	Unfinished ClaimedMistake
	// FailsUnscored reports whether the program passes every case, but fails on a further trace that the
	// grader tried and that does not count toward the score.
	FailsUnscored         bool
	Flaky                 bool   // two runs on the same input differed
	OtherTrack            string // why the submission seems to be for another exercise, or ""
	HasOtherSettings      bool   // its isrgrade.yaml differs from the assignment's
	Dialect, OtherDialect string // the input and output format that was graded, and another that the program seems to use
	CPUMS                 int64  // total CPU time of the cases, in milliseconds
	PeakRSSKB             int64  // highest peak memory of any case, in KiB
	HiddenCases           int
	UnscoredHidden        int    // the hidden cases that were run and are worth no points
	HiddenGap             string // a warning that the hidden cases score unlike the visible ones; see [HiddenGap]
	EditedCases           string // a warning that the program fails slightly edited cases; see [wording.EditedCasesText]
	FailedVariations      string // see [FailedVariations]
	Confinement           string // the sandbox level
	Note                  string // remarks for the column "note" of the results
	Cause                 string // why the program scored zero; "" if it did not
	Crashes               string // a warning that a program with some points crashes in most cases
	Hangs                 string // the same for a program that reaches the time limit
	GradedFile            string
	IsUnopened            bool           // what was handed in could not be opened, so no program was seen
	HasOlderTool          bool           // see [result.VisibleFindings.OlderTool]
	Prebuilt              bool           // the program was handed in as an executable
	AlsoTrack             string         // another track whose commands the program answers, or ""
	FirstFinding          string         // the first finding on the student's page, in a few words
	LostToOutput          result.Points  // what faults of output cost: the points of Stages less the measured score
	IfFixed               string         // see [findings.IfFixedText]
	ScoreIfFixed          *result.Points // see [result.Grade.ScoreIfFixed]
	UnreadablePoints      result.Points  // see [result.Result.UnreadablePoints]
	PenaltyShare          result.Points  // see [result.Result.PenaltyShare]
	HasOutputPenalty      bool           // whether it was scored with that setting
	PredatesIfFixed       bool           // see [result.Result.PredatesScoreIfFixed]
	CostlyFault           wording.CostlyFault
	Doubts                []result.Doubt // questions for the instructor, such as which file counts
	GradedScore           *result.Points // the measured score; nil if there is neither a step nor a decision
	Override              string         // the instructor's note on the decision
	Remark                string         // see [assessment.Assessment.Remark]
	PointsSet             bool           // whether the decision sets the score directly
	IsDecided             bool           // whether the instructor has accepted this result, or set points for it
	Starter               bool           // whether the program prints the same output as the starter code

	Late          late.Lateness // as the platform tells it
	DecidedLate   late.Lateness // what the instructor has set in place of that, if anything
	Steps         assessment.Steps
	ScoreIfLatest *result.Points // see [assessment.Assessment]
}

// ClaimedMistake is a mistake that the diagnosis found in a submission: a [result.Claim] without its
// explanations.
type ClaimedMistake struct {
	ID, Title string // ID is "" for a fault without a name
	Certain   bool   // the report does not call it likely
	// Rule and Stage are the ids of the rule and the stage that the fault belongs to, as far as they are known.
	Rule, Stage string
}

// IsAbsent reports whether the student has no submission, and is in the results only because the instructor set points.
func (s Summary) IsAbsent() bool { return s.Program == "" && s.PointsSet }

// Measured returns the score before the late rule and the instructor's decision.
func (s Summary) Measured() result.Points { return *cmp.Or(s.GradedScore, &s.Score) }

// HasScore reports false if the grader has failed, and the instructor has set no points.
func (s Summary) HasScore() bool { return s.Verdict != result.JudgeError || s.PointsSet }

// Lateness returns how late the work counts: as the instructor has decided, or else as the platform says.
func (s Summary) Lateness() late.Lateness { return cmp.Or(s.DecidedLate, s.Late) }
