package locate

import (
	"slices"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// Goal describes what a small edit of a program must achieve for its line to be reported.
type Goal struct {
	Suite  *grader.Suite // it judges the rules
	Limits runner.Limits
	Strict bool          // require the exact output format
	CPU    time.Duration // for trying edits, on each processor that the search uses; 0 means no limit
	// AllowEdits is the user's consent to edits of a program that a guard refuses. Any other program stays guarded.
	AllowEdits bool
	// Cases lists the traces on which edits are tried. The program can read them, so none may be hidden. Each of the
	// first shows the fault with the key Faults[i]; see [result.Example].
	Cases  []trial.Case
	Faults []string
	// Targets are the findings that the search aims at, the most important first. Without any, it aims at a failing case.
	Targets []Target
	// Passed holds the indices of the cases that the program passes. An edit must break none of them.
	Passed []int
	// Failed holds those of the scored cases that it fails.
	Failed []int
	// An edit counts if it makes every case pass. If it breaks no rule that held, it also counts if the cases of
	// these stages pass, or as a target says.
	Stages []string
}

// A Target is a finding whose trace an edit must fix. With Rule or Unaffected, the edit counts although other faults remain.
type Target struct {
	Case       int // the index of its trace
	FaultIDs   FaultIDs
	Rule       string // the id of the broken rule that must hold
	Unaffected []int  // the cases that must pass: those that the program's other faults do not affect
}

// Findings is what a search observed by running a program and edited copies of it. The zero value means that nothing
// was found. Files are relative to the program's folder.
type Findings struct {
	Locations  []result.Location
	Divergence *result.Divergence // a wrong variable, or nil
	Note       string             // why edits were not tried, for the report
	// The search was ended by the deadline, or by its CPU time.
	OutOfTime, OutOfCPU bool
}

// traces returns the cases and then the traces on which the rules are judged. The search refers to them by index.
func (g Goal) traces() []trial.Case {
	if g.Suite == nil {
		return g.Cases
	}
	return slices.Concat(g.Cases, g.Suite.RuleCases())
}

// casesOf returns the indices of the cases of some stages, or of all cases if stages is nil.
func (g Goal) casesOf(stages []string) []int {
	var indices []int
	for i, c := range g.Cases {
		if stages == nil || slices.Contains(stages, c.Stage) {
			indices = append(indices, i)
		}
	}
	return indices
}

// A run is what a program printed for the trace with an index.
type run struct {
	trace     int
	output    []byte
	endedWell bool
}

// passes reports whether a run on one of the cases is right.
func (g Goal) passes(r run) bool {
	c := g.Cases[r.trace]
	output, _ := c.SplitDebugPrints(r.output) // debug prints have their own hint, and would hide every fix
	return r.endedWell && trial.Compare(c.Trace, c.Expected, output, g.Strict || c.Public).FirstDiff == nil
}

// removesFinding reports whether a run no longer shows the finding of its trace. On a rule's trace, other faults may still
// spoil the output.
func (g Goal) removesFinding(r run) bool {
	at := slices.IndexFunc(g.Targets, func(t Target) bool { return t.Case == r.trace })
	if at < 0 || g.Targets[at].Rule == "" {
		return g.passes(r)
	}
	judged := trial.Run{Case: g.Cases[r.trace]}
	judged.Judge(r.output, false /* strict */)
	return len(judged.Lines) >= len(judged.Expected) && !g.Suite.BreaksRule(judged, g.Targets[at].Rule)
}

// targetCases returns the indices of the traces of the targets.
func (g Goal) targetCases() []int {
	var indices []int
	for _, t := range g.Targets {
		indices = append(indices, t.Case)
	}
	return indices
}

// faultOf returns the key of the fault that a trace shows, or "".
func (g Goal) faultOf(trace int) string {
	if trace < 0 || trace >= len(g.Faults) {
		return ""
	}
	return g.Faults[trace]
}
