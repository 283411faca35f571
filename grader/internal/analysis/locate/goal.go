package locate

import (
	"slices"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/runner"
)

// Goal describes what a small edit of a program must achieve for its line to be reported.
type Goal struct {
	Suite  *grader.Suite // checks which of the exercise's rules an edited program keeps
	Limits runner.Limits
	Strict bool          // require the exact output format
	CPU    time.Duration // the CPU time for trying edits, per processor; 0 means no limit
	// Brief is set if a user waits for the search, which then does its late work (see [isLate]) only while that is cheap.
	Brief bool
	// AllowEdits is set by check --allow-edits. Edits are normally not tried on a program that fails a safety check (the
	// guard), for example because it starts a process. With AllowEdits they are tried anyway. A program that passes the check
	// is still guarded.
	AllowEdits bool
	// Cases lists the traces on which edits are tried. The program can read them, so none may be hidden. The list begins with
	// the report's example traces: Cases[i] shows the fault whose key is Faults[i].
	Cases  []trial.Case
	Faults []string
	// Targets lists the findings that an edit should remove, the most important first. If it is empty, the search tries to fix
	// one case that the program fails.
	Targets []Target
	// Passed holds the indices of the cases that the program passes. An edit must break none of them.
	Passed []int
	// Failed holds the indices of the scored cases that the program fails.
	Failed []int
	// Stages lists the ids of the stages that the student has worked on; nil means all stages. An edit counts, which means that
	// its line is reported as a fix, if it makes every case pass. An edit that breaks no rule that held before also counts if
	// it makes the cases of these stages pass, or if it satisfies the Rule or Unaffected of a [Target].
	Stages []string
	// Starter, if not nil, returns the text of the starter in the language of a file. A line that the student has kept from it is
	// probably right, so it is reported only if its edit makes every case pass, and no edit of another line does.
	Starter func(file string) string
	// Tolerance has the program's faults of output, if it has other faults too. The search overlooks them, because no edit
	// of another fault could make a case pass.
	Tolerance trial.Tolerance
	// OtherMistakes has an example of each mistake that an edit must not bring in.
	OtherMistakes []diagnosis.MistakeExample
	// ExactFaults has the faults that reproduce all of the program's output, or is nil.
	ExactFaults mistakesearch.Hypothesis
	// Neighbor, if not nil, describes a finding that may be missing code.
	Neighbor *Neighbor
	// OutputFault is the kind of the program's first fault of output, if it has no other faults than such ones.
	OutputFault string
}

// A Target is a finding of the report whose example trace an edit must fix. If Rule or Unaffected is set, an edit that
// satisfies it is reported even though the program has other faults that the edit does not fix.
type Target struct {
	Case       int // the index of the finding's trace in Goal.Cases
	FaultIDs   FaultIDs
	Rule       string // the id of a rule that the program breaks, and must keep after the edit
	Unaffected []int  // the cases that must pass: those that the program's other faults do not affect
}

// Findings is what a search observed by running a program and edited copies of it. The zero value means that nothing
// was found. Files are relative to the program's folder.
type Findings struct {
	Locations []result.Location
	Note      string // why edits were not tried, for the report
	// OutOfTime is set if the search for an edit reached its deadline, and OutOfCPU if it used up its CPU time.
	OutOfTime, OutOfCPU bool
}

// traces returns all traces on which edited programs are run: g.Cases, the traces that test the rules one by one, and
// those of g.OtherMistakes. Throughout this package, an int that stands for a trace is an index into this list.
func (g Goal) traces() []trial.Case {
	if g.Suite == nil {
		return g.Cases
	}
	all := slices.Concat(g.Cases, g.Suite.RuleCases())
	for _, mistake := range g.OtherMistakes {
		all = append(all, mistake.Case)
	}
	return all
}

// hasOneFault reports whether one wrong rule explains all failures. An edit at the faulty line then fixes them all, so
// one that fixes only some says nothing about that line.
func (g Goal) hasOneFault() bool {
	// A change that has no effect alone, such as an equivalent rewrite, only gives the fault its exact form.
	showsAlone := func(m mistakesearch.Mutation) bool {
		shows := func(i int) bool { return g.Suite.Engine().Shows(mistakesearch.Hypothesis{m}, g.Cases[i].Trace) }
		return slices.ContainsFunc(g.Failed, shows)
	}
	return len(lists.Filter(g.ExactFaults, showsAlone)) == 1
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

// A run is the outcome of running a program, edited or not, on one trace. The field trace is an index into [Goal.traces].
type run struct {
	trace     int
	output    []byte
	endedWell bool
}

// isComplete reports whether a run got to its end, as far as its exit status tells.
func (g Goal) isComplete(r run) bool { return r.endedWell || g.Tolerance.OverlooksExit() }

// passes reports whether a run on one of g.Cases ended normally with the expected output.
func (g Goal) passes(r run) bool { return g.isComplete(r) && g.firstDifference(r) == nil }

// firstDifference returns where the output of a run on one of g.Cases goes wrong, or nil.
func (g Goal) firstDifference(r run) *trial.Difference { return g.judged(r).FirstDiff }

// judged compares a run on one of g.Cases with the expected output, apart from the program's faults of output.
func (g Goal) judged(r run) trial.Run {
	c := g.Cases[r.trace]
	judged := trial.Run{Case: c}
	judged.Judge(r.output, g.Strict || c.Public)
	return g.Tolerance.ApplyToLines(judged)
}

// targetCases returns the indices of the traces of the targets.
func (g Goal) targetCases() []int {
	var indices []int
	for _, t := range g.Targets {
		indices = append(indices, t.Case)
	}
	return indices
}

// faultOf takes an index in g.Cases. If that case is the report's example of a fault, it returns the fault's key from
// g.Faults, and otherwise "".
func (g Goal) faultOf(trace int) string {
	if trace < 0 || trace >= len(g.Faults) {
		return ""
	}
	return g.Faults[trace]
}
