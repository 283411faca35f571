// Package findings turns a result into the list of its faults, in the order in which the student should fix them. A
// result, which is a stored format, describes faults in many fields, and may describe one fault in several. The
// search for source lines and every report take [List] or [Of] instead, so they agree on each fault's name,
// example and position.
package findings

import (
	"cmp"
	"slices"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// List returns all faults of a result. Conceal the result first if a student will see them. List escapes nothing, so a
// caller that prints the findings must make the result's strings safe to print.
func List(r result.Result) []Finding {
	switch {
	case wording.IsAbsent(r):
		return []Finding{{Kind: Build, Title: r.Build.Reason, Text: NoteLabel.of(r.Build.Note)}}
	case r.Build != nil:
		return []Finding{buildFailure(*r.Build)}
	}
	b := builder{Result: r}
	all := slices.Concat(b.judgeError(), b.flaky(), b.hintsAndCrash(), b.wrongRules(), b.analyses())
	all = b.withFurtherFailures(b.withUnexplained(b.withNextStage(all)))
	all = b.inOrder(all)
	b.markSymptoms(all)
	b.describeLocations(all)
	return all
}

// Report holds the findings that a report shows, and the remarks that follow them.
type Report struct {
	Findings []Finding
	Remarks  []string
}

// Of returns what a report shows of a result's [List]. Only a detailed report, as for --verbose, has the minor findings
// and one for each unwritten rule, and says what evidence the findings rest on.
func Of(r result.Result, detailed bool) Report {
	all, b := List(r), builder{Result: r}
	var report Report
	if !wording.IsAbsent(r) {
		report.Remarks = b.remarks(all, detailed)
	}
	if !detailed {
		report.Findings = b.withUnwrittenJoined(lists.Filter(all, func(f Finding) bool { return !f.IsMinor }))
		return report
	}
	for _, f := range all {
		f.Text = slices.Concat(f.details, f.Text)
		report.Findings = append(report.Findings, f)
	}
	return report
}

// OfKind returns the findings that have one of the kinds.
func OfKind(all []Finding, kinds ...Kind) []Finding {
	return lists.Filter(all, func(f Finding) bool { return f.Is(kinds...) })
}

// Named returns the mistakes that some findings name, in their order.
func Named(all []Finding) (named []Finding) {
	for _, f := range all {
		if f.Covered != nil {
			f = *f.Covered
		}
		if f.Kind == Mistake && !slices.ContainsFunc(named, func(other Finding) bool { return other.ID == f.ID }) {
			named = append(named, f)
		}
	}
	return named
}

// builder builds the findings of one result.
type builder struct {
	result.Result
}

// indexOf returns the position of the first finding that has one of the keys, or -1.
func indexOf(all []Finding, keys ...string) int {
	return slices.IndexFunc(all, func(f Finding) bool { return f.Key != "" && slices.Contains(keys, f.Key) })
}

// trace returns the stored example of the fault with the given key, or nil.
func (b builder) trace(key string) *Example {
	for _, example := range b.Examples() {
		if example.Fault == key {
			return exampleOfTrace(example.Counterexample)
		}
	}
	return nil
}

// firstStage returns the stage of the first failed visible case for which matches returns true, or "".
func (b builder) firstStage(matches func(result.CaseResult) bool) string {
	for _, c := range b.Cases {
		if !c.Hidden && c.Verdict != result.Accepted && matches(c) {
			return c.Stage
		}
	}
	return ""
}

// failedCase returns the first failed case that has Evidence and for which matches returns true, or nil. It skips judge
// errors, and the cases that are too large for the program (b.TooLarge), which the finding on size already explains.
func (b builder) failedCase(matches func(result.CaseResult) bool) *result.CaseResult {
	for i, c := range b.Cases {
		isExplained := slices.Contains(b.TooLarge, cmp.Or(c.VariationOf, c.Name))
		if c.Verdict != result.Accepted && c.Verdict != result.JudgeError && !isExplained && c.Evidence != nil && matches(c) {
			return &b.Cases[i]
		}
	}
	return nil
}
