package edits

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// operator is a comparison operator, stored as the set of outcomes for which it is true. For
// example, >= is greater|equal.
type operator uint8

const (
	less operator = 1 << iota
	equal
	greater

	never  operator = 0
	always          = less | equal | greater
)

func (o operator) String() string { return [...]string{"", "<", "==", "<=", ">", "!=", ">=", ""}[o] }

// comparison represents the expression "(left - minus) operator right", such as "now -
// lastCaughtUpTime > LAG_MAX". If nothing is subtracted, minus is the variable zero.
type comparison struct {
	left, minus variable
	operator    operator
	right       term
}

func (c comparison) holds(in *scope) bool {
	left, right := in.value(term{c.left, 0}), in.value(c.right)
	if c.minus != zero {
		left -= in.value(term{c.minus, 0})
	}
	switch {
	case left < right:
		return c.operator&less != 0
	case left > right:
		return c.operator&greater != 0
	}
	return c.operator&equal != 0
}

func (c comparison) String() string {
	if c.minus != zero {
		return fmt.Sprintf("%s - %s %s %s", c.left, c.minus, c.operator, c.right)
	}
	return fmt.Sprintf("%s %s %s", c.left, c.operator, c.right)
}

// The comparisons in the correct rules, as indices in code.tests. The first two select the first
// and the second branch of the caught-up rule.
const (
	testFirst = iota
	testSecond
	testJoin
	testShrink
	testWrites
	numTests
)

func lessonTests() [numTests]comparison {
	return [...]comparison{
		testFirst:  {offset, zero, greater | equal, term{leaderLEO, 0}},
		testSecond: {offset, zero, greater | equal, term{fetchLeaderLEO, 0}},
		testJoin:   {followerLEO, zero, greater | equal, term{highWatermark, 0}},
		testShrink: {now, caughtUpTime, greater, term{lagMax, 0}},
		testWrites: {isrSize, zero, greater | equal, term{minISR, 0}},
	}
}

// test describes one comparison in the correct rules. The fields did and do say what happens when
// the comparison is true: did completes the phrase "as if it ...", and do completes "It should
// ...".
type test struct {
	rule, field string
	did, do     string
	install     func(c *code, r *isr.Rules)
}

func testAt(site int) test {
	caughtUp := func(c *code, r *isr.Rules) { r.CaughtUp = c.caughtUp }
	switch site {
	case testFirst:
		return test{ruleCaughtUp, "CaughtUp", "took the first branch of the caught-up rule", "take it", caughtUp}
	case testSecond:
		return test{ruleCaughtUp, "CaughtUp", "took the second branch of the caught-up rule", "take it", caughtUp}
	case testJoin:
		return test{ruleJoin, "Joins", "let a fetching follower rejoin the ISR", "let it rejoin", func(c *code, r *isr.Rules) { r.Joins = c.joins }}
	case testShrink:
		return test{ruleShrink, "Leaves", "removed a follower from the ISR at STATUS", "remove it", func(c *code, r *isr.Rules) { r.Leaves = c.leaves }}
	}
	return test{ruleWrites, "AcceptsWrites", "accepted writes", "accept them", func(c *code, r *isr.Rules) { r.AcceptsWrites = c.acceptsWrites }}
}

// comparisonEdit replaces one comparison in the correct rules with another.
type comparisonEdit struct {
	site int
	to   comparison
}

func (e comparisonEdit) field() string { return testAt(e.site).field }

func (e comparisonEdit) apply(r *isr.Rules) {
	c := codeOf(r)
	c.tests[e.site] = e.to
	testAt(e.site).install(c, r)
}

func (e comparisonEdit) describe() reference.Edit {
	site, right := testAt(e.site), lessonTests()[e.site]
	d := reference.Edit{
		Rule: site.rule, Does: fmt.Sprintf("it %s when %s", site.did, e.to),
		Should: fmt.Sprintf("It should %s when %s.", site.do, right), Prior: possible,
	}
	switch to := e.to; {
	case to.operator == always:
		d.Does, d.Effect = "it always "+site.did, true
		if e.site == testSecond {
			d.Does += " when the first does not apply"
		}
	case to.operator == never:
		d.Does, d.Effect, d.MayBeCopy = "it never "+site.did, true, e.site == testShrink || e.site == testJoin
	case to.operator != right.operator:
		d.Prior = plausible
	case to.right.plus != 0 || to.left == zero || to.right.variable == zero || to.left.isTime() != to.right.isTime() || to.left == to.minus:
		d.Prior = rare
	}
	return d
}

func comparisonEdits() []edit {
	stateVariables := []variable{zero, now, leaderLEO, highWatermark, followerLEO, caughtUpTime, fetchTime, fetchLeaderLEO}
	var all []edit
	for site, right := range lessonTests() {
		add := func(change func(*comparison)) {
			to := right
			if change(&to); to != right && to.right != (term{to.left, 0}) && (to.left != to.minus || to.left == zero) {
				all = append(all, comparisonEdit{site, to})
			}
		}
		for o := never; o <= always; o++ {
			add(func(c *comparison) { c.operator = o })
		}
		for _, n := range []int64{-1, 1} {
			add(func(c *comparison) { c.right.plus = n })
		}
		if site == testWrites {
			for _, limit := range []term{{replicaCount, 0}, {lagMax, 0}, {zero, 2}, {zero, 3}, {minISR, 2}} {
				add(func(c *comparison) { c.right = limit })
			}
			add(func(c *comparison) { c.left = replicaCount })
			continue
		}
		for _, v := range stateVariables {
			add(func(c *comparison) { c.left = v })
			if site == testShrink {
				add(func(c *comparison) { c.minus = v })
			} else {
				add(func(c *comparison) { c.right.variable = v })
			}
		}
	}
	return append(all, shrinkEdits()...)
}

// shrinkEdits returns further edits of the comparison that removes a follower from the ISR. They
// change more than one operand, or replace LAG_MAX with a constant: a round number, the value in
// the course's example, or one of Kafka's defaults.
func shrinkEdits() []edit {
	all := []edit{
		comparisonEdit{testShrink, comparison{caughtUpTime, now, greater, term{lagMax, 0}}},
		comparisonEdit{testShrink, comparison{now, caughtUpTime, greater, term{minISR, 0}}},
		comparisonEdit{testShrink, comparison{now, fetchTime, greater | equal, term{lagMax, 0}}},
	}
	for _, limit := range []int64{0, 2, 5, 10, 100, 500, 1000, 4000, 10_000, 30_000} {
		all = append(all, comparisonEdit{testShrink, comparison{now, caughtUpTime, greater, term{zero, limit}}})
	}
	return all
}
