package diagnosis

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
)

// A subject is the program under diagnosis: its runs, and the means to run it again. It holds no findings.
type subject struct {
	Input
	runs       []trial.Run // Input.Runs, without faults of output once those are recognized
	usableRuns []trial.Run // the runs that UsableRuns keeps
	skip       string      // the name of an analysis to leave out; a test uses it to show that the others work without it
}

func newSubject(in Input) *subject {
	s := &subject{Input: in, runs: in.Runs}
	if !s.passed() {
		s.Tell("looking for the mistake")
		s.Limits = experimentLimits(in.Runs, s.Limits)
	}
	return s
}

// begin writes the name of an analysis to the debug log, and reports whether that analysis may run.
func (s *subject) begin(ctx context.Context, name string) bool {
	debuglog.Log(ctx, "analysis", "name", name)
	return name != s.skip
}

func (s *subject) passed() bool { return s.Scored.Verdict == result.Accepted }

// hasUsableFailures reports whether the program's failures can serve as evidence of which rules it gets wrong. They
// cannot with --fail-fast, which leaves too few of them. Nor can they if the program times out, which the student must
// fix first.
func (s *subject) hasUsableFailures() bool {
	return !s.FailFast && !slices.ContainsFunc(s.usableRuns, trial.TimedOut)
}

// canName reports whether mistakes can be searched for. A program that only crashes has no reply to compare them with.
func (s *subject) canName() bool { return s.hasUsableFailures() && hasWrongReply(s.usableRuns) }
