package locate

import (
	"slices"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
)

// Goal describes what a small edit of a program must achieve for its line to be reported.
type Goal struct {
	Suite  *grader.Suite // it judges the rules
	Limits runner.Limits
	Strict bool          // require the exact output format
	CPU    time.Duration // for trying edits, on each processor that the search uses; 0 means no limit
	// Cases lists the traces on which edits are tried. The program can read them, so none may be hidden. Each of the
	// first shows the fault with the key Faults[i]; see [grader.Example]. The search aims at the very first.
	Cases  []trial.Case
	Faults []string
	// Passed holds the indices of the cases that the program passes. An edit must break none of them.
	Passed []int

	// An edit counts if it makes every case pass. Each of the other fields, if set, gives a further way to count for an
	// edit that breaks no rule that held.
	Stages     []string // the cases of these stages pass
	Rule       string   // the broken rule with this id holds
	Unaffected []int    // these cases pass: those that the program's other faults do not affect
}

// Findings is what a search observed by running a program and edited copies of it. The zero value means that nothing
// was found. Files are relative to the program's folder.
type Findings struct {
	Locations  []grader.Location
	Divergence *grader.Divergence // a wrong variable, or nil
	Note       string             // why edits were not tried, for the report
	OutOfTime  bool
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

// removesFinding reports whether a run no longer shows the finding. On a rule's trace, other faults may still spoil the output.
func (g Goal) removesFinding(r run) bool {
	if g.Rule == "" {
		return g.passes(r)
	}
	judged := trial.Run{Case: g.Cases[r.trace]}
	judged.Judge(r.output, false /* strict */)
	return len(judged.Lines) >= len(judged.Expected) && !g.Suite.BreaksRule(judged, g.Rule)
}
