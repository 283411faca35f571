package diagnosis

import (
	"context"
	"slices"
	"time"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/lists"
	"isrgrade/runner"
)

// findHang examines the first visible case that timed out. The output does not tell where the program hangs, because
// replies may have been lost in its buffer, so findHang runs it on prefixes of the trace. It returns a copy of the run
// in which Hang is set, or nil if the prefixes settle nothing.
func (s *subject) findHang(ctx context.Context, runs []trial.Run) (*trial.Run, error) {
	at := slices.IndexFunc(runs, func(r trial.Run) bool { return trial.TimedOut(r) && !r.Hidden })
	if at < 0 || !s.begin(ctx, "hang") {
		return nil, nil
	}
	hung := runs[at]
	usual := s.Limits
	defer func() { s.Limits = usual }()

	if neverEnds := len(lists.Filter(runs, trial.TimedOut)) == len(runs); neverEnds {
		if len(hung.Replies) >= len(hung.Expected) { // the hints already say that it does not exit
			return nil, nil
		}
		empty, err := s.runWithFullTime(ctx, hung, 0)
		if err != nil {
			return nil, err
		}
		if trial.TimedOut(empty) {
			s.Limits = hangLimits(runs, hung.Limits)
			answers, err := s.answersBeforeHanging(ctx, hung)
			hung.Hang = &trial.Hang{Answers: answers}
			return &hung, err
		}
		runs = []trial.Run{empty} // it shows how long the program takes to start
	}
	s.Limits = hangLimits(runs, hung.Limits)
	step, found, err := s.shortestHangingPrefix(ctx, hung.Trace)
	if err != nil || !found {
		return nil, err
	}
	if step < len(hung.Trace.Steps) {
		if run, err := s.runWithFullTime(ctx, hung, step); err != nil || !trial.TimedOut(run) {
			return nil, err
		}
	}
	hung.Hang = &trial.Hang{Step: step}
	return &hung, nil
}

// runWithFullTime runs the first commands of a case with the limits of that case. A run that only uses up the short
// time of [hangLimits] proves no hang.
func (s *subject) runWithFullTime(ctx context.Context, hung trial.Run, commands int) (trial.Run, error) {
	s.Limits = hung.Limits
	runs, err := s.Try(ctx, trial.Visible, prefixOf(hung.Trace, commands))
	if err != nil {
		return trial.Run{}, err
	}
	return runs[0], nil
}

// hangLimits returns the short limits after which a run on a prefix is suspected of hanging.
func hangLimits(runs []trial.Run, limits runner.Limits) runner.Limits {
	enough := max(time.Second, experimentLimits(runs, limits).CPU)
	for _, r := range runs {
		if !trial.TimedOut(r) {
			enough = max(enough, 2*(r.Outcome.Wall-r.Outcome.Waited))
		}
	}
	limits.CPU = min(limits.CPU, enough)
	limits.Linger = enough + enough/2
	limits.Patience = 0
	return limits
}

// shortestHangingPrefix returns the fewest commands of the trace with which the program hangs. A run that hangs costs
// far more than one that ends, so it scans forward in strides instead of bisecting.
func (s *subject) shortestHangingPrefix(ctx context.Context, trace *cases.Trace) (length int, found bool, err error) {
	const strides = 32
	var ended trial.Run // the run on the longest prefix with which the program ends
	ends, hangs := 0, len(trace.Steps)+1
	for stride := 1 + hangs/strides; hangs-ends > 1; {
		length := min(ends+stride, hangs-1)
		run, err := s.runCached(ctx, prefixOf(trace, length))
		if err != nil {
			return 0, false, err
		}
		if trial.TimedOut(run) {
			hangs = length
			stride = 1 + (hangs-ends)/strides
		} else {
			ends, ended = length, run
		}
	}
	if hangs == 1 {
		ended, err = s.runCached(ctx, prefixOf(trace, 0))
		if err != nil || trial.TimedOut(ended) {
			return 0, false, err
		}
	}
	// A program that was already near the limit is slow, and no single command is to blame.
	wasSlow := ended.Outcome.CPU > s.Limits.CPU/2 || ended.Outcome.Wall-ended.Outcome.Waited > s.Limits.Linger/2
	return hangs, hangs <= len(trace.Steps) && !wasSlow, nil
}

func prefixOf(trace *cases.Trace, commands int) *cases.Trace {
	prefix := *trace
	prefix.Steps = slices.Clip(trace.Steps[:commands])
	return &prefix
}

// answersBeforeHanging reports whether a program that never ends prints replies. If none has arrived, it asks for more
// of them than an output buffer holds.
func (s *subject) answersBeforeHanging(ctx context.Context, hung trial.Run) (bool, error) {
	const repetitions = 1000
	status := slices.IndexFunc(hung.Trace.Steps, func(step cases.Step) bool {
		verb := hung.Trace.Model.Grammar.Verbs[step.Command.Verb]
		return verb.Speaks && len(verb.Args) == 0
	})
	if len(hung.Replies) > 0 || status < 0 {
		return len(hung.Replies) > 0, nil
	}
	long := prefixOf(hung.Trace, status)
	long.Steps = append(long.Steps, slices.Repeat(hung.Trace.Steps[status:status+1], repetitions)...)
	run, err := s.runCached(ctx, long)
	return len(run.Replies) > 0, err
}

// withRun returns a copy of the runs in which the given one replaces that of the same case.
func withRun(runs []trial.Run, run trial.Run) []trial.Run {
	runs = slices.Clone(runs)
	runs[slices.IndexFunc(runs, func(r trial.Run) bool { return r.Name == run.Name })] = run
	return runs
}
