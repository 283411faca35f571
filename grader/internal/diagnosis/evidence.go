package diagnosis

import (
	"math"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/runner/source/sourceline"
)

// maxStderrLines is how many of the last lines of standard error a stored result has.
const maxStderrLines = 10

// maxReasoned limits the notes that explain the steps of a failed case. The evidence has them for the command with the wrong
// reply, and for at most this many commands before it.
const maxReasoned = 25

// EvidenceOf collects what a person needs to understand a failed run.
func (x *Exercise) EvidenceOf(r *trial.Run) *result.Evidence {
	// Replayed holds the arguments with which check runs just this case.
	e := &result.Evidence{Replayed: "--case " + suggest.ShellWord(r.Name)}
	e.EarlierStderr, e.Stderr = splitStderr(r)
	if !x.exercise.Usual { // not the default track
		e.Replayed = "--track " + x.exercise.ID + " " + e.Replayed
	}
	if r.Hang != nil && r.Hang.Step > 0 && !r.Long {
		e.Trace = inputUpTo(r.Trace, r.Hang.Step-1)
		return e
	}
	if r.FirstDiff == nil {
		if !r.Long {
			e.Trace = inputUpTo(r.Trace, len(r.Trace.Steps)-1)
		}
		return e
	}
	command := r.CommandOf(r.FirstDiff.Line)
	if difference := r.Difference(); difference != nil {
		command = difference.Step - 1
	}
	e.Reasoning, _ = reasoningBetween(r.Trace, max(0, command-maxReasoned), command)
	e.Reasoning = append(e.Reasoning, brokenInvariant(r)...)
	if r.Long {
		return e // the trace is too long to read, so the report shows the counterexample instead
	}
	e.Notes = leadingNotes(r.Trace, r.Difference())
	// Show the whole input if a later command may have ended the run, or if the output is a single line,
	// which may hold all replies without newlines between them.
	if r.Verdict != result.WrongAnswer || len(r.Lines) == 1 {
		command = len(r.Trace.Steps) - 1
	}
	e.Trace = inputUpTo(r.Trace, command)
	e.Rest = inputUpTo(r.Trace, len(r.Trace.Steps)-1)[len(e.Trace):]
	e.Expected = linesUpTo(r.Expected, r.FirstDiff.Line)
	e.Actual = linesUpTo(r.Lines, r.FirstDiff.Line)
	if !r.WasKilled() {
		e.Diff = r.Diff(maxDiffLines)
	}
	return e
}

// InputAndStderr returns the value of [result.VisibleFindings.OnlyCase].
func InputAndStderr(r *trial.Run) *result.Evidence {
	e := &result.Evidence{Trace: inputUpTo(r.Trace, len(r.Trace.Steps)-1)}
	e.EarlierStderr, e.Stderr = splitStderr(r)
	return e
}

// splitStderr returns the last lines of a run's standard error, and those before them.
func splitStderr(r *trial.Run) (earlier, last []string) {
	lines := hints.StderrTail(r.Outcome.Stderr, math.MaxInt)
	if at := sourceline.MessageLine(lines); at >= 0 { // a long stack trace must not push the message out
		lines = lines[:min(len(lines), at+maxStderrLines)]
	}
	if at := len(lines) - maxStderrLines; at > 0 {
		return lines[:at], lines[at:]
	}
	return nil, lines
}

// brokenInvariant describes the track's invariant that the output violates, if any.
func brokenInvariant(r *trial.Run) []string {
	if checkInvariants := r.Trace.Model.Broken; checkInvariants != nil {
		return checkInvariants(r.Trace.Commands(), r.Lines)
	}
	return nil
}

func inputUpTo(trace *cases.Trace, command int) []string {
	lines := trace.Header()
	for i := range trace.Steps[:command+1] {
		lines = append(lines, trace.Text(i))
	}
	return lines
}

func linesUpTo(lines []string, last int) []string {
	var kept []string
	for _, line := range lines[:min(len(lines), last+1)] {
		kept = append(kept, trial.Shortened(line))
	}
	return kept
}

// maxDiffLines is the length of the longest output for which a diff is computed.
const maxDiffLines = 400

// CommandText returns the command that prints a line of output, or "" for an extra line.
func CommandText(r *trial.Run, line int) string {
	command := r.CommandOf(line)
	if command < 0 || line >= len(r.Expected) {
		return ""
	}
	return r.Trace.Text(command)
}
