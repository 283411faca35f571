// Package findings arranges a result as a list of findings, the most useful first. A finding is one fault
// with all that belongs to it. The terminal report and the student's page both print this list, and decide
// nothing about its order or its words.
package findings

import (
	"slices"

	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// Finding is one fault. A format prints the fields from Name to Suspected in this order.
type Finding struct {
	Fault      string // identifies the fault, as [result.Location.Fault] does; "" if there is no such key
	ShortTitle string // names the fault in the summary; "" if the finding is only a remark

	Alarm bool // a failure of the build or the grader, or flaky output; a format should highlight it

	Name      string // the id of a named mistake, or of a broken rule
	Title     string
	Certainty string                 // "certain" or "likely", for a named mistake
	Confirmed []wording.LocationNote // source lines at which an edit was seen to fix the fault
	Text      []string               // paragraphs
	Items     []string               // a list, which the last paragraph introduces
	Outputs   []Output
	Trace     *Trace
	Case      *result.CaseResult     // shown if there is no Trace
	Suspected []wording.LocationNote // source lines with weaker evidence

	Place string // a confirmed source line, or that of a crash, as in main.py:47

	otherFaults []string // the keys of the faults that stand under it
	fields      []string // the fields of a reply that its title is about
	// Under a broken rule, a mistake or a behavior is the sentence asCause, without its period, and then its advice.
	asCause string
	advice  []string
}

// Output is text that a program or a compiler printed.
type Output struct {
	Title string
	Lines []string
}

// Trace is a small input that shows a fault.
type Trace struct {
	Title string
	result.Counterexample
}

// maxTraces is how many findings have their trace, unless all details are asked for.
const maxTraces = 2

// Of returns the findings of a result, whose strings must already be safe to print. If detailed is set,
// every finding is complete.
func Of(result result.Result, detailed bool) []Finding {
	b := builder{Result: result, detailed: detailed}.withoutBegunStep()
	if result.Build != nil {
		return append([]Finding{buildFailure(*result.Build)}, b.otherHints(nil)...)
	}
	leading := slices.Concat(b.judgeError(), b.flaky(), b.ioError(), b.nextStage(), b.crash())
	rules, named := b.brokenRules(slices.Concat(b.mistakes(), b.behaviors()))
	all := verify(b.withCondition(slices.Concat(leading, rules, named, b.unexplained(leading, named))))
	b.limitTraces(all)
	others := slices.Concat(b.attachLines(all), b.otherHints(all))
	return slices.Concat(all, others, b.remarks())
}

// builder builds the findings of one result. Each method returns those of one kind.
type builder struct {
	result.Result
	detailed bool
}

// limitTraces removes the traces beyond the first few, to keep the report short.
func (b builder) limitTraces(all []Finding) {
	limit, shown := maxTraces, 0
	if b.Step != nil || len(b.BrokenRules()) > 0 { // the student should see only the next stage, or the first rule
		limit = 1
	}
	for i := range all {
		if all[i].Trace == nil && all[i].Case == nil {
			continue
		}
		// An unexplained fault, the next stage and a rule keep their traces, since little else describes them.
		shown++
		isRule := slices.ContainsFunc(b.Rules, func(rule result.Rule) bool { return rule.Key() == all[i].Fault })
		if shown > limit && !b.detailed && !isRule && all[i].Fault != result.FaultUnexplained && all[i].Fault != result.FaultStep {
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
func (b builder) failedCase(matches func(result.CaseResult) bool) *result.CaseResult {
	for i, c := range b.Cases {
		if c.Verdict != result.Accepted && c.Verdict != result.JudgeError && c.Evidence != nil && matches(c) {
			return &b.Cases[i]
		}
	}
	return nil
}
