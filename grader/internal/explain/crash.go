package explain

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// describeCrash examines the first visible case on which the program crashes, and returns nil if there is none. A program
// that buffers its output loses it in a crash, so an earlier wrong reply shows only on a trace that ends in time. If there
// is one, its run is the second result. The example, which may be nil, is reused if it shows the same crash.
func (s *subject) describeCrash(ctx context.Context, runs []trial.Run, example *result.Counterexample) (*result.Crash, *trial.Run, error) {
	at := slices.IndexFunc(runs, func(r trial.Run) bool { return r.Verdict == result.RunTimeError && !r.Hidden })
	if at < 0 || s.FailFast || !s.begin(ctx, "crash") {
		return nil, nil, nil
	}
	before, crashed, err := s.bisectCrash(ctx, runs[at])
	if err != nil {
		return nil, nil, err
	}
	crash := &result.Crash{Case: runs[at].Name, AfterWrongReply: before.Verdict == result.WrongAnswer && isReducible(before)}
	if crash.AfterWrongReply {
		return crash, &before, nil
	}
	number := regexp.MustCompile(`0x[0-9a-f]+|\d+`) // values and addresses differ between runs with the same crash
	outline := func(stderr []string) string { return number.ReplaceAllString(strings.Join(stderr, "\n"), "") }
	want := outline(hints.StderrTail(runs[at].Outcome.Stderr, maxStderrLines))
	isSame := func(r *trial.Run) bool { return outline(hints.StderrTail(r.Outcome.Stderr, maxStderrLines)) == want }
	if example != nil && example.Verdict == result.RunTimeError && outline(example.Stderr) == want && !s.Scored.FailedHiddenCase() {
		crash.Counterexample = example
	} else if isSame(&crashed) {
		crash.Counterexample, err = s.reduce(ctx, &crashed, s.exercise.Open.Fair, isSame)
	}
	return crash, nil, err
}

// bisectCrash returns the runs on the longest beginning of a trace that the program survives, which may be the zero Run, and
// on the shortest one on which it crashes.
func (s *subject) bisectCrash(ctx context.Context, run trial.Run) (before, crashed trial.Run, err error) {
	crashed = run
	for low, high := 0, len(run.Trace.Steps); high-low > 1 && s.timeouts == 0 && !s.expired; {
		middle := (low + high) / 2
		tried, err := s.runCached(ctx, prefixOf(run.Trace, middle))
		if err != nil {
			return before, crashed, err
		}
		if tried.Verdict == result.RunTimeError {
			high, crashed = middle, tried
		} else {
			low, before = middle, tried
		}
	}
	return before, crashed, nil
}
