package findings

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

const (
	keepsPoints = "It passes the scored cases, and keeps its points."
	wrongLine   = "the program prints a wrong line"
)

// withUnexplained appends a finding for the failures that the others do not explain, if there is something useful to
// say about them.
func (b builder) withUnexplained(others []Finding) []Finding {
	f := Finding{Kind: Unexplained, Key: result.FaultUnexplained, Title: wrongLine, rank: unexplained}
	// A kind of line that is never printed explains only the failures that lack it.
	explaining := lists.Filter(others, func(f Finding) bool { return !f.isUnprintedKind() })
	switch {
	case b.failsOnlyBySize():
		return others
	case wording.FailsUnscored(b.Result) && hasEffect(others) && b.IsSelection:
		others[0].Text = append(others[0].Text,
			NoteLabel.of("The cases that were run do not show this, but others may.")...)
		return others
	case wording.FailsUnscored(b.Result) && hasEffect(others):
		others[0].Text = append(others[0].Text, NoteLabel.of(keepsPoints)...)
		return others
	case wording.FailsUnscored(b.Result):
		f.Title = "the program fails an unscored trace"
		f.Example = exampleOfTrace(b.Counterexample)
		f.Text = NoteLabel.of(keepsPoints)
		if f.Example.Text != "" {
			f.Title = "in an unscored trace, " + cmp.Or(f.Example.Title, f.Example.Text)
		}
		return append(others, f)
	case !b.hasUnexplained(explaining):
		return others
	}
	f.Example = b.unexplainedExample(len(OfKind(others, Mistake, Behavior)) > 0)
	// The count in this note leaves out the cases whose output ends early, so it is too low if a line is missing.
	if b.Remaining != nil && (f.Example == nil || f.Example.Kind != result.DifferenceMissing) {
		f.details = NoteLabel.of(b.Remaining.Words() + ".")
	}
	if b.precedesAll(explaining) {
		f.rank = wrongRule
		f.Stage = b.NextStage
	}
	switch {
	case len(others) > 0 && others[0].Example == nil && others[0].rank == blocking && len(OfKind(others, Mistake)) == 0:
		others[0].Example = f.Example // a hint that names no case explains the failures
		return others
	case b.resemblesProven(f.Example) && f.Stage == "", slices.ContainsFunc(others, f.repeats):
		return others
	case f.Example != nil && f.Example.Text != "":
		f.Title = cmp.Or(f.Example.Title, f.Example.Text)
	case f.Example == nil && b.Remaining == nil:
		return others
	// Remaining.Field is either the name of a field, such as "HW", or a phrase, such as "the kind of reply".
	case b.Remaining != nil && !strings.Contains(b.Remaining.Field, " "):
		f.Title = "the program prints a wrong " + b.Remaining.Field
	}
	if f.Example == nil {
		f.Text, f.details = f.details, nil
		f.IsMinor = len(others) > 0
	}
	return append(others, f)
}

// withFurtherFailures appends the kinds of wrong replies that no other finding shows.
func (b builder) withFurtherFailures(all []Finding) []Finding {
	for _, found := range b.Findings {
		isSame := func(f Finding) bool { return f.Title == found.Title }
		isNew := !slices.ContainsFunc(all, isSame) && !slices.ContainsFunc(all, b.spoilsReplies)
		if strings.HasPrefix(found.ID, result.FaultFurther) && isNew {
			all = append(all, Finding{
				Kind: Unexplained, Key: found.ID, Title: found.Title, rank: unexplained,
				Example: exampleOfTrace(found.Counterexample),
				Text:    NoteLabel.of("This may be another fault, or follow from an earlier one"),
			})
		}
	}
	return all
}

// spoilsReplies reports whether a finding is a hint that the diagnosis could not overlook. It accounts for the lines
// that the diagnosis found wrong.
func (b builder) spoilsReplies(f Finding) bool {
	return f.Is(Output, Hint) && f.Key != result.FaultCrash && !f.IsAmong(b.Hints.Overlookable())
}

// repeats reports whether the finding's example shows what that of another one does: the same wrong reply to the same
// trace, or the lack of the same kind of line, which the program never prints.
func (f Finding) repeats(other Finding) bool {
	if f.Example == nil || other.Example == nil || other.IsMinor {
		return false
	}
	if other.lacksUnprintedLine() && f.Example.Title == other.Example.Title {
		return true
	}
	isSameLine := f.Example.Trace != nil && f.Example.Line == other.Example.Line
	return isSameLine && slices.Equal(f.Example.Input, other.Example.Input)
}

// isUnprintedKind reports whether the finding says only that the program never prints a kind of line.
func (f Finding) isUnprintedKind() bool { return f.Kind == Analysis && f.lacksUnprintedLine() }

// hasUnexplained reports whether the program may have a fault besides the given ones.
func (b builder) hasUnexplained(others []Finding) bool {
	hasExample := func(f Finding) bool { return f.Example != nil }
	switch {
	case b.Verdict == result.Accepted || b.Step != nil || b.Flaky != nil:
		return false
	case slices.ContainsFunc(OfKind(others, Rule), hasExample) && !b.precedesAll(others):
		return false
	// No simulation can tell which failures an effect explains, but those of an earlier stage have another cause.
	case hasEffect(others) && slices.ContainsFunc(others, func(f Finding) bool { return f.Stage <= b.NextStage }):
		return false
	case !slices.ContainsFunc(others, hasExample) || b.precedesAll(others):
		return true
	case len(OfKind(others, Mistake, Behavior)) > 0:
		return b.Remaining != nil && !slices.ContainsFunc(others, b.spoilsReplies)
	}
	isWrongReply := b.Remaining != nil || b.Crash != nil && b.Crash.AfterWrongReply
	return isWrongReply && b.trace(result.FaultUnexplained) != nil && !slices.ContainsFunc(others, b.spoilsReplies) &&
		!slices.ContainsFunc(OfKind(others, Analysis), func(f Finding) bool { return f.rank != largeInput })
}

// resemblesProven reports whether a list is too long, or too short, as in the example of a proven mistake. The program's
// form of that mistake then probably differs from the catalogue's, which leaves some of its failures unexplained.
func (b builder) resemblesProven(e *Example) bool {
	surplus := func(d result.Difference) int {
		return cmp.Compare(strings.Count(strings.Join(d.Actual, ""), ","), strings.Count(strings.Join(d.Expected, ""), ","))
	}
	return e != nil && surplus(e.Difference) != 0 && slices.ContainsFunc(b.Mistakes, func(c result.Claim) bool {
		return c.Proven && c.Counterexample != nil &&
			surplus(wording.DifferenceOfTrace(c.Counterexample)) == surplus(e.Difference)
	})
}

func hasEffect(all []Finding) bool {
	return slices.ContainsFunc(all, func(f Finding) bool { return f.isByEffect })
}

// precedesAll reports whether none of the given findings explains the earliest incomplete stage, because each fails only
// later stages or is about an unwritten part of one. A rule counts as unwritten if most cases of its stage fail.
func (b builder) precedesAll(others []Finding) bool {
	return b.NextStage != "" && !slices.ContainsFunc(others, func(f Finding) bool {
		if f.failsFrom != "" {
			return f.failsFrom == b.NextStage
		}
		mostlyFails := func(s result.StageResult) bool { return s.ID == f.Stage && 2*s.Passed < s.Cases }
		isUnwritten := f.isUnwritten || f.Kind == Rule && slices.ContainsFunc(b.Stages, mostlyFails)
		return !isUnwritten || f.Stage <= b.NextStage
	})
}

// unexplainedExample returns a failure that no named fault explains, or nil.
func (b builder) unexplainedExample(hasNamed bool) *Example {
	if example := b.trace(result.FaultUnexplained); example != nil {
		return example
	}
	if b.Remaining != nil && b.Remaining.Counterexample != nil { // another fault has the same trace
		return exampleOfTrace(b.Remaining.Counterexample)
	}
	if !hasNamed && b.Counterexample != nil {
		return exampleOfTrace(b.Counterexample)
	}
	if b.Remaining != nil && b.Hints.Overlookable() != nil { // a case's first difference may be the fault of output
		return nil
	}
	return ExampleOfCase(b.failedCase(func(c result.CaseResult) bool {
		return !hasNamed || b.Remaining == nil || c.Name == b.Remaining.Example
	}))
}

// failsOnlyBySize reports whether the size of the input explains every failure. Its finding then says all that is
// known.
func (b builder) failsOnlyBySize() bool {
	isSize := func(f result.Finding) bool { return f.ID == result.FaultSize }
	return b.FailsWhen != nil && !b.FailsWhen.Besides && slices.ContainsFunc(b.Findings, isSize)
}
