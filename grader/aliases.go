package grader

import "isrgrade/grader/result"

// These names have moved to package result. The aliases in this file keep code that uses the old names compiling.

// Deprecated: Use the types of the same names in package result.
type (
	Behavior          = result.Behavior
	Build             = result.Build
	CaseResult        = result.CaseResult
	Cause             = result.Cause
	Claim             = result.Claim
	Class             = result.Class
	Condition         = result.Condition
	Counterexample    = result.Counterexample
	Divergence        = result.Divergence
	Doubt             = result.Doubt
	Evidence          = result.Evidence
	ExamResult        = result.ExamResult
	Example           = result.Example
	Explained         = result.Explained
	FixScope          = result.FixScope
	Flaky             = result.Flaky
	IOError           = result.IOError
	FirstFinding      = result.FirstFinding
	Location          = result.Location
	Patch             = result.Patch
	Person            = result.Person
	PersonSubmissions = result.PersonSubmissions
	Points            = result.Points
	QuotedError       = result.QuotedError
	Residual          = result.Residual
	Result            = result.Result
	Risk              = result.Risk
	RosterGaps        = result.RosterGaps
	Rule              = result.Rule
	Show              = result.Show
	StageResult       = result.StageResult
	Step              = result.Step
	Verdict           = result.Verdict
)

// Deprecated: Use the constants of the same names in package result.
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

// Deprecated: Use [result.BehaviorKey].
func BehaviorKey(i int) string { return result.BehaviorKey(i) }

// Deprecated: Use [result.Shows].
func Shows() []Show { return result.Shows() }

// Deprecated: Use [result.ParseShow].
func ParseShow(name string) (Show, error) { return result.ParseShow(name) }

// Deprecated: Use [result.Conceal].
func Conceal(r Result, show Show) Result { return result.Conceal(r, show) }
