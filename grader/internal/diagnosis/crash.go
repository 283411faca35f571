package diagnosis

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/runner/source/sourceline"
)

// describeCrash examines a visible case on which the program crashes, and returns nil if there is none. A program that
// buffers its output loses it in a crash, so an earlier wrong reply shows only on a trace that ends in time. If there
// is one, its run is the second result. The example, which may be nil, is reused if it shows the same crash.
func (s *subject) describeCrash(
	ctx context.Context, runs []trial.Run, named mistakesearch.Hypothesis, example *result.Counterexample,
) (*result.Crash, *trial.Run, error) {
	at, isSuitable := s.chooseCrash(runs, named)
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
	isSame := func(r *trial.Run) bool {
		return outline(hints.StderrTail(r.Outcome.Stderr, maxStderrLines)) == want && isSuitable(r.Trace)
	}
	isReusable := example != nil && example.Verdict == result.RunTimeError && outline(example.Stderr) == want
	if isReusable {
		c, err := s.CounterexampleCase(example)
		isReusable = err == nil && isSuitable(c.Trace)
	}
	if isReusable && !s.Scored.FailedHiddenCase() {
		crash.Counterexample = example
	} else if isSame(&crashed) {
		crash.Counterexample, err = s.reduce(ctx, &crashed, s.exercise.Open.Fair, isSame)
	}
	return crash, nil, err
}

// markCrashStep records in the example of a crash at which command it happens.
func (s *subject) markCrashStep(ctx context.Context, crash *result.Crash) (err error) {
	if crash != nil && crash.Counterexample != nil {
		crash.Counterexample.CrashStep, err = s.crashStep(ctx, crash.Counterexample)
	}
	return err
}

// crashStep returns the position, from 1, of the command at which the program crashes on a reduced trace. That need not
// be the last one, since the trace keeps a command with a reply. It returns 0 if it cannot tell, as for a program that
// crashes at the end of any input.
func (s *subject) crashStep(ctx context.Context, example *result.Counterexample) (int, error) {
	c, err := s.CounterexampleCase(example)
	if err != nil {
		return 0, err
	}
	const maxTries = 3
	for step := example.Commands; step > max(0, example.Commands-maxTries) && s.timeouts == 0 && !s.expired; step-- {
		before, err := s.runCached(ctx, prefixOf(c.Trace, step-1))
		if err != nil {
			return 0, err
		}
		if !before.EndedBadly() {
			return step, nil
		}
	}
	return 0, nil
}

// chooseCrash returns the index of the first visible run that crashes, or -1, and a test for the traces that may serve
// as its example.
//
// A mistake can lead a program to the stub of a later stage, as when it removes a follower that should stay. A stub's
// stage is taken from its case, so a case is preferred in which the named mistakes change no reply.
func (s *subject) chooseCrash(runs []trial.Run, named mistakesearch.Hypothesis) (int, func(*cases.Trace) bool) {
	crashes := func(r trial.Run) bool { return r.Verdict == result.RunTimeError && !r.Hidden }
	isStub := func(r trial.Run) bool { return crashes(r) && sourceline.IsStub(string(r.Outcome.Stderr)) }
	isUnaffected := func(trace *cases.Trace) bool {
		return slices.Equal(s.Engine().Lines(named, trace), s.Engine().Lines(nil, trace))
	}
	first := slices.IndexFunc(runs, crashes)
	if first >= 0 && isStub(runs[first]) {
		if at := slices.IndexFunc(runs, func(r trial.Run) bool { return isStub(r) && isUnaffected(r.Trace) }); at >= 0 {
			return at, isUnaffected
		}
	}
	return first, func(*cases.Trace) bool { return true }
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
