package diagnosis

import (
	"context"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// diagnose takes the phases of the diagnosis in order, and records their results in d.
func (s *subject) diagnose(ctx context.Context, d *Diagnosis) error {
	// A program that passes every case may still fail a longer trace.
	if s.passed() {
		if err := s.tryFurtherTraces(ctx, d); err != nil {
			return err
		}
		return s.finishExamples(ctx, d)
	}
	if err := s.explainSilence(ctx, d); err != nil {
		return err
	}
	// 1. Look for one cause of all failures: faults of output, an absent header line, known mistakes that reproduce
	// every run, output that varies, or the size of the input. An absent header line does not end the search.
	search, err := s.findSoleCause(ctx, d)
	if err != nil {
		return err
	}
	if d.coverage.endsSearch() {
		return s.finishExamples(ctx, d)
	}
	// 2. Name the mistakes and the broken rules, and find a trace for each.
	if err := s.nameFaults(ctx, search, d); err != nil {
		return err
	}
	// 3. Describe what is left: a hang, the stage to write next, the unexplained failures, a crash, and a kind of line
	// that is never printed.
	if err := s.describeUnexplained(ctx, d); err != nil {
		return err
	}
	if err := s.addUnprinted(ctx, d); err != nil {
		return err
	}
	// 4. Make the traces easy to read, name the mistakes that their effect defines, check each mistake's example, and
	// rerun the trace of the previous check. Coming last, these runs affect no search.
	return s.finishExamples(ctx, d)
}

func (s *subject) tryFurtherTraces(ctx context.Context, d *Diagnosis) error {
	if err := s.tryUnscored(ctx, d); err != nil || d.Counterexample == nil {
		return err
	}
	return s.addSizeFault(ctx, d)
}

// findSoleCause returns the state of the search for mistakes, which nameFaults continues.
func (s *subject) findSoleCause(ctx context.Context, d *Diagnosis) (search mistakeSearch, err error) {
	if s.runs, s.Tolerance, d.coverage = s.overlookOutputFaults(ctx); d.coverage == byOutputFaults {
		d.Counterexample, err = s.reduceSmallest(ctx, s.runs)
		return search, err
	}
	s.usableRuns = s.UsableRuns(s.runs)
	s.reserve(s.runsForRules()) // so that the search leaves runs for judgeProgram
	if d.absentHeader, err = s.findAbsentHeader(ctx, s.runs); err != nil {
		return search, err
	}
	if d.absentHeader != nil {
		s.releaseReserved() // no rule will be judged
	} else if search, err = s.searchCatalogue(ctx); err != nil || search.verdict.Certain {
		return search, err
	}
	if d.Flaky, err = s.findFlaky(ctx, s.runs); err != nil {
		return search, err
	}
	if d.Flaky != nil {
		d.coverage = byVaryingOutput
		return search, nil
	}
	return search, s.addSizeFault(ctx, d)
}

func (s *subject) nameFaults(ctx context.Context, search mistakeSearch, d *Diagnosis) (err error) {
	if d.absentHeader != nil { // most runs then say nothing about the rules
		return s.testMistakes(ctx, d)
	}
	if err := s.nameMistakes(ctx, search, d); err != nil {
		return err
	}
	if d.coverage.isExact() && s.begin(ctx, "exact hints") { // the named faults make some hints needless
		d.Hints = hints.ForExplained(s.Runs, s.Folder)
	}
	d.Findings = append(d.Findings, s.absentHeaderBeside(d)...)
	s.releaseReserved()
	if d.Rules, err = s.judgeProgram(ctx, d.coverage, d.size); err != nil {
		return err
	}
	if err := s.addFaultTraces(ctx, d); err != nil {
		return err
	}
	if err := s.testMistakes(ctx, d); err != nil {
		return err
	}
	// Check the examples now, so that the next phase counts no failure as explained by a mistake that is left out.
	if err := s.checkExamples(ctx, d); err != nil {
		return err
	}
	return s.addCauses(ctx, d)
}

func (s *subject) describeUnexplained(ctx context.Context, d *Diagnosis) error {
	runs := d.size.within(s.runs)
	hung, err := s.findHang(ctx, runs)
	if err != nil {
		return err
	}
	if hung != nil {
		d.Hints = hints.For(withRun(s.Runs, *hung), s.Folder)
		d.caseNamed(hung.Name).Evidence = s.EvidenceOf(hung)
	}
	if !anyBroken(d.Rules) {
		if err := s.addNextStep(ctx, d, runs); err != nil {
			return err
		}
	}
	if d.absentHeader == nil {
		d.Remaining = s.findResidual(ctx, d, runs)
	}
	if d.FirstExample() == nil && d.Counterexample == nil {
		if d.Counterexample, err = s.reduceSmallest(ctx, runs); err != nil {
			return err
		}
	}
	if d.Step != nil { // the other failures are due to the stages that are not written yet
		return nil
	}
	shown := s.shownFaults(d)
	if d.Remaining, err = s.withResidualTrace(ctx, d.Remaining, shown, d.size, d.Counterexample); err != nil {
		return err
	}
	var wrongReply *trial.Run
	d.Crash, wrongReply, err = s.describeCrash(ctx, runs, shown, d.Counterexample)
	if wrongReply != nil && d.Counterexample != nil && d.Counterexample.Verdict == result.RunTimeError {
		d.Counterexample, err = s.reduce(ctx, wrongReply, s.exercise.Open.Fair, nil)
	}
	return err
}

func (s *subject) finishExamples(ctx context.Context, d *Diagnosis) (err error) {
	if d.coverage == byVaryingOutput { // another run would prove nothing
		return nil
	}
	if d.coverage != bySize {
		if err := s.renumberExamples(ctx, d); err != nil {
			return err
		}
	}
	if err := s.markCrashStep(ctx, d.Crash); err != nil {
		return err
	}
	if d.Rules, err = s.withRuleExamples(ctx, d.Rules); err != nil {
		return err
	}
	if err := s.nameEffects(ctx, d); err != nil {
		return err
	}
	if err := s.checkExamples(ctx, d); err != nil { // no later analysis may name a mistake or replace its example
		return err
	}
	if err := s.addFurtherFailures(ctx, d); err != nil {
		return err
	}
	if err := s.markDecidingNotes(d); err != nil {
		return err
	}
	s.markFollowsISR(d)
	s.markUnprinted(d)
	d.LastFindingIsGone, err = s.recheckLastFinding(ctx)
	return err
}
