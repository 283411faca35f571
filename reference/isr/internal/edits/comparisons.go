package edits

import (
	"fmt"
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// This file generates the edits that get one comparison wrong, such as ">" for ">=" in the test that lets a follower
// rejoin the ISR. The correct rules make five comparisons, which correctComparisons lists. For each of them it
// generates the versions with another operator (relational operator replacement, in the terms of mutation testing),
// with a bound that is off by one, or with another operand. The operands are defined in variables.go, and
// interpreter.go interprets the edited rules.

// operator is a relational operator. The operators never and always ignore their operands.
type operator uint8

const (
	never operator = iota
	less
	equal
	lessOrEqual
	greater
	notEqual
	greaterOrEqual
	always
)

func (o operator) String() string {
	return [...]string{never: "", less: "<", equal: "==", lessOrEqual: "<=", greater: ">", notEqual: "!=", greaterOrEqual: ">=", always: ""}[o]
}

// comparison represents the expression "left - subtrahend operator right", such as "now -
// lastCaughtUpTime > LAG_MAX". If nothing is subtracted, subtrahend is the variable zero.
type comparison struct {
	left, subtrahend variable
	operator         operator
	right            term
}

func (c comparison) holds(env *scope) bool {
	left, right := env.lookup(c.left)-env.lookup(c.subtrahend), env.eval(c.right)
	switch c.operator {
	case less:
		return left < right
	case equal:
		return left == right
	case lessOrEqual:
		return left <= right
	case greater:
		return left > right
	case notEqual:
		return left != right
	case greaterOrEqual:
		return left >= right
	}
	return c.operator == always
}

func (c comparison) String() string {
	if c.subtrahend != zero {
		return fmt.Sprintf("%s - %s %s %s", c.left, c.subtrahend, c.operator, c.right)
	}
	return fmt.Sprintf("%s %s %s", c.left, c.operator, c.right)
}

// isTrivial reports whether c compares a variable with itself or subtracts one from itself.
func (c comparison) isTrivial() bool {
	return c.right == termOf(c.left) || c.subtrahend != zero && c.subtrahend == c.left
}

// isUnnatural reports whether c involves a constant, or compares a time with something that is not
// a time. Students rarely write either.
func (c comparison) isUnnatural() bool {
	hasConstant := c.left == zero || c.right.variable == zero || c.right.plus != 0
	return hasConstant || c.left.isTime() != c.right.variable.isTime()
}

// comparisonSite identifies one of the places where the rules make a comparison.
type comparisonSite int

const (
	firstBranchTest  comparisonSite = iota // is a fetching follower caught up now?
	secondBranchTest                       // was a fetching follower that is behind now caught up at its previous fetch?
	joinTest                               // does a fetching follower rejoin the ISR?
	shrinkTest                             // does STATUS remove a follower from the ISR?
	writesTest                             // are writes accepted?
	numComparisonSites
)

var correctComparisons = [numComparisonSites]comparison{
	firstBranchTest:  {left: fetchOffset, operator: greaterOrEqual, right: termOf(leaderLEO)},
	secondBranchTest: {left: fetchOffset, operator: greaterOrEqual, right: termOf(lastFetchLeaderLEO)},
	joinTest:         {left: followerLEO, operator: greaterOrEqual, right: termOf(highWatermark)},
	shrinkTest:       {left: now, subtrahend: lastCaughtUpTime, operator: greater, right: termOf(lagMax)},
	writesTest:       {left: isrSize, operator: greaterOrEqual, right: termOf(minISR)},
}

var comparisonSites = [numComparisonSites]struct {
	rule  string // the id of the rule that the site belongs to, for reference.Edit.Rule
	field string // the field of isr.Rules that makes the comparison
	// pastTense and infinitive describe what the leader does if the comparison holds. In a report, they complete the
	// sentences "it ..." (what the program did) and "It should ...".
	pastTense, infinitive string
}{
	firstBranchTest:  {rule: ruleCaughtUp, field: "CaughtUp", pastTense: "took the first branch of the caught-up rule", infinitive: "take it"},
	secondBranchTest: {rule: ruleCaughtUp, field: "CaughtUp", pastTense: "took the second branch of the caught-up rule", infinitive: "take it"},
	joinTest:         {rule: ruleJoin, field: "Joins", pastTense: "let a fetching follower rejoin the ISR", infinitive: "let it rejoin"},
	shrinkTest:       {rule: ruleShrink, field: "Leaves", pastTense: "removed a follower from the ISR at STATUS", infinitive: "remove it"},
	writesTest:       {rule: ruleWrites, field: "AcceptsWrites", pastTense: "accepted writes", infinitive: "accept them"},
}

// comparisonEdit replaces the correct comparison at a site with a wrong one.
type comparisonEdit struct {
	site  comparisonSite
	wrong comparison
}

func (e comparisonEdit) field() string { return comparisonSites[e.site].field }

func (e comparisonEdit) apply(r *isr.Rules) {
	p := interpreterOf(r)
	p.comparisons[e.site] = e.wrong
	p.install(r, e.field())
}

// describe returns what a report says about the edit: what the program does, and what it should do. In the result, Prior
// says how likely the edit is, and Effect marks a text that describes the program's behaviour rather than its code.
func (e comparisonEdit) describe() reference.Edit {
	site, correct := comparisonSites[e.site], correctComparisons[e.site]
	d := reference.Edit{
		Rule:   site.rule,
		Does:   fmt.Sprintf("it %s when %s", site.pastTense, e.wrong),
		Should: fmt.Sprintf("It should %s when %s.", site.infinitive, correct),
		Prior:  priorPossible,
	}
	switch {
	case e.wrong.operator == always:
		d.Does, d.Effect = "it always "+site.pastTense, true
		if e.site == secondBranchTest {
			d.Does += " when the first does not apply"
		}
	case e.wrong.operator == never:
		d.Does, d.Effect = "it never "+site.pastTense, true
		// A program that changes only a copy of the ISR seems never to add or remove a follower.
		d.MayBeCopy = e.site == joinTest || e.site == shrinkTest
	case e.wrong.operator != correct.operator:
		d.Prior = priorPlausible
	case e.wrong.isUnnatural():
		d.Prior = priorRare
	}
	return d
}

func comparisonEdits() []edit {
	var edits []edit
	for site := range numComparisonSites {
		for _, wrong := range mutateComparison(site) {
			edits = append(edits, comparisonEdit{site, wrong})
		}
	}
	for _, wrong := range extraShrinkComparisons() {
		edits = append(edits, comparisonEdit{shrinkTest, wrong})
	}
	return edits
}

// mutateComparison returns the comparisons that differ in one part from the correct one at a site.
func mutateComparison(site comparisonSite) []comparison {
	correct := correctComparisons[site]
	var mutants []comparison
	mutate := func(change func(*comparison)) {
		mutant := correct
		change(&mutant)
		mutants = append(mutants, mutant)
	}
	for op := never; op <= always; op++ {
		mutate(func(c *comparison) { c.operator = op })
	}
	mutate(func(c *comparison) { c.right.plus = -1 })
	mutate(func(c *comparison) { c.right.plus = 1 })

	operands := []variable{zero, now, leaderLEO, highWatermark, followerLEO, lastCaughtUpTime, lastFetchTime, lastFetchLeaderLEO}
	switch site {
	case writesTest: // Rules.AcceptsWrites receives only the header and the size of the ISR
		for _, bound := range []term{termOf(replicaCount), termOf(lagMax), constant(2), constant(3), {variable: minISR, plus: 2}} {
			mutate(func(c *comparison) { c.right = bound })
		}
		mutate(func(c *comparison) { c.left = replicaCount })
	case shrinkTest:
		for _, v := range operands {
			mutate(func(c *comparison) { c.left = v })
			mutate(func(c *comparison) { c.subtrahend = v })
		}
	default:
		for _, v := range operands {
			mutate(func(c *comparison) { c.left = v })
			mutate(func(c *comparison) { c.right.variable = v })
		}
	}
	return slices.DeleteFunc(mutants, func(c comparison) bool { return c == correct || c.isTrivial() })
}

// extraShrinkComparisons returns further wrong tests for removing a follower from the ISR. They
// change more than one part, or replace LAG_MAX with MIN_ISR or with a constant: a round number, the
// value in the course's example, or one of Kafka's defaults.
func extraShrinkComparisons() []comparison {
	wrong := []comparison{
		{left: lastCaughtUpTime, subtrahend: now, operator: greater, right: termOf(lagMax)},
		{left: now, subtrahend: lastCaughtUpTime, operator: greater, right: termOf(minISR)},
		{left: now, subtrahend: lastFetchTime, operator: greaterOrEqual, right: termOf(lagMax)},
	}
	for _, millis := range []int64{0, 2, 5, 10, 100, 500, 1000, 4000, 10_000, 30_000} {
		wrong = append(wrong, comparison{left: now, subtrahend: lastCaughtUpTime, operator: greater, right: constant(millis)})
	}
	return wrong
}
