package explain

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// A pass holds the state that the analyses of one program share: their input, and their findings so far.
type pass struct {
	Input
	Diagnosis

	runs            []trial.Run             // Input.Runs, from which the analysis debugPrints removes any debug prints
	probeRuns       []trial.Run             // the runs that UsableRuns keeps, followed by the runs on the probes
	onlyDebugPrints bool                    // set if debug prints are the program's only fault
	onlySize        bool                    // set if the program fails only on inputs beyond some size
	isTooLarge      func(*cases.Trace) bool // reports whether a trace exceeds a size at which the program fails
	hasIOError      bool                    // set if the result will report an I/O or format error (Result.IOError)

	// The state of the search for mistakes.
	session   *diagnosis.Session
	verdict   diagnosis.Verdict
	explained bool // a hypothesis reproduces every run, though it may need a decoy

	named     diagnosis.Hypothesis // the mutations that the search has found
	edits     diagnosis.Hypothesis // for each element of Behavior, the edit of a rule that it describes
	certain   bool                 // set if mistakes of the catalogue alone reproduce every run
	exact     bool                 // set if the mutations in named, which may include edits, reproduce every run
	wrongRuns []trial.Run          // the runs with a wrong answer so far that may be shown to a student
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

// report adds a finding, which every report format prints. The argument run, which may be nil, is a failed run that shows the
// finding. It becomes the finding's example trace, unless it is hidden, has no wrong line or reached a limit.
func (p *pass) report(finding result.Finding, run *trial.Run) {
	if run != nil && !run.Hidden && isReducible(*run) {
		finding.Counterexample = newCounterexample(run, result.Reduced)
	}
	p.Findings = append(p.Findings, finding)
}

func (p *pass) passed() bool { return p.Scored.Verdict == result.Accepted }

// isWrong reports whether the program fails a case and the cause is still to be found. It is false once the failures are put
// down to debug prints, to the size of the input, or to output that varies between runs.
func (p *pass) isWrong() bool {
	return !p.passed() && !p.onlyDebugPrints && !p.onlySize && p.Flaky == nil
}

// hasUsableFailures reports whether the program's failures can serve as evidence of which rules it gets wrong. They cannot with
// --fail-fast, which leaves too few of them. Nor can they if the program times out, mishandles an absent header line or
// prints all replies on one line, which the student must fix first.
func (p *pass) hasUsableFailures() bool {
	if fault := p.Scored.IOError; fault != nil && fault.ID == hints.NoLineEnds {
		return false
	}
	return p.isWrong() && !p.FailFast && !slices.ContainsFunc(p.probeRuns, trial.TimedOut) && p.absentHeader == nil
}

func (p *pass) canName() bool { return p.hasUsableFailures() && hasWrongReply(p.probeRuns) }

func (p *pass) breaksRules() bool { return len(result.Result{Rules: p.Rules}.BrokenRules()) > 0 }

// withinSize drops the runs whose trace exceeds a size at which the program is known to fail (see sizeLimits). In those runs,
// the failure due to size would mask the program's other faults.
func (p *pass) withinSize(runs []trial.Run) []trial.Run {
	return trial.Filter(runs, func(r trial.Run) bool { return !p.isTooLarge(r.Trace) })
}

// shownFaults returns p.named without the mistakes for which no example trace was found. The report omits those mistakes, so
// later analyses must not treat a failure as explained by them.
func (p *pass) shownFaults() diagnosis.Hypothesis {
	named := p.named
	for _, claim := range p.Mistakes {
		if !claim.IsShown() {
			named = named.Except(diagnosis.Hypothesis{p.mutationOf(claim)})
		}
	}
	return named
}

// examples returns the example traces of the faults found so far. It leaves out the traces of broken rules, and those of the
// findings that [pass.report] added.
func (p *pass) examples() []result.Example {
	r := p.AddTo(result.Result{})
	r.Rules, r.Findings = nil, nil
	return r.Examples()
}

// diagnosis fills in the fields of p.Diagnosis that depend on several analyses, and returns it.
func (p *pass) diagnosis() Diagnosis {
	// Set the result's top-level counterexample to the trace of the first fault. If it shows a crash that no other trace shows,
	// keep it instead.
	if examples := p.examples(); len(examples) > 0 && examples[len(examples)-1].Fault != result.FaultCrash {
		p.Counterexample = examples[0].Counterexample
	}
	if p.Remaining != nil {
		p.Remaining.Field = p.exercise.Word(p.Remaining.Field) // as the dialect names it
	}
	p.EndedByClock = p.expired && !p.passed()
	return p.Diagnosis
}
