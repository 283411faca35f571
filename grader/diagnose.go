package grader

import (
	"context"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
)

// investigate finds out why a program failed, running it on further traces as needed. In order, it runs the
// probes (stored traces that tell mistakes apart), names the mistakes, and finds a small trace for each.
func (s *Suite) investigate(ctx context.Context, runners []runner.Runner, program Program, options Options, runs []trial.Run, result *Result) error {
	defer debuglog.Phase(ctx, "diagnose")()
	clean, hasDebugPrints := trial.WithoutDebugPrints(runs)
	if countFailures(clean) == 0 { // the debug prints are the only fault
		var err error
		result.Counterexample, err = s.reduceSmallest(ctx, newExperimenter(runners, program, options), runs)
		return err
	}
	runs, options.skipDebugPrints = clean, hasDebugPrints
	options.announce("looking for the mistake")
	probeRuns, err := s.runProbes(ctx, runners, program, options, runs)
	if err != nil {
		return err
	}
	options.Limits = experimentLimits(runs, options.Limits)
	experimenter := newExperimenter(runners, program, options)
	defer func() { result.EndedByClock = experimenter.expired }()
	headerHint, err := absentLineHint(ctx, experimenter, runs)
	if err != nil {
		return err
	}
	if headerHint != "" {
		result.LeadWith(IOError{ID: "absent-header-line", Title: "the value of an absent header line", Hint: headerHint})
	}
	// Name no mistakes with --fail-fast, because too few cases have run to serve as evidence. Also name none
	// after a timeout, because the student must fix the timeout first.
	canName := !options.FailFast && hasWrongReply(probeRuns) && !slices.ContainsFunc(probeRuns, timedOut) && headerHint == ""
	verdict, edits, err := s.diagnose(ctx, experimenter, probeRuns, runs, canName, result)
	if err != nil || result.Flaky != nil {
		return err
	}
	s.addClaims(result, verdict, runs)
	exact := verdict.Certain || len(result.Behavior) > 0 // the diagnosis reproduces every run
	if exact {
		result.setHints(hints.ForExplained(runs))
		result.Hints = append(result.Hints, s.otherDefaultHint(verdict.Named, runs)...)
	}
	options.announce("looking for the smallest trace")
	return s.newTraceFinder(experimenter, verdict.Named, exact, probeRuns).addTraces(ctx, result, edits, hints.WithoutRoundedRuns(runs), canName)
}

// diagnose looks for mistakes that the diagnosis can call "certain", and failing that for ones that it can
// call "likely". It then looks for an account: small edits to the rules that reproduce the output exactly. If
// it finds one, the account replaces the "likely" mistakes. diagnose sets result.Flaky and result.Behavior.
// It also returns the edit behind each Behavior. If canName is false, it only checks whether the program is flaky.
// A certain verdict becomes an account too if that describes the fault better; see [diagnosis.Session.Restate].
func (s *Suite) diagnose(ctx context.Context, experimenter *experimenter, probeRuns, runs []trial.Run, canName bool, result *Result) (verdict diagnosis.Verdict, edits diagnosis.Hypothesis, err error) {
	session, explained := s.newSession(experimenter, probeRuns), false
	if canName {
		if verdict, explained, err = session.Explain(ctx); err != nil || verdict.Certain {
			verdict, edits = s.applyAccount(session.Restate(verdict), verdict, result)
			return verdict, edits, err
		}
	}
	if result.Flaky, err = findFlaky(ctx, experimenter, runs); err != nil || result.Flaky != nil || !canName {
		return verdict, nil, err
	}
	if !explained {
		if verdict, err = session.Approximate(ctx); err != nil || verdict.Certain {
			verdict, edits = s.applyAccount(session.Restate(verdict), verdict, result)
			return verdict, edits, err
		}
	}
	account, err := session.Account(ctx)
	if verdict, edits = s.applyAccount(account, verdict, result); len(edits) > 0 {
		return verdict, edits, err
	}
	return s.withoutWeakMistakes(verdict, runs), nil, err
}
