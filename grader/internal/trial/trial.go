// Package trial is the record of one run of a program on one trace: what was expected, what was
// printed, and how the two compare. Grading, hints, reduction and diagnosis all work on it.
package trial

import (
	"context"
	"fmt"
	"strings"
	"time"

	"isrgrade/cases"
	"isrgrade/cases/tolerant"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// Case is a trace that is ready to run.
type Case struct {
	cases.Case
	Hidden   bool
	Long     bool  // the case is too long to be used in the diagnosis
	Public   bool  // a course's own test: always run, and compared strictly
	Max      int64 // the points for passing, in hundredths of a point
	Input    []byte
	Expected []string // lines of output
	commands []int    // for each expected line, the index of the command that prints it
}

// NewCase renders the input and the expected output of a case.
func NewCase(base cases.Case) Case {
	c := Case{Case: base, Input: base.Trace.Input()}
	for i, lines := range base.Trace.Expected() {
		for _, line := range lines {
			c.Expected, c.commands = append(c.Expected, line), append(c.commands, i)
		}
	}
	return c
}

// CommandOf returns the index of the command that prints a line of output. For an extra line it
// returns the last command.
func (c *Case) CommandOf(line int) int {
	if line < len(c.commands) {
		return c.commands[line]
	}
	return len(c.Trace.Steps) - 1
}

// Label returns the name of the case as a student may see it.
func (c *Case) Label() string {
	if c.Hidden {
		return result.HiddenCaseLabel
	}
	return c.Name
}

// Run is a case that was run and compared.
type Run struct {
	Case
	Comparison
	Verdict    result.Verdict
	Outcome    runner.Outcome // Outcome.Stdout is dropped after the comparison
	Limits     runner.Limits
	JudgeErr   error   // set when Verdict is JudgeError
	StartError error   // set when the program could not be started
	Denied     *Denial // set when the run seems to have failed because of the sandbox
	CRLF       bool    // some line ended with \r\n
	Hang       *Hang   // set by the diagnosis, if it has found out where a run that timed out hangs
	// WasRepeated is set if the run failed, and a fresh process has printed the same lines again.
	WasRepeated bool
	// HasShortLimit is set if the time limit was cut because the program had hung in other cases.
	HasShortLimit bool
	// Output is the output as package tolerant reads it. It is nil if there is nothing to overlook, or too much to read.
	Output *tolerant.Output

	isFlood  bool // there was too much output to read
	isStrict bool // the comparison accepts no leniency
}

// MaxKeptCommands is how many commands the long runs that an analysis keeps may have together. A run takes some hundred
// bytes for each command, and shrinking a long case makes hundreds of long runs.
const MaxKeptCommands = 50_000

// CostToKeep returns how much of [MaxKeptCommands] the run takes, which is nothing if it is short.
func (r *Run) CostToKeep() int {
	const maxShortCommands = 200
	if len(r.Trace.Steps) <= maxShortCommands {
		return 0
	}
	return len(r.Trace.Steps)
}

// Hang says where in its input a program hangs.
type Hang struct {
	// Step is the position, from 1, of the first command with which the program no longer ends. It is 0 if the program
	// does not end even without a command.
	Step int
	// Answers is set if Step is 0, and the program was seen to reply. It then hangs at the end of the input.
	Answers bool
}

// Denial is something that the sandbox did not let a program do.
type Denial struct {
	Path       string // the file that it could not use, if known
	OwnProgram bool   // the program is the user's own, so the user can change the sandbox
}

// Visible is a readable name for false, to pass as the argument hidden of functions such as [Experimenter.Try]. It says that
// the traces do not derive from a hidden case.
const Visible = false

// Experimenter runs a program on further traces, within a budget.
type Experimenter interface {
	// Try runs the program on each trace. Set hidden if the traces derive from a hidden case.
	Try(ctx context.Context, hidden bool, traces ...*cases.Trace) ([]Run, error)
	// Spent reports whether the budget is used up.
	Spent() bool
}

// Failed reports whether the case failed.
func (r *Run) Failed() bool { return r.Verdict != result.Accepted }

// EndedBadly reports whether the program crashed or hit a limit.
func (r *Run) EndedBadly() bool {
	return r.Verdict != result.Accepted && r.Verdict != result.WrongAnswer
}

// WasKilled reports whether the program was stopped at the limit on time or memory. The replies in its buffer are
// then lost.
func (r *Run) WasKilled() bool {
	return r.Verdict == result.TimeLimitExceeded || r.Verdict == result.MemoryLimitExceeded
}

// HasNonRuleFault reports whether the run has a problem that a wrong rule cannot explain: an abnormal end, a line
// that is not a reply, or a broker that is listed twice.
func (r *Run) HasNonRuleFault() bool {
	return r.EndedBadly() || len(r.Replies) < len(r.NormalizedLines) || r.FieldWithDuplicate != ""
}

// FailureKind returns a key that is equal for runs that fail in the same way.
func (r *Run) FailureKind() string {
	if r.FirstDiff == nil {
		return string(r.Verdict)
	}
	return fmt.Sprintf("%s, %s", r.Verdict, r.FirstDiff.Field)
}

// Reason describes an abnormal end of the run, with the measured value and the limit. It returns ""
// after a normal exit.
func (r *Run) Reason() string {
	o, l := r.Outcome, r.Limits
	switch {
	case r.JudgeErr != nil:
		return r.JudgeErr.Error()
	case r.StartError != nil:
		return "could not be started: " + r.StartError.Error()
	case r.HasShortLimit && TimedOut(*r):
		return fmt.Sprintf("was stopped after %s, since it had used the full time in other small cases", seconds(o.Wall))
	case o.Lingered:
		return fmt.Sprintf("was still running after %s; --all waits for the full time limit", l.Linger)
	case o.Ending == runner.WallLimit && l.Patience > 0 && o.Wall < l.Wall: // Patience is a shorter wall-clock limit
		return fmt.Sprintf("waited for %s, as it did in another case for %s, having used %s of CPU", seconds(o.Wall), seconds(l.Wall), seconds(o.CPU))
	case o.Ending == runner.WallLimit:
		return fmt.Sprintf("still running after %s (limit %s), having used %s of CPU", seconds(o.Wall), seconds(l.Wall), seconds(o.CPU))
	case o.Ending == runner.CPULimit:
		return fmt.Sprintf("used %s of CPU (limit %s) in %s", seconds(o.CPU), seconds(l.CPU), seconds(o.Wall))
	case o.Ending == runner.MemoryLimit:
		return fmt.Sprintf("used %s of memory (limit %s)", mebibytes(o.PeakRSS), mebibytes(l.Memory))
	case o.Ending == runner.OutputLimit:
		return fmt.Sprintf("wrote more than %s of output", mebibytes(l.Stdout))
	case o.Ending == runner.ProcessLimit:
		return fmt.Sprintf("started more processes and threads than allowed (limit %d)", l.Processes)
	case o.Ending == runner.ScratchLimit:
		return fmt.Sprintf("wrote more to files than allowed (limit %s)", mebibytes(l.Scratch))
	case o.Ending == runner.Signaled:
		return "was ended by " + o.Signal
	case o.ExitCode != 0:
		return fmt.Sprintf("ended with exit code %d", o.ExitCode)
	}
	return ""
}

func seconds(d time.Duration) string { return fmt.Sprintf("%.2f s", d.Seconds()) }

func mebibytes(n int64) string { return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20)) }

// maxQuotedBytes is how much of a printed line is kept. A correct line is far shorter.
const maxQuotedBytes = 1000

// Shortened truncates a very long line and marks it as truncated.
func Shortened(line string) string {
	if len(line) <= maxQuotedBytes {
		return line
	}
	return fmt.Sprintf("%s… (more than %d bytes)", strings.ToValidUTF8(line[:maxQuotedBytes], ""), maxQuotedBytes)
}
