package result

import (
	"testing"

	"isrgrade/internal/tabletest"
)

func TestWhatAFailedHiddenCaseConceals(t *testing.T) {
	var r Result
	var show Show
	reset := func() {
		show = ShowHint
		r = Result{HiddenCases: 1, Fingerprint: "f", Counterexample: new(Counterexample), Remaining: &Residual{From: "x"}}
		r.Cases = []CaseResult{
			{Name: "open", Stage: "a", Verdict: Accepted},
			{Name: "secret", Stage: "a", Hidden: true, Verdict: WrongAnswer, Reason: "why"},
		}
	}
	shows := func(has func(Result) bool) func(string, bool, ...func()) {
		return tabletest.New(t, reset, func() bool { return has(Conceal(r, show)) })
	}
	nothing := func() { show = ShowNone }
	passed := func() { r.Cases[1] = CaseResult{Hidden: true, Verdict: Accepted} }
	example := shows(func(r Result) bool { return r.Counterexample != nil })
	example("it may be shrunk from that case", false)
	example("there is none", false, func() { r.Counterexample = nil })
	example("nothing else remains", false, func() { r.Remaining = nil })
	example("all is shown", true, func() { show = ShowFull })
	example("the case passed", true, passed)
	example("the diagnosis did not see it", true, func() { r.DiagnosedVisibleOnly = true })
	example("it is a stored trace", true, func() { r.Counterexample.Minimal = Shortest })
	example("it is of a mistake", true, func() { r.Counterexample.Mistake = "early-rejoin" })
	example("or of a step", true, func() { r.Counterexample.Suspect = new(SuspectStep) })
	origin := shows(func(r Result) bool { return r.Remaining.From != "" })
	origin("of the removed example", false)
	origin("of another one", true, func() { r.Remaining.Counterexample = new(Counterexample) })
	fingerprint := shows(func(r Result) bool { return r.Fingerprint != "" })
	fingerprint("with hidden cases", false)
	fingerprint("without", true, func() { r.HiddenCases = 0 })
	reason := shows(func(r Result) bool { return r.Cases[1].Reason != "" })
	reason("as a hint", true)
	reason("nothing is shown", false, nothing)
	reason("the case passed", false, passed)
	flaky := shows(func(r Result) bool { return r.Flaky != nil })
	for name, want := range map[string]bool{"open": true, UnscoredTrace: true, "secret": false} {
		flaky(name, want, nothing, func() { r.Flaky = &Flaky{Case: name} })
	}

	verdict := tabletest.New(t, reset, func() Verdict { return WithoutHiddenCases(r).Verdict })
	verdict("only a hidden case fails", Accepted)
	verdict("the grader fails", JudgeError, func() { r.Verdict = JudgeError })
	verdict("the compiler does", CompileFailed, func() { r.Verdict = CompileFailed })
	cases := tabletest.New(t, reset, func() int { return WithoutHiddenCases(r).Stages[0].Cases })
	cases("its stage", 1, func() { r.Stages = []StageResult{{ID: "a", Cases: 2}} })
	cases("another stage", 2, func() { r.Stages = []StageResult{{ID: "b", Cases: 2}} })
}
