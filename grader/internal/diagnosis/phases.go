package diagnosis

import (
	"context"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// diagnose takes the phases of the diagnosis in order, and records their results in f.
func (s *subject) diagnose(ctx context.Context, f *progress) error {
	// A program that passes every case may still fail a longer trace.
	if s.passed() {
		if err := s.tryFurtherTraces(ctx, f); err != nil {
			return err
		}
		return s.finishExamples(ctx, f)
	}
	// 1. Look for one cause of all failures: faults of output, an absent header line, known mistakes that reproduce
	// every run, output that varies, or the size of the input. An absent header line does not end the search.
	search, err := s.findSoleCause(ctx, f)
	if err != nil {
		return err
	}
	if f.coverage.endsSearch() {
		return s.finishExamples(ctx, f)
	}
	// 2. Name the mistakes and the broken rules, and find a trace for each.
	if err := s.nameFaults(ctx, search, f); err != nil {
		return err
	}
	// 3. Describe what is left: a hang, the stage to write next, the unexplained failures, and a crash.
	if err := s.describeUnexplained(ctx, f); err != nil {
		return err
	}
	// 4. Make the traces easy to read, name the mistakes that their effect defines, and rerun the trace of the
	// previous check. Coming last, these runs affect no search.
	return s.finishExamples(ctx, f)
}

func (s *subject) tryFurtherTraces(ctx context.Context, f *progress) (err error) {
	if f.Counterexample, f.risks, err = s.tryUnscored(ctx); err != nil || f.Counterexample == nil {
		return err
	}
	f.size, f.coverage, err = s.findSizeFault(ctx)
	return err
}

// findSoleCause returns the state of the search for mistakes, which nameFaults continues.
func (s *subject) findSoleCause(ctx context.Context, f *progress) (search mistakeSearch, err error) {
	if s.runs, s.Tolerance, f.coverage = s.overlookOutputFaults(ctx); f.coverage == byOutputFaults {
		f.Counterexample, err = s.reduceSmallest(ctx, s.runs)
		return search, err
	}
	s.usableRuns = s.UsableRuns(s.runs)
	s.reserve(s.runsForRules()) // so that the search leaves runs for judgeProgram
	if f.absentHeader, err = s.findAbsentHeader(ctx, s.runs); err != nil {
		return search, err
	}
	if f.absentHeader != nil {
		s.releaseReserved() // no rule will be judged
	} else if search, err = s.searchCatalogue(ctx); err != nil || search.verdict.Certain {
		return search, err
	}
	if f.flaky, err = s.findFlaky(ctx, s.runs); err != nil {
		return search, err
	}
	if f.flaky != nil {
		f.coverage = byVaryingOutput
		return search, nil
	}
	f.size, f.coverage, err = s.findSizeFault(ctx)
	return search, err
}

func (s *subject) nameFaults(ctx context.Context, search mistakeSearch, f *progress) (err error) {
	if f.absentHeader != nil { // most runs then say nothing about the rules
		f.explanation, err = s.withTestedMistakes(ctx, f.explanation)
		return err
	}
	if f.explanation, err = s.nameMistakes(ctx, search); err != nil {
		return err
	}
	f.hints = s.exactHints(ctx, f.coverage)
	f.Findings = append(f.Findings, s.absentHeaderBeside(f.explanation)...)
	s.releaseReserved()
	if f.Rules, err = s.judgeProgram(ctx, f.coverage, f.size); err != nil {
		return err
	}
	if f.explanation, err = s.withFaultTraces(ctx, f.explanation); err != nil {
		return err
	}
	if f.explanation, err = s.withTestedMistakes(ctx, f.explanation); err != nil {
		return err
	}
	f.Rules, err = s.withCauses(ctx, f.Rules, f.explanation)
	return err
}

func (s *subject) describeUnexplained(ctx context.Context, f *progress) (err error) {
	runs := f.size.within(s.runs)
	if f.hung, err = s.findHang(ctx, runs); err != nil {
		return err
	}
	if f.hung != nil {
		f.hints = new(hints.For(withRun(s.Runs, *f.hung), s.Folder))
	}
	if !anyBroken(f.Rules) {
		_, hasCause := s.Scored.Hints.ToFixFirst()
		hasIOError := f.absentHeader != nil || hasCause
		if f.explanation, err = s.withNextStep(ctx, f.explanation, hasIOError, runs); err != nil {
			return err
		}
	}
	if f.absentHeader == nil {
		f.Remaining = s.findResidual(ctx, f.explanation, runs)
	}
	if f.firstExample() == nil && f.Counterexample == nil {
		if f.Counterexample, err = s.reduceSmallest(ctx, runs); err != nil {
			return err
		}
	}
	if f.Step != nil { // the other failures are due to the stages that are not written yet
		return nil
	}
	if f.Remaining, err = s.withResidualTrace(ctx, f.Remaining, s.shownFaults(f.explanation), f.size, f.Counterexample); err != nil {
		return err
	}
	var wrongReply *trial.Run
	f.Crash, wrongReply, err = s.describeCrash(ctx, runs, s.shownFaults(f.explanation), f.Counterexample)
	if wrongReply != nil && f.Counterexample != nil && f.Counterexample.Verdict == result.RunTimeError {
		f.Counterexample, err = s.reduce(ctx, wrongReply, s.exercise.Open.Fair, nil)
	}
	return err
}

func (s *subject) finishExamples(ctx context.Context, f *progress) (err error) {
	if f.coverage == byVaryingOutput { // another run would prove nothing
		return nil
	}
	if f.coverage != bySize {
		if err := s.renumberExamples(ctx, f.diagnosis(), f.named); err != nil {
			return err
		}
	}
	if f.Rules, err = s.withRuleExamples(ctx, f.Rules); err != nil {
		return err
	}
	if err := s.nameEffects(ctx, f); err != nil {
		return err
	}
	if err := s.markDecidingNotes(f); err != nil {
		return err
	}
	s.markUnprinted(f)
	f.lastFindingIsGone, err = s.recheckLastFinding(ctx)
	return err
}
