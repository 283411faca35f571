package result

import (
	"fmt"
	"slices"
	"strings"
)

// Show is how much a report reveals about hidden cases. They are always scored, and their number is
// always reported.
type Show string

// The levels of Show, from most to least revealing.
const (
	ShowFull Show = "full" // everything, as for visible cases
	// ShowActual reveals the program's own output but not the input or expected output. A program can
	// echo its input, so use it only where that is harmless.
	ShowActual Show = "actual"
	ShowHint   Show = "hint" // the named mistakes and the hints
	ShowNone   Show = "none" // verdicts and points alone
)

// Shows returns the levels of Show, most revealing first.
func Shows() []Show { return []Show{ShowFull, ShowActual, ShowHint, ShowNone} }

// RevealsInput reports whether a student can learn the input of a hidden case from a report at this level.
func (s Show) RevealsInput() bool {
	parsed, _ := ParseShow(string(s))
	return parsed == ShowFull || parsed == ShowActual
}

// ParseShow parses the name of a level, ignoring case.
func ParseShow(name string) (Show, error) {
	if show := Show(strings.ToLower(name)); slices.Contains(Shows(), show) {
		return show, nil
	}
	var names []string
	for _, show := range Shows() {
		names = append(names, string(show))
	}
	return "", fmt.Errorf("%q is not a level of detail; use one of %s", name, strings.Join(names, ", "))
}

// hiddenCaseError is shown in place of CaseResult.Reason for a hidden case whose verdict is judge_error. The real cause is
// still in Result.Error.
const hiddenCaseError = "the grader failed in a hidden case"

// Conceal returns a copy of the result without the details of hidden cases that the level show withholds.
// Points, verdicts, counts and visible cases are unchanged. ShowHint and ShowNone also remove the
// fingerprint, a hash of all output.
//
// The named mistakes and the hints are derived from all cases, but never name a hidden case. ShowNone removes
// them if any hidden case failed, since they might be based on that case, unless result.DiagnosedVisibleOnly is set.
// The traces in result.Step, result.Mistakes, result.Findings and result.Behavior never derive from a hidden case.
func Conceal(r Result, show Show) Result {
	if show == ShowFull || r.HiddenCases == 0 {
		return r
	}
	// Only what is copied here is shown, so a new field outside the groups is hidden until it gets a rule.
	shown := Result{Identity: r.Identity, Grade: r.Grade, VisibleFindings: r.VisibleFindings}
	shown.Cases = concealCases(r.Cases, show)
	shown.Flaky = concealFlaky(r, show)
	shown.Error = r.errorWithoutHiddenNames()
	if show == ShowActual {
		shown.Fingerprint = r.Fingerprint // the hash includes the output of hidden cases
	}

	mayUseHiddenCase := r.FailedHiddenCase() && !r.DiagnosedVisibleOnly
	switch {
	case !mayUseHiddenCase:
		shown.Diagnosis = r.Diagnosis
	case show != ShowNone:
		shown.Diagnosis = r.Diagnosis.withoutHiddenExample()
	default:
		shown.Mistakes = []Claim{}
		concealFaultKeys(&shown)
		if r.Chosen != "" {
			shown.Hints = HintList{{Kind: HintChosen, Problem: r.Chosen}}
		}
	}
	return shown
}

// withoutHiddenExample removes a counterexample that may derive from a hidden case. The example of a named mistake does
// not.
func (d Diagnosis) withoutHiddenExample() Diagnosis {
	c := d.Counterexample
	if c == nil || c.Minimal == Shortest || c.Mistake != "" {
		return d
	}
	d.Counterexample = nil
	return d
}

// errorWithoutHiddenNames returns r.Error without the name of a hidden case, which a stored result may have in it.
func (r Result) errorWithoutHiddenNames() string {
	text := r.Error
	for _, c := range r.Cases {
		if c.Hidden {
			text = strings.ReplaceAll(text, "run case "+c.Name+": ", "run "+HiddenCaseLabel+": ")
		}
	}
	return text
}

func concealCases(all []CaseResult, show Show) []CaseResult {
	all = slices.Clone(all)
	for i, c := range all {
		if c.Hidden {
			all[i] = concealCase(c, show)
		}
	}
	return all
}

// WithoutHiddenCases returns a copy of the result whose cases, stages, points, counts and verdict are those of the
// visible cases. HiddenCases keeps its value. The hints and the diagnosis are unchanged, so they still depend on the
// hidden cases unless r.DiagnosedVisibleOnly is set.
func WithoutHiddenCases(r Result) Result {
	if r.HiddenCases == 0 {
		return r
	}
	all := r
	r.Cases = slices.DeleteFunc(slices.Clone(all.Cases), func(c CaseResult) bool { return c.Hidden })
	r.Stages, r.MaxScore, r.NotRun, r.Fingerprint = nil, 0, 0, ""
	for _, stage := range all.Stages {
		if stage.Hidden {
			continue
		}
		stage = withoutHiddenCasesOf(stage, all.Cases)
		r.Stages = append(r.Stages, stage)
		r.MaxScore, r.NotRun = r.MaxScore+stage.MaxScore, r.NotRun+stage.NotRun
	}
	r.ScoreIfFixed, r.NoGainIfFixed = r.VisibleScoreIfFixed, false
	r.ConvertedStagesIfFixed = nil
	r = r.WithOutputPenalty(r.OutputPenalty)
	failed := slices.IndexFunc(r.Cases, func(c CaseResult) bool { return c.Verdict != Accepted })
	switch {
	case r.Verdict == JudgeError || r.Verdict == CompileFailed: // these verdicts are about the whole submission, so keep them
	case failed >= 0:
		r.Verdict, r.NextStage = r.Cases[failed].Verdict, r.Cases[failed].Stage
	case r.NotRun > 0: // grading ran out of time
		r.Verdict, r.NextStage = TimeLimitExceeded, ""
	default:
		r.Verdict, r.NextStage = Accepted, ""
	}
	return r
}

// withoutHiddenCasesOf returns the stage with the points and counts of its hidden cases subtracted. The argument cases may
// include those of other stages.
func withoutHiddenCasesOf(stage StageResult, cases []CaseResult) StageResult {
	for _, c := range cases {
		if !c.Hidden || c.Stage != stage.ID {
			continue
		}
		stage.Score, stage.MaxScore, stage.Cases = stage.Score-c.Score, stage.MaxScore-c.MaxScore, stage.Cases-1
		if c.Verdict == Accepted {
			stage.Passed--
		}
	}
	return stage
}

// concealFaultKeys clears the field Fault in the locations. That field can hold the id of a mistake, which would
// reveal the diagnosis.
func concealFaultKeys(result *Result) {
	result.Locations = slices.Clone(result.Locations)
	for i := range result.Locations {
		result.Locations[i].Fault = ""
	}
}

// concealCase returns the verdict and points of a hidden case, plus the details that the level show allows.
// A program could leak its input through its time, memory or exit code, so these are concealed whenever its
// output is.
func concealCase(c CaseResult, show Show) CaseResult {
	kept := CaseResult{Stage: c.Stage, Hidden: true, VariationOf: c.VariationOf, Verdict: c.Verdict, Score: c.Score, MaxScore: c.MaxScore}
	kept.Percent = c.Percent
	switch {
	case c.Verdict == JudgeError:
		kept.Reason = hiddenCaseError
	case show == ShowActual:
		kept.Reason = c.Reason
	case show == ShowHint && c.Reason != "":
		kept.Reason = strings.ReplaceAll(string(c.Verdict), "_", " ")
	}
	if show == ShowActual {
		kept.WallMS, kept.CPUMS, kept.PeakRSSKB = c.WallMS, c.CPUMS, c.PeakRSSKB
		kept.Line, kept.Actual = c.Line, c.Actual
		kept.Evidence = concealEvidence(c.Evidence)
	}
	return kept
}

// concealEvidence returns only the parts of e that the program itself printed.
func concealEvidence(e *Evidence) *Evidence {
	if e == nil {
		return nil
	}
	return &Evidence{Trace: []string{}, Expected: []string{}, Actual: e.Actual, Reasoning: []string{}, Stderr: e.Stderr}
}

// concealFlaky returns as much of result.Flaky as the level show allows. Like a hint, the fact that the
// program is flaky is revealed at every level but ShowNone. The flaky case is assumed to be hidden unless
// it has the name of a visible case.
func concealFlaky(result Result, show Show) *Flaky {
	flaky := result.Flaky
	visible := func(c CaseResult) bool { return !c.Hidden && c.Name == flaky.Case }
	if flaky == nil || flaky.Case == UnscoredTrace || slices.ContainsFunc(result.Cases, visible) {
		return flaky
	}
	switch show {
	case ShowActual:
		return &Flaky{Case: HiddenCaseLabel, First: flaky.First, Second: flaky.Second}
	case ShowHint:
		return &Flaky{Case: HiddenCaseLabel, First: []string{}, Second: []string{}}
	default:
		return nil
	}
}
