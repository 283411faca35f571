package grader

import (
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
)

// Verdict is the outcome of a case or a whole submission, such as "wrong_answer".
type Verdict string

// The verdicts. JudgeError is a failure of the grader, never of the student.
const (
	Accepted            = Verdict(trial.Accepted)
	WrongAnswer         = Verdict(trial.WrongAnswer)
	TimeLimitExceeded   = Verdict(trial.TimeLimitExceeded)
	RunTimeError        = Verdict(trial.RunTimeError)
	MemoryLimitExceeded = Verdict(trial.MemoryLimitExceeded)
	OutputLimitExceeded = Verdict(trial.OutputLimitExceeded)
	CompileFailed       = Verdict(trial.CompileFailed)
	JudgeError          = Verdict(trial.JudgeError)
)

// LastWords begins the hint that quotes the end of a program's standard error.
//
// Deprecated: Use Result.QuotedError to recognize that hint.
const LastWords = hints.LastWords
