package grader

import (
	"fmt"
	"slices"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// score returns the result of the runs, without a diagnosis. If some cases were not run, the argument
// stopped gives the reason.
func (s *Suite) score(program Program, runs []trial.Run, stopped string, options Options) result.Result {
	r := s.newResult(program, runs)
	r.NotRun = len(s.cases) - len(runs)
	if r.NotRun > 0 {
		r.NotRunBecause = stopped
	}
	r.NextStage = trial.FirstFailedStage(runs)
	r.Fingerprint = fingerprint(runs)
	r.Starter = s.isStarter(runs)
	diagnosed := runs
	if options.DiagnoseVisibleOnly {
		diagnosed = lists.Filter(runs, trial.IsVisible)
		r.DiagnosedVisibleOnly = true
	}
	r.Hints = hints.For(diagnosed, program.Folder)
	r.Leniencies = leniencies(diagnosed)
	r.RunRisks = s.RunRisks(diagnosed) // what the online course's own tests may reject
	if options.DiffOnly {
		keepDiffs(&r, runs)
	} else {
		s.keepEvidence(&r, runs, options.EvidenceForAll)
	}
	if s.isSubset && s.Len() == 1 && len(runs) == 1 && !runs[0].Hidden && !runs[0].Long {
		r.OnlyCase = diagnosis.InputAndStderr(&runs[0])
	}
	if options.ForInstructor || s.outputPenalty != nil {
		r = s.withScoreIfFixed(r, runs).WithOutputPenalty(s.outputPenalty)
	}
	for i, c := range r.Cases {
		r.Cases[i].Field = s.exercise.Word(c.Field) // translate the field's name into the dialect
	}
	return r
}

// stopReason explains why some cases were not run. Reports print the text after the word "because".
func (o Options) stopReason(runs []trial.Run, err error) string {
	limit := "the time limit"
	if slices.ContainsFunc(runs, printedTooMuch) {
		limit = "the limit on output or time"
	}
	switch {
	case err != nil:
		return "it was interrupted"
	case o.FailFast:
		return "of the first failure (--fail-fast)"
	case o.MaxTimeouts > 0:
		return fmt.Sprintf("%d cases ran into %s; --all runs everything", o.MaxTimeouts, limit)
	default:
		return fmt.Sprintf("each of the first %d cases ran into %s", o.HopelessAfter, limit)
	}
}

// CompileErrorResult returns the result of a program that does not compile: every case gets compile_error.
func (s *Suite) CompileErrorResult(program Program, build result.Build) result.Result {
	result := s.newResult(program, s.runsWithVerdict(result.CompileFailed, nil))
	result.Build = &build
	return result
}

// JudgeErrorResult returns the result of a submission that could not be graded because of a judge error.
func (s *Suite) JudgeErrorResult(program Program, fault error) result.Result {
	result := s.newResult(program, s.runsWithVerdict(result.JudgeError, fault))
	result.Error = fault.Error()
	return result
}

func (s *Suite) runsWithVerdict(verdict result.Verdict, fault error) []trial.Run {
	runs := make([]trial.Run, len(s.cases))
	for i, c := range s.cases {
		runs[i] = trial.Run{Case: c, Verdict: verdict, JudgeErr: fault}
	}
	return runs
}

func (s *Suite) newResult(program Program, runs []trial.Run) result.Result {
	r := result.Result{
		Schema: result.Schema, Track: s.exercise.ID, Program: program.Name, SHA256: program.SHA256,
		Language: program.Language, Dialect: s.exercise.DialectName(),
		Verdict: result.Accepted, OutputPenalty: s.outputPenalty,
		Mistakes: []result.Claim{},
		Cases:    []result.CaseResult{},
	}
	if s.exercise.Dialect != nil {
		r.DialectFile = s.exercise.Dialect.File()
	}
	s.initStages(&r)
	for i := range s.cases { // count hidden cases even if they were not run
		if s.cases[i].Hidden {
			r.HiddenCases++
		}
	}
	for i := range runs {
		c := newCaseResult(&runs[i])
		addCase(&r, c)
		if r.Verdict == result.Accepted {
			r.Verdict = c.Verdict
		}
		if c.Verdict == result.JudgeError {
			r.Verdict, r.Error = result.JudgeError, c.Reason
		}
	}
	return r
}

// initStages adds the suite's stages to a result, with every case counted as not run.
func (s *Suite) initStages(r *result.Result) {
	for _, stage := range s.stages {
		n := len(s.casesOf(stage.id))
		r.Stages = append(r.Stages, result.StageResult{ID: stage.id, Title: stage.title, MaxScore: stage.maxScore, Cases: n, NotRun: n, Hidden: stage.hidden})
		r.MaxScore += stage.maxScore
	}
}

// addCase adds a case that was run to the result and to its stage.
func addCase(r *result.Result, c result.CaseResult) {
	r.Cases, r.Score = append(r.Cases, c), r.Score+c.Score
	for i := range r.Stages {
		if stage := &r.Stages[i]; stage.ID == c.Stage {
			stage.NotRun--
			stage.Score += c.Score
			if c.Verdict == result.Accepted {
				stage.Passed++
			}
		}
	}
}

// leniencies describes the deviations from the exact output format that were accepted, such as trailing
// blanks. It describes each deviation once, using a visible case as the example where possible.
func leniencies(runs []trial.Run) []string {
	var texts []string
	seen := map[trial.Leniency]bool{}
	for _, hidden := range []bool{false, true} { // visible cases first
		for i := range runs {
			for _, leniency := range runs[i].Leniencies {
				if runs[i].Hidden == hidden && !runs[i].EndedBadly() && !seen[leniency] {
					texts, seen[leniency] = append(texts, runs[i].DescribeLeniency(leniency)), true
				}
			}
		}
	}
	return texts
}

// keepEvidence attaches [result.Evidence], the input and output that a report shows, to some of the failed cases in r: the
// first case of each kind of failure, each case that a hint names, and one hidden case. If all is true, it attaches evidence
// to every failed case.
func (s *Suite) keepEvidence(r *result.Result, runs []trial.Run, all bool) {
	first := append(trial.FirstOfEachKind(runs), hiddenFailure(runs))
	for i := range runs {
		hasHint := slices.ContainsFunc(r.Hints, func(hint result.Hint) bool { return hint.IsAbout(r.Cases[i]) })
		if runs[i].Failed() && (all || hasHint || slices.Contains(first, i)) {
			r.Cases[i].Evidence = s.EvidenceOf(&runs[i])
		}
	}
}

// keepDiffs attaches to each wrong answer an evidence that has only the diff, and to each crash one that has its error.
func keepDiffs(r *result.Result, runs []trial.Run) {
	const maxLines = 20_000
	for i := range runs {
		switch runs[i].Verdict {
		case result.WrongAnswer:
			r.Cases[i].Evidence = &result.Evidence{Diff: runs[i].Diff(maxLines)}
		case result.RunTimeError:
			r.Cases[i].Evidence = diagnosis.InputAndStderr(&runs[i])
		}
	}
}

// hiddenFailure returns the index of a failed hidden case, or -1. Its evidence is kept so that it can be shown to a student
// who disputes the grade. It prefers a case that tells the student something new, that is, one that is not just a variation of
// a visible case that failed in the same way.
func hiddenFailure(runs []trial.Run) int {
	repeats := trial.RepeatsOriginal(runs)
	if at := slices.IndexFunc(runs, func(r trial.Run) bool { return r.Hidden && r.Failed() && !repeats(r) }); at >= 0 {
		return at
	}
	return slices.IndexFunc(runs, func(r trial.Run) bool { return r.Hidden && r.Failed() })
}

func newCaseResult(r *trial.Run) result.CaseResult {
	c := result.CaseResult{
		Name: r.Name, Stage: r.Stage, Hidden: r.Hidden, VariationOf: r.VariationOf, Verdict: r.Verdict, MaxScore: result.Points(r.Max),
		WallMS: r.Outcome.Wall.Milliseconds(), CPUMS: r.Outcome.CPU.Milliseconds(), PeakRSSKB: r.Outcome.PeakRSS >> 10,
		Reason: r.Reason(),
	}
	if r.Verdict == result.Accepted {
		c.Score = result.Points(r.Max)
		return c
	}
	if r.FirstDiff != nil {
		c.Line = r.FirstDiff.Line + 1
		c.Expected, c.Actual, c.Field = r.FirstDiff.Expected, trial.Shortened(r.FirstDiff.Actual), r.FirstDiff.Field
		c.Command = diagnosis.CommandText(r, r.FirstDiff.Line)
		c.Difference = r.Difference()
	}
	return c
}
