package result

// Verdict is the outcome of a case or a whole submission.
type Verdict string

// The verdicts, as reports spell them.
const (
	Accepted            Verdict = "accepted"
	WrongAnswer         Verdict = "wrong_answer"
	TimeLimitExceeded   Verdict = "time_limit_exceeded"
	RunTimeError        Verdict = "run_time_error"
	MemoryLimitExceeded Verdict = "memory_limit_exceeded"
	OutputLimitExceeded Verdict = "output_limit_exceeded"
	CompileFailed       Verdict = "compile_error"
	JudgeError          Verdict = "judge_error"   // a failure of the grader, never of the student
	NoSubmission        Verdict = "no_submission" // the instructor has set points for a student who handed in nothing
)
