package explain

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// A pass is one program on its way through the analyses: the input, and the findings so far.
type pass struct {
	Input
	Diagnosis

	runs            []trial.Run             // Input.Runs, without debug prints once those are known
	probeRuns       []trial.Run             // the usable ones of these, and then the runs on the probes
	onlyDebugPrints bool                    // they are the program's only fault
	onlySize        bool                    // it fails only beyond some size
	isTooLarge      func(*cases.Trace) bool // reports whether a trace is beyond a size at which it fails
	hasIOError      bool                    // the result will have one

	// The state of the search for mistakes.
	session   *diagnosis.Session
	verdict   diagnosis.Verdict
	explained bool // a hypothesis reproduces every run, though it may need a decoy

	named     diagnosis.Hypothesis // the mutations that the search has found
	edits     diagnosis.Hypothesis // the edit behind each Behavior
	certain   bool                 // mistakes of the catalogue reproduce every run
	exact     bool                 // named does, perhaps with edits
	wrongRuns []trial.Run          // the wrong answers that the search has seen, and a student may see
}

func newPass(in Input) *pass {
	p := &pass{Input: in, runs: in.Runs, probeRuns: in.UsableRuns(in.Runs), hasIOError: in.Scored.IOError != nil}
	p.isTooLarge = func(*cases.Trace) bool { return false }
	if !p.passed() {
		p.Tell("looking for the mistake")
		p.Limits = experimentLimits(in.Runs, p.Limits)
	}
	return p
}

// report adds a finding, which every format prints. The run, which may be nil, becomes its trace
// unless it is hidden or has no wrong line.
func (p *pass) report(finding result.Finding, run *trial.Run) {
	if run != nil && !run.Hidden && isReducible(*run) {
		finding.Counterexample = newCounterexample(run, result.Reduced)
	}
	p.Findings = append(p.Findings, finding)
}

func (p *pass) passed() bool { return p.Scored.Verdict == result.Accepted }

// isWrong reports whether the program fails a case, for a reason that is still worth looking for.
func (p *pass) isWrong() bool {
	return !p.passed() && !p.onlyDebugPrints && !p.onlySize && p.Flaky == nil
}

// hasUsableFailures reports whether the failures are evidence of wrong rules. With --fail-fast they are too few, and a
// timeout or an absent header line must be fixed first.
func (p *pass) hasUsableFailures() bool {
	return p.isWrong() && !p.FailFast && !slices.ContainsFunc(p.probeRuns, trial.TimedOut) && p.absentHeader == nil
}

func (p *pass) canName() bool { return p.hasUsableFailures() && hasWrongReply(p.probeRuns) }

func (p *pass) breaksRules() bool { return len(result.Result{Rules: p.Rules}.BrokenRules()) > 0 }

// withinSize returns the runs that are not too large for the program. In the others, the size would mask its other faults.
func (p *pass) withinSize(runs []trial.Run) []trial.Run {
	return trial.Filter(runs, func(r trial.Run) bool { return !p.isTooLarge(r.Trace) })
}

// shownFaults returns the named mutations without the mistakes that have no trace. The report omits those, so they
// explain nothing.
func (p *pass) shownFaults() diagnosis.Hypothesis {
	named := p.named
	for _, claim := range p.Mistakes {
		if !claim.IsShown() {
			named = named.Except(diagnosis.Hypothesis{p.mutationOf(claim)})
		}
	}
	return named
}

// examples returns the traces of the faults, apart from those of broken rules and of [pass.report].
func (p *pass) examples() []result.Example {
	r := p.AddTo(result.Result{})
	r.Rules, r.Findings = nil, nil
	return r.Examples()
}

// diagnosis completes the findings.
func (p *pass) diagnosis() Diagnosis {
	// The result's own counterexample repeats that of the first fault, unless it is the only trace of a crash.
	if examples := p.examples(); len(examples) > 0 && examples[len(examples)-1].Fault != result.FaultCrash {
		p.Counterexample = examples[0].Counterexample
	}
	if p.Remaining != nil {
		p.Remaining.Field = p.exercise.Word(p.Remaining.Field) // as the dialect names it
	}
	p.EndedByClock = p.expired && !p.passed()
	return p.Diagnosis
}
