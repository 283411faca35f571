// Package findings arranges a result as a list of findings, the most useful first. A finding is one fault
// with all that belongs to it. The terminal report and the student's page both print this list, and decide
// nothing about its order or its words.
package findings

import (
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// Finding is one fault. A format prints the fields from Name to Suspected in this order.
type Finding struct {
	Fault      string // identifies the fault, as [grader.Location.Fault] does; "" if there is no such key
	ShortTitle string // names the fault in the summary; "" if the finding is only a remark

	Alarm bool // a failure of the build or the grader, or flaky output; a format should highlight it

	Name      string // the id of a named mistake
	Title     string
	Certainty string                 // "certain" or "likely", for a named mistake
	Confirmed []wording.LocationNote // source lines at which an edit was seen to fix the fault
	Text      []string               // paragraphs
	Items     []string               // a list, which the last paragraph introduces
	Outputs   []Output
	Trace     *Trace
	Case      *grader.CaseResult     // shown if there is no Trace
	Suspected []wording.LocationNote // source lines with weaker evidence

	Place string // the likeliest source line, as in main.py:47
}

// Output is text that a program or a compiler printed.
type Output struct {
	Title string
	Lines []string
}

// Trace is a small input that shows a fault.
type Trace struct {
	Title string
	grader.Counterexample
}

// maxTraces is how many findings have their trace, unless all details are asked for.
const maxTraces = 2

// Of returns the findings of a result, whose strings must already be safe to print. If detailed is set,
// every finding is complete.
func Of(result grader.Result, detailed bool) []Finding {
	b := builder{Result: result, detailed: detailed}
	if result.Build != nil {
		return append([]Finding{buildFailure(*result.Build)}, b.otherHints(nil)...)
	}
	leading := slices.Concat(b.judgeError(), b.flaky(), b.ioError(), b.nextStage(), b.crash())
	named := slices.Concat(b.mistakes(), b.behaviors())
	// A behavior, a fault that is described but has no name, causes the failed cases that no mistake explains.
	// It comes first if the first mistake explains less than half of them.
	if len(b.Mistakes) > 0 && 2*b.Mistakes[0].Explains < b.Mistakes[0].Of {
		named = slices.Concat(b.behaviors(), b.mistakes())
	}
	slices.SortStableFunc(named, func(x, y Finding) int { return b.sortKey(x) - b.sortKey(y) })
	unnamed := b.unexplained(leading, named)
	all := b.withCondition(slices.Concat(leading, named, unnamed))
	b.limitTraces(all)
	// Lines and hints that belong to no finding are more useful than an unexplained fault, unless the condition
	// under which that fault occurs (FailsWhen) is known.
	others := slices.Concat(b.attachLines(all), b.otherHints(all))
	at := len(leading) + len(named)
	if b.FailsWhen != nil {
		at = len(all)
	}
	return slices.Concat(slices.Insert(all, at, others...), b.remarks())
}

// builder builds the findings of one result. Each method returns those of one kind.
type builder struct {
	grader.Result
	detailed bool
}

// sortKey is 0 for a fault with a line at which an edit fixes it, so that it comes first, and otherwise 1.
func (b builder) sortKey(finding Finding) int {
	if slices.ContainsFunc(b.Locations, func(l grader.Location) bool { return l.Fault == finding.Fault && wording.IsConfirmed(l) }) {
		return 0
	}
	return 1
}

// limitTraces removes the traces beyond the first few, to keep the report short.
func (b builder) limitTraces(all []Finding) {
	limit, shown := maxTraces, 0
	if b.Step != nil { // the program is unfinished, so the student should see only the next stage
		limit = 1
	}
	for i := range all {
		if all[i].Trace == nil && all[i].Case == nil {
			continue
		}
		// An unexplained fault and the next stage keep their traces, since little else describes them.
		shown++
		if shown > limit && !b.detailed && all[i].Fault != grader.FaultUnexplained && all[i].Fault != grader.FaultStep {
			all[i].Trace, all[i].Case = nil, nil
		}
	}
}

// trace returns the trace of a fault, or nil. The argument effect completes "the smallest trace that".
func (b builder) trace(fault, effect string) *Trace {
	for _, example := range b.Examples() {
		if example.Fault == fault {
			return &Trace{wording.TraceTitle(*example.Counterexample, effect), *example.Counterexample}
		}
	}
	return nil
}

// failedCase returns the first failed case that has evidence and matches, or nil.
func (b builder) failedCase(matches func(grader.CaseResult) bool) *grader.CaseResult {
	for i, c := range b.Cases {
		if c.Verdict != grader.Accepted && c.Verdict != grader.JudgeError && c.Evidence != nil && matches(c) {
			return &b.Cases[i]
		}
	}
	return nil
}
