package grader

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
)

// Grade runs a program on all cases of the suite, using the runners concurrently. It returns an error
// only if ctx ends; the result then holds the cases that were run, without a diagnosis. Failures of
// the grader itself appear in the result as judge_error.
func (s *Suite) Grade(ctx context.Context, runners []runner.Runner, program Program, options Options, progress func()) (Result, error) {
	result, err := s.gradeWarm(ctx, runners, program, options, progress)
	s.nameFields(&result)
	return result, err
}

func (s *Suite) grade(ctx context.Context, runners []runner.Runner, program Program, options Options, progress func()) (Result, error) {
	end := debuglog.Phase(ctx, "run the cases")
	runs, stopped, err := s.runSuite(ctx, runners, program, options, progress)
	end()
	result := s.score(program, runs, stopped, options)
	result.Confinement = runners[0].Confinement().Level.String()
	if err != nil {
		return result, fmt.Errorf("grade %s: %w", program.Name, err)
	}
	switch {
	case result.Verdict == Accepted && s.coversAllRules():
		defer debuglog.Phase(ctx, "run the unscored traces")()
		options.tell("trying further traces")
		err = s.tryUnscored(ctx, newExperimenter(runners, program, options), runs, &result)
	case result.Verdict != Accepted && result.Verdict != JudgeError && !options.ScoreOnly:
		if options.Scored != nil {
			options.Scored(result)
		}
		err = s.investigate(ctx, runners, program, options, runs, &result)
	}
	if err != nil && ctx.Err() != nil {
		return result, fmt.Errorf("find out what is wrong with %s: %w", program.Name, err)
	}
	if err != nil {
		result.Error = err.Error() // the score is still valid
	}
	return result, nil
}

// score returns the result of the runs, without a diagnosis. If some cases were not run, the argument
// stopped gives the reason.
func (s *Suite) score(program Program, runs []trial.Run, stopped string, options Options) Result {
	result := s.newResult(program, runs)
	if result.NotRun = len(s.cases) - len(runs); result.NotRun > 0 {
		result.NotRunBecause = stopped
		for _, one := range s.cases {
			if !one.Hidden && !slices.ContainsFunc(runs, func(r trial.Run) bool { return r.Name == one.Name }) {
				result.NotRunNames = append(result.NotRunNames, one.Name)
			}
		}
	}
	result.NextStage = firstFailedStage(runs)
	result.Fingerprint, result.Starter = fingerprint(runs), s.isStarter(runs)
	result.setHints(hints.For(runs, program.Folder))
	result.Leniencies, result.RunRisks = leniencies(runs), s.runRisks(runs)
	result.PrintsCRLF = slices.ContainsFunc(runs, func(r trial.Run) bool { return r.CRLF && !r.Hidden })
	s.keepEvidence(&result, runs, options.EvidenceForAll)
	return result
}

// stopReason explains why some cases were not run. Reports print the text after the word "because".
func (o Options) stopReason(err error) string {
	switch {
	case err != nil:
		return "it was interrupted"
	case o.FailFast:
		return "of the first failure (--fail-fast)"
	case o.MostTimeouts > 0:
		return fmt.Sprintf("%d cases ran into the time limit; --all runs everything", o.MostTimeouts)
	default:
		return fmt.Sprintf("each of the first %d cases ran into the time limit", o.HopelessAfter)
	}
}

// investigate names the mistakes and finds a counterexample, running the program on further traces as
// needed.
func (s *Suite) investigate(ctx context.Context, runners []runner.Runner, program Program, options Options, runs []trial.Run, result *Result) error {
	defer debuglog.Phase(ctx, "diagnose")()
	clean, hasDebugPrints := trial.WithoutDebugPrints(runs)
	if failures(clean) == 0 {
		return s.showDebugPrint(ctx, newExperimenter(runners, program, options), runs, result)
	}
	runs, options.skipDebugPrints = clean, hasDebugPrints
	options.tell("looking for the mistake")
	probed, err := s.probe(ctx, runners, program, options, runs)
	if err != nil {
		return err
	}
	options.Limits = limitsAfter(runs, options.Limits)
	experimenter := newExperimenter(runners, program, options)
	defer func() { result.EndedByClock = experimenter.expired }()
	absent, err := absentLineHint(ctx, experimenter, runs)
	if err != nil {
		return err
	}
	if absent != "" {
		result.LeadWith(IOError{ID: "absent-header-line", Title: "the value of an absent header line", Hint: absent})
	}
	// Name no mistakes with --fail-fast, because too few cases have run to serve as evidence. Also name none
	// after a timeout, because the student must fix the timeout first.
	canName := !options.FailFast && answersSomething(probed) && !slices.ContainsFunc(probed, hangs) && absent == ""
	found, edits, err := s.diagnose(ctx, experimenter, probed, runs, canName, result)
	if err != nil || result.Flaky != nil {
		return err
	}
	s.addClaims(result, found, runs)
	exact := found.Certain || len(result.Behavior) > 0
	if exact {
		result.setHints(hints.BesideCertain(runs))
		result.Hints = append(result.Hints, s.otherDefaultHint(found.Named, runs)...)
	}
	options.tell("looking for the smallest trace")
	return s.newTraceFinder(experimenter, found.Named, exact, probed).addTraces(ctx, result, edits, hints.BesidesRounding(runs), canName)
}

// diagnose looks for mistakes that the diagnosis can call "certain", and failing that for ones that it can
// call "likely". It then looks for an account: small edits to the rules that reproduce the output exactly. If
// it finds one, the account replaces the "likely" mistakes. diagnose sets result.Flaky and result.Behavior.
// It also returns the edit behind each Behavior. If canName is false, it only checks whether the program is flaky.
func (s *Suite) diagnose(ctx context.Context, experimenter *experimenter, probed, runs []trial.Run, canName bool, result *Result) (found diagnosis.Verdict, edits diagnosis.Hypothesis, err error) {
	session, done := s.newSession(experimenter, probed), false
	if canName {
		if found, done, err = session.Explain(ctx); err != nil || found.Certain {
			found, edits = s.withAccount(session.Restate(found), found, result)
			return found, edits, err
		}
	}
	if result.Flaky, err = findFlaky(ctx, experimenter, runs); err != nil || result.Flaky != nil || !canName {
		return found, nil, err
	}
	if !done {
		if found, err = session.Approximate(ctx); err != nil || found.Certain {
			found, edits = s.withAccount(session.Restate(found), found, result)
			return found, edits, err
		}
	}
	account, err := session.Account(ctx)
	if found, edits = s.withAccount(account, found, result); len(edits) > 0 {
		return found, edits, err
	}
	return s.withoutWeakNames(found, runs), nil, err
}

func hangs(run trial.Run) bool { return run.Verdict == trial.TimeLimitExceeded }

// CompileErrorResult returns the result of a program that does not compile: every case gets compile_error.
func (s *Suite) CompileErrorResult(program Program, build Build) Result {
	result := s.newResult(program, s.runsWith(CompileFailed, nil))
	result.Build = &build
	return result
}

// JudgeErrorResult returns the result of a submission that could not be graded because of a judge error.
func (s *Suite) JudgeErrorResult(program Program, fault error) Result {
	result := s.newResult(program, s.runsWith(JudgeError, fault))
	result.Error = fault.Error()
	return result
}

func (s *Suite) runsWith(verdict Verdict, fault error) []trial.Run {
	runs := make([]trial.Run, len(s.cases))
	for i, one := range s.cases {
		runs[i] = trial.Run{Case: one, Verdict: trial.Verdict(verdict), Fault: fault}
	}
	return runs
}

func (s *Suite) newResult(program Program, runs []trial.Run) Result {
	result := Result{
		Schema: Schema, Track: s.exercise.ID, Program: program.Name, SHA256: program.SHA256, Language: program.Language,
		Verdict: Accepted, Mistakes: []Claim{}, Cases: []CaseResult{}, Dialect: s.exercise.DialectName(),
	}
	if s.exercise.Dialect != nil {
		result.DialectFile = s.exercise.Dialect.File()
	}
	s.beginStages(&result)
	for i := range s.cases { // count hidden cases even if they were not run
		if s.cases[i].Hidden {
			result.HiddenCases++
		}
	}
	for i := range runs {
		one := resultOf(&runs[i])
		result.Cases = append(result.Cases, one)
		result.Score += one.Score
		addToStage(result.Stages, one)
		if result.Verdict == Accepted {
			result.Verdict = one.Verdict
		}
		if one.Verdict == JudgeError {
			result.Verdict, result.Error = JudgeError, one.Reason
		}
	}
	return result
}

// beginStages adds the suite's stages to a result, with every case counted as not run.
func (s *Suite) beginStages(result *Result) {
	for _, stage := range s.stages {
		n := len(s.casesOf(stage.id))
		result.Stages = append(result.Stages, StageResult{ID: stage.id, Title: stage.title, MaxScore: stage.max, Cases: n, NotRun: n})
		result.MaxScore += stage.max
	}
}

func addToStage(stages []StageResult, one CaseResult) {
	for i := range stages {
		if stages[i].ID != one.Stage {
			continue
		}
		stages[i].NotRun--
		stages[i].Score += one.Score
		if one.Verdict == Accepted {
			stages[i].Passed++
		}
	}
}

// leniencies describes the deviations from the exact output format that were accepted, such as trailing
// blanks. It describes each deviation once, using a visible case as the example where possible.
func leniencies(runs []trial.Run) []string {
	var texts []string
	seen := map[trial.Leniency]bool{}
	for _, hidden := range []bool{false, true} {
		for i := range runs {
			for _, one := range runs[i].Leniencies {
				if runs[i].Hidden == hidden && !runs[i].EndedBadly() && !seen[one] {
					texts, seen[one] = append(texts, runs[i].Describe(one)), true
				}
			}
		}
	}
	return texts
}

// keepEvidence attaches evidence to the first failed case of each kind of failure or, if all is true, to
// every failed case.
func (s *Suite) keepEvidence(result *Result, runs []trial.Run, all bool) {
	first := firstOfEachKind(runs)
	for i := range runs {
		if runs[i].Failed() && (all || slices.Contains(first, i)) {
			result.Cases[i].Evidence = s.evidenceOf(&runs[i])
		}
	}
}
