package grader

import "isrgrade/grader/result"

type (
	// Behavior is one way in which a program departs from the correct rules and for which the catalogue has no name.
	Behavior = result.Behavior
	// Build describes a failed build.
	Build = result.Build
	// CaseResult is one case's outcome.
	CaseResult = result.CaseResult
	// Cause is a fault that may be behind a Behavior.
	Cause = result.Cause
	// Claim attributes wrong answers to a mistake in the catalogue.
	Claim = result.Claim
	// Class is the results of many submissions, in the order of their ids.
	Class = result.Class
	// Condition is a property of traces without which the program was never seen to fail.
	Condition = result.Condition
	// Counterexample is a small trace on which the program was seen to fail.
	Counterexample = result.Counterexample
	// Divergence is the first variable of a program that differs from the reference's state.
	Divergence = result.Divergence
	// A Doubt is an open question about a grade, such as which of a student's files should count.
	Doubt = result.Doubt
	// Evidence is what a person needs to understand one failed run.
	Evidence = result.Evidence
	// ExamResult is the size and outcome of the exam.
	ExamResult = result.ExamResult
	// Example is a trace that shows one fault.
	Example = result.Example
	// Explained counts the cases whose whole output the named mistakes reproduce.
	Explained = result.Explained
	// FixScope lists the ids of the stages whose visible cases pass after an edit.
	FixScope = result.FixScope
	// Flaky holds two different outputs of a program for the same input.
	Flaky = result.Flaky
	// IOError is a fault in how a program reads, prints or exits.
	IOError = result.IOError
	// A FirstFinding is the first finding of a report, in a form that a later check can test.
	FirstFinding = result.FirstFinding
	// Location is a source line at which a program is probably wrong.
	Location = result.Location
	// Patch deletes lines of a file, starting at Line, and inserts others in their place.
	Patch = result.Patch
	// Person identifies a student or a submission.
	Person = result.Person
	// PersonSubmissions is a student and the ids of that student's submissions.
	PersonSubmissions = result.PersonSubmissions
	// Points counts hundredths of a point, so that sums are exact and every export shows the same total.
	Points = result.Points
	// QuotedError is a program's own error message, and the hint that quotes it.
	QuotedError = result.QuotedError
	// Residual describes the failures that no named mistake explains; a result holds it in the field Remaining.
	Residual = result.Residual
	// Result is the outcome of grading one submission.
	Result = result.Result
	// Risk is a reason for which the tests of an online course may reject a program, whatever its points here.
	Risk = result.Risk
	// RosterGaps lists the mismatches between a class's submissions and its roster.
	RosterGaps = result.RosterGaps
	// Rule says whether a program follows one rule of the exercise, according to the state that it printed.
	Rule = result.Rule
	// Show is how much a report reveals about hidden cases.
	Show = result.Show
	// StageResult is the outcome of one stage.
	StageResult = result.StageResult
	// Step is what the author of an unfinished program should write next.
	Step = result.Step
	// Verdict is the outcome of a case or a whole submission.
	Verdict = result.Verdict
)

// The constants of package result.
const (
	Accepted            = result.Accepted
	ChangeGlobal        = result.ChangeGlobal
	ChangeIndent        = result.ChangeIndent
	ChangeMove          = result.ChangeMove
	ChangeRemove        = result.ChangeRemove
	ClassSchema         = result.ClassSchema
	CompileFailed       = result.CompileFailed
	DoubtAttempt        = result.DoubtAttempt
	DoubtChoice         = result.DoubtChoice
	AlsoThere           = result.AlsoThere
	DoubtOverride       = result.DoubtOverride
	DoubtReview         = result.DoubtReview
	DoubtUnused         = result.DoubtUnused
	EvidenceCrash       = result.EvidenceCrash
	EvidenceEdit        = result.EvidenceEdit
	EvidencePartial     = result.EvidencePartial
	EvidenceState       = result.EvidenceState
	EvidenceWarning     = result.EvidenceWarning
	FaultCrash          = result.FaultCrash
	FaultStep           = result.FaultStep
	FaultUnexplained    = result.FaultUnexplained
	JudgeError          = result.JudgeError
	MemoryLimitExceeded = result.MemoryLimitExceeded
	OneMinimal          = result.OneMinimal
	OutputLimitExceeded = result.OutputLimitExceeded
	Reduced             = result.Reduced
	RiskCourseTest      = result.RiskCourseTest
	RuleBroken          = result.RuleBroken
	RuleHeld            = result.RuleHeld
	RuleUntested        = result.RuleUntested
	RunTimeError        = result.RunTimeError
	Schema              = result.Schema
	Shortest            = result.Shortest
	ShowActual          = result.ShowActual
	ShowFull            = result.ShowFull
	ShowHint            = result.ShowHint
	ShowNone            = result.ShowNone
	TimeLimitExceeded   = result.TimeLimitExceeded
	WrongAnswer         = result.WrongAnswer
)

// BehaviorKey calls [result.BehaviorKey].
func BehaviorKey(i int) string { return result.BehaviorKey(i) }

// Shows calls [result.Shows].
func Shows() []Show { return result.Shows() }

// ParseShow calls [result.ParseShow].
func ParseShow(name string) (Show, error) { return result.ParseShow(name) }

// Conceal calls [result.Conceal].
func Conceal(r Result, show Show) Result { return result.Conceal(r, show) }
