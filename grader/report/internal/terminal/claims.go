package terminal

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

func (t *text) behavior(result grader.Result) {
	for i, b := range result.Behavior {
		if i == 0 {
			t.title("%s", wording.BehaviorTitle(result))
		} else {
			t.title("and as if")
		}
		t.indented(b.Does + ".")
		t.indented(b.Should)
		if len(b.Causes) > 0 {
			t.indented(wording.OtherCauses)
		}
		for _, cause := range b.Causes {
			t.bullet(cause.Does)
		}
		if b.Hint != "" {
			t.indented("Hint: " + b.Hint)
		}
	}
}

// claims writes the diagnosis: the main mistake in full, and one line for each further mistake. It also
// writes the behaviors, which are faults that the diagnosis can describe but that have no name in the
// catalogue.
func (t *text) claims(result grader.Result) {
	if len(result.NotBegun) > 1 || len(result.NotBegun) == 1 && len(result.Mistakes) == 0 {
		t.title("Your code has no effect yet in: %s", strings.Join(result.NotBegun, ", "))
		advice := "Begin with " + result.NotBegun[0] + ": look up its rule in the handout. Some cases of a stage can pass without that rule. " +
			"If you did write it, check whether it changes a copy instead of your state."
		t.indented(advice)
	}
	switch {
	case len(result.Behavior) > 0:
		if len(result.Mistakes) > 0 && !onlyUnwritten(result) {
			t.named(result)
		}
		t.behavior(result)
	case hasUnnamedFault(result): // the hints and the first failed case are more useful
	case len(result.Mistakes) > 0:
		t.named(result)
	case len(result.NotBegun) > 0:
	case len(result.Hints) > 0 || result.Flaky != nil || !answersWrongly(result) || result.NotRun > 0 && result.Remaining == nil:
		return // the hints and failures are more useful
	default:
		t.title("No known mistake explains it")
		t.indented("Run the trace below, and compare each step with what your program does.")
	}
	if len(result.Mistakes) == 0 {
		t.remaining(result)
	}
}

// onlyUnwritten reports whether every mistake that the diagnosis named is just a missing rule from a stage
// that the student has not yet implemented.
func onlyUnwritten(result grader.Result) bool {
	return len(result.Mistakes) > 0 && result.Mistakes[0].StandsFor(result.NotBegun)
}

// hasUnnamedFault reports whether, besides unimplemented stages, there is a fault that the
// diagnosis could not identify.
func hasUnnamedFault(result grader.Result) bool {
	return onlyUnwritten(result) && !result.Mistakes[0].Exact() && len(result.Behavior) == 0
}

func (t *text) named(result grader.Result) {
	detailed, rest := wording.SplitClaims(result)
	for i, claim := range detailed {
		if i == 0 || t.options.Verbose {
			t.claim(claim)
			continue
		}
		if i == 1 {
			t.title("Also")
		}
		t.bullet(claim.ID + ": " + claim.Title)
	}
	if t.options.Verbose && len(rest) > 0 {
		t.title("Also without effect so far")
		for _, claim := range rest {
			t.bullet(claim.ID + ": " + claim.Title)
		}
	}
	if len(detailed) > 1 || t.options.Verbose && len(rest) > 0 {
		t.line("")
	}
	t.indented(confidenceText(result))
	for _, line := range wording.EquivalentTexts(result) {
		t.indented(line)
	}
	if len(detailed) > 1 && !t.options.Verbose {
		t.indented(detailsAdvice(result, detailed))
	}
}

// detailsAdvice returns a sentence that tells the user how to read more about the mistakes that got only
// one line in the report.
func detailsAdvice(result grader.Result, written []grader.Claim) string {
	id := "ID"
	if len(written) == 2 {
		id = variantID(written[1])
	}
	return "For details, run `isrgrade mistakes " + wording.TrackFlag(result) + wording.DialectFlag(result) + id + "`."
}

// variantID returns the id of a mistake, with the number of its variant if it has one.
func variantID(claim grader.Claim) string {
	if claim.Way == 0 {
		return claim.ID
	}
	return fmt.Sprintf("%s/%d", claim.ID, claim.Way)
}

func (t *text) claim(claim grader.Claim) {
	t.line("\n%s %s", bad.Sprintf("%s:", claim.ID), bold.Sprint(claim.Title))
	t.indented(claim.Does)
	if t.options.Verbose && claim.LessonSays != "" {
		t.indented("What is right: " + claim.LessonSays)
	}
	if claim.Hint != "" {
		t.indented("Hint: " + claim.Hint)
	}
}

// confidenceText describes how certain the diagnosis is.
func confidenceText(result grader.Result) string {
	mistakes := "this mistake"
	detailed, _ := wording.SplitClaims(result)
	if len(detailed) > 1 {
		mistakes = "these mistakes"
	}
	switch {
	case len(result.Behavior) > 0:
		return "Likely: together with what follows, that explains all of your program's output."
	case !result.Mistakes[0].Exact():
		return "Likely: your program shows " + mistakes + " in our tests, but that does not explain all of its output. " +
			"There may be a second fault, or a single one that resembles " + mistakes + "." + explainedText(result.Explained)
	case onlyUnwritten(result):
		return "Certain: your program prints exactly what a program without these stages prints."
	case slices.ContainsFunc(detailed, func(claim grader.Claim) bool { return claim.Rivalled }):
		return "Your program prints exactly what a program with " + mistakes + " prints" + unwrittenText(result) + "."
	default:
		return "Certain: your program prints exactly what a program with " + mistakes + " prints" + unwrittenText(result) + "."
	}
}

// unwrittenText returns the clause that confidenceText adds for unimplemented stages.
func unwrittenText(result grader.Result) string {
	if len(result.NotBegun) < 2 {
		return "" // a single unimplemented stage is reported as a mistake
	}
	return " if it also lacks these stages"
}

// explainedText describes how many cases the diagnosis explains, or returns "" if that is
// unknown.
func explainedText(e *grader.Explained) string {
	switch {
	case e == nil:
		return ""
	case e.Cases == e.Of:
		return " The difference appears only on further traces, or in how the program exits."
	default:
		return fmt.Sprintf(" The diagnosis explains your output in %d of %s.", e.Cases, wording.Plural(e.Of, "case", "cases"))
	}
}

// likenessText returns a sentence that names the mistakes that the program resembles, or "". It is shown
// only with --verbose, because a chance resemblance could lead a student to change code that is right.
func likenessText(result grader.Result) string {
	if len(result.Likeness) == 0 {
		return ""
	}
	return "It sometimes behaves like " + strings.Join(result.Likeness, " or ") + " from the catalogue of mistakes, but that may be a coincidence."
}

// remaining describes the failures that no named mistake explains, with their smallest
// trace.
func (t *text) remaining(result grader.Result) {
	likeness := ""
	if t.options.Verbose {
		likeness = likenessText(result)
	}
	if result.Remaining == nil {
		if likeness != "" {
			t.line("")
			t.indented(likeness)
		}
		return
	}
	t.title("What is not explained")
	for _, one := range append(result.Remaining.Words(), wording.NonEmpty(likeness)...) {
		t.bullet(one)
	}
	if c := result.Remaining.Counterexample; c != nil {
		t.title("%s trace that shows the unexplained fault (%s, %s)",
			sizeText(c.Minimal), wording.Plural(c.Commands, "command", "commands"), wording.MinimalText(c.Minimal))
		t.smallest(*c, true)
	}
}
