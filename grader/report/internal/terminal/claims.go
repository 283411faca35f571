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
		fmt.Fprint(t, t.wrapped(b.Does+".", "  "), t.wrapped(b.Should, "  "))
		if len(b.Causes) > 0 {
			fmt.Fprint(t, t.wrapped(wording.OtherCauses, "  "))
		}
		for _, cause := range b.Causes {
			fmt.Fprint(t, t.hanging("  - ", cause.Does))
		}
		if b.Hint != "" {
			fmt.Fprint(t, t.wrapped("Hint: "+b.Hint, "  "))
		}
	}
}

// claims tells of the mistakes: the weightiest in full, the others in a line each.
func (t *text) claims(result grader.Result) {
	if len(result.NotBegun) > 1 || len(result.NotBegun) == 1 && len(result.Mistakes) == 0 {
		t.title("Your code has no effect yet in: %s", strings.Join(result.NotBegun, ", "))
		advice := "Begin with " + result.NotBegun[0] + ": look up its rule in the handout. Some cases of a stage can pass without that rule. " +
			"If you did write it, check whether it changes a copy instead of your state."
		fmt.Fprint(t, t.wrapped(advice, "  "))
	}
	switch {
	case len(result.Behavior) > 0:
		if len(result.Mistakes) > 0 && !onlyUnwritten(result) {
			t.named(result)
		}
		t.behavior(result)
	case hasUnnamedFault(result): // what was seen and the first failed case say more
	case len(result.Mistakes) > 0:
		t.named(result)
	case len(result.NotBegun) > 0:
	case len(result.Hints) > 0 || result.Flaky != nil || !answersWrongly(result) || result.NotRun > 0 && result.Remaining == nil:
		return // what was seen says more
	default:
		t.title("No known mistake explains it")
		fmt.Fprint(t, t.wrapped("Run the trace below, and compare each step with what your program does.", "  "))
	}
	if len(result.Mistakes) == 0 {
		t.remaining(result)
	}
}

// onlyUnwritten says that all that is wrong is that stages are not begun.
func onlyUnwritten(result grader.Result) bool {
	return len(result.Mistakes) > 0 && result.Mistakes[0].StandsFor(result.NotBegun)
}

// hasUnnamedFault says that something else is wrong than stages that are not begun, and that
// no name is known for it.
func hasUnnamedFault(result grader.Result) bool {
	return onlyUnwritten(result) && !result.Mistakes[0].Exact() && len(result.Behavior) == 0
}

func (t *text) named(result grader.Result) {
	told, rest := wording.SplitClaims(result)
	for i, claim := range told {
		if i == 0 || t.options.Verbose {
			t.claim(claim)
			continue
		}
		if i == 1 {
			t.title("Also")
		}
		fmt.Fprint(t, t.hanging("  - ", claim.ID+": "+claim.Title))
	}
	if t.options.Verbose && len(rest) > 0 {
		t.title("No effect yet either")
		for _, claim := range rest {
			fmt.Fprint(t, t.hanging("  - ", claim.ID+": "+claim.Title))
		}
	}
	if len(told) > 1 || t.options.Verbose && len(rest) > 0 {
		t.line("")
	}
	fmt.Fprint(t, t.wrapped(confidenceText(result), "  "))
	for _, line := range wording.EquivalentTexts(result) {
		fmt.Fprint(t, t.wrapped(line, "  "))
	}
	if len(told) > 1 && !t.options.Verbose {
		fmt.Fprint(t, t.wrapped(detailsAdvice(result, told), "  "))
	}
}

// detailsAdvice says how to learn more of the mistakes that have a line each.
func detailsAdvice(result grader.Result, written []grader.Claim) string {
	id := "ID"
	if len(written) == 2 {
		id = variantID(written[1])
	}
	return "For details, run `isrgrade mistakes " + wording.TrackFlag(result) + wording.DialectFlag(result) + id + "`."
}

// variantID names a mistake as one of its ways writes it.
func variantID(claim grader.Claim) string {
	if claim.Way == 0 {
		return claim.ID
	}
	return fmt.Sprintf("%s/%d", claim.ID, claim.Way)
}

func (t *text) claim(claim grader.Claim) {
	t.line("\n%s %s", bad.Sprintf("%s:", claim.ID), bold.Sprint(claim.Title))
	fmt.Fprint(t, t.wrapped(claim.Does, "  "))
	if t.options.Verbose && claim.LessonSays != "" {
		fmt.Fprint(t, t.wrapped("What is right: "+claim.LessonSays, "  "))
	}
	if claim.Hint != "" {
		fmt.Fprint(t, t.wrapped("Hint: "+claim.Hint, "  "))
	}
}

// confidenceText says how sure the names are.
func confidenceText(result grader.Result) string {
	mistakes := "this mistake"
	told, _ := wording.SplitClaims(result)
	if len(told) > 1 {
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
	case slices.ContainsFunc(told, func(claim grader.Claim) bool { return claim.Rivalled }):
		return "Your program prints exactly what a program with " + mistakes + " prints" + unwrittenText(result) + "."
	default:
		return "Certain: your program prints exactly what a program with " + mistakes + " prints" + unwrittenText(result) + "."
	}
}

// unwrittenText adds that such a program lacks the same stages.
func unwrittenText(result grader.Result) string {
	if len(result.NotBegun) < 2 {
		return "" // a single one is reported as a mistake
	}
	return " if it also lacks these stages"
}

// explainedText says how many cases the names explain; "" where that is not known.
func explainedText(e *grader.Explained) string {
	switch {
	case e == nil:
		return ""
	case e.Cases == e.Of:
		return " That showed only on further traces, or in how the program ends."
	default:
		return fmt.Sprintf(" What is named accounts for your output in %d of %s.", e.Cases, wording.Plural(e.Of, "case", "cases"))
	}
}

// likenessText says what a program resembles, or "". It is for --verbose only, since it may send a
// student to code that is right.
func likenessText(result grader.Result) string {
	if len(result.Likeness) == 0 {
		return ""
	}
	return "It sometimes behaves like " + strings.Join(result.Likeness, " or ") + " from the catalogue of mistakes, but that may be a coincidence."
}

// remaining tells what is known of a fault that no name was found for: in how many
// cases and how, and the smallest trace on which no named mistake shows.
func (t *text) remaining(result grader.Result) {
	likeness := ""
	if t.options.Verbose {
		likeness = likenessText(result)
	}
	if result.Remaining == nil {
		if likeness != "" {
			fmt.Fprint(t, "\n"+t.wrapped(likeness, "  "))
		}
		return
	}
	t.title("What is not explained")
	line := result.Remaining.Words()
	if likeness != "" {
		line = append(line, likeness)
	}
	for _, one := range line {
		fmt.Fprint(t, t.hanging("  - ", one))
	}
	if c := result.Remaining.Counterexample; c != nil {
		t.title("%s trace that shows the unexplained fault (%s, %s)", sizeText(c.Minimal), wording.Plural(c.Commands, "command", "commands"), wording.MinimalText(c.Minimal))
		t.smallest(*c, true)
	}
}
