package edits

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// This file generates the edits that get one assignment wrong, such as storing the HW instead of the fetch offset in
// the follower's LEO. For each of correctAssignments it generates the versions with another value, another target or
// another operator. The operands are defined in variables.go: a term is a variable plus a constant. interpreter.go
// interprets the edited rules.

// assignOp is how an assignment combines the target's old value with the new value.
type assignOp uint8

const (
	opSkip  assignOp = iota // keep the old value
	opSet                   // take the new value
	opAdd                   // take the sum
	opRaise                 // take the larger one
	opLower                 // take the smaller one
)

func (op assignOp) combine(old, value int64) int64 {
	switch op {
	case opSet:
		return value
	case opAdd:
		return old + value
	case opRaise:
		return max(old, value)
	case opLower:
		return min(old, value)
	}
	return old
}

type assignment struct {
	target variable
	op     assignOp
	value  term
	when   placement // at which point of a FETCH the assignment runs; only moveEdit changes this
}

// perform executes the assignment. It evaluates a.value in env, combines the result with the old value of a.target as
// a.op says, and stores it in a.target. The target is a variable of either the leader's state or the given follower.
func (a assignment) perform(env *scope, follower *isr.Replica) {
	target := a.target.address(env.state, follower)
	*target = a.op.combine(*target, env.eval(a.value))
}

// infinitive describes the assignment for the sentence of a report that says what the program should do. The phrase
// completes "It should ...", as in "store the fetch offset in the follower's LEO".
func (a assignment) infinitive() string {
	formats := [...]string{opSet: "store %s in %s", opAdd: "add %s to %s", opRaise: "raise %[2]s to %[1]s", opLower: "lower %[2]s to %[1]s"}
	return fmt.Sprintf(formats[a.op], a.value, a.target)
}

// pastTense describes the assignment for the sentence of a report that says what the program did. The phrase completes
// "it ...", as in "stored the HW in the follower's LEO".
func (a assignment) pastTense() string {
	formats := [...]string{opSet: "stored %s in %s", opAdd: "added %s to %s", opRaise: "raised %[2]s to %[1]s", opLower: "lowered %[2]s to %[1]s"}
	return fmt.Sprintf(formats[a.op], a.value, a.target)
}

// assignmentSite identifies one of the places where the rules make an assignment.
type assignmentSite int

const (
	// The outcomes of the caught-up rule, which updates a fetching follower's lastCaughtUpTime. Its
	// first branch applies if the follower is caught up now, and its second if it was caught up at
	// its previous fetch.
	storeInFirstBranch assignmentSite = iota
	storeInSecondBranch
	storeInNeitherBranch

	// The assignments that follow the caught-up rule in every FETCH.
	storeFollowerLEO
	storeLastFetchLEO
	storeLastFetchTime

	storeLeaderLEO // the assignment that grows the leader's log at an APPEND
	numAssignmentSites
)

var correctAssignments = [numAssignmentSites]assignment{
	storeInFirstBranch:   {target: lastCaughtUpTime, op: opRaise, value: termOf(now)},
	storeInSecondBranch:  {target: lastCaughtUpTime, op: opRaise, value: termOf(lastFetchTime)},
	storeInNeitherBranch: {target: lastCaughtUpTime, op: opSkip},
	storeFollowerLEO:     {target: followerLEO, op: opSet, value: termOf(fetchOffset)},
	storeLastFetchLEO:    {target: lastFetchLeaderLEO, op: opSet, value: termOf(leaderLEO)},
	storeLastFetchTime:   {target: lastFetchTime, op: opSet, value: termOf(now)},
	storeLeaderLEO:       {target: leaderLEO, op: opAdd, value: termOf(recordCount)},
}

var assignmentSites = [numAssignmentSites]struct {
	rule  string // the id of the rule that the site belongs to, for reference.Edit.Rule
	field string // the field of isr.Rules that makes the assignment
	where string // the phrase by which a report refers to the site
}{
	storeInFirstBranch:   {rule: ruleCaughtUp, field: "CaughtUp", where: "in the first branch of the caught-up rule"},
	storeInSecondBranch:  {rule: ruleCaughtUp, field: "CaughtUp", where: "in the second branch of the caught-up rule"},
	storeInNeitherBranch: {rule: ruleCaughtUp, field: "CaughtUp", where: "when neither branch of the caught-up rule applies"},
	storeFollowerLEO:     {rule: ruleLEO, field: "FollowerLEO", where: "after a FETCH"},
	storeLastFetchLEO:    {rule: ruleLastFetch, field: "Remember", where: "after a FETCH"},
	storeLastFetchTime:   {rule: ruleLastFetch, field: "Remember", where: "after a FETCH"},
	storeLeaderLEO:       {rule: ruleAppend, field: "Grow", where: "at an APPEND"},
}

// assignmentEdit replaces the correct assignment at a site with a wrong one.
type assignmentEdit struct {
	site  assignmentSite
	wrong assignment
}

func (e assignmentEdit) field() string { return assignmentSites[e.site].field }

func (e assignmentEdit) apply(r *isr.Rules) {
	p := interpreterOf(r)
	p.assignments[e.site] = e.wrong
	p.install(r, e.field())
}

func (e assignmentEdit) describe() reference.Edit {
	site, correct := assignmentSites[e.site], correctAssignments[e.site]
	d := reference.Edit{Rule: site.rule, Prior: e.prior()}
	if e.site == storeInNeitherBranch {
		d.Does = fmt.Sprintf("it %s %s", e.wrong.pastTense(), site.where)
		d.Should = "It should leave lastCaughtUpTime as it is."
		return d
	}
	d.Should = fmt.Sprintf("It should %s.", correct.infinitive())
	if e.wrong.op == opSkip {
		d.Does = fmt.Sprintf("%s it did not change %s", site.where, correct.target)
		// A program that updates only a copy of the follower's state also seems to leave the follower's LEO unchanged.
		d.MayBeCopy = e.site == storeFollowerLEO
		return d
	}
	d.Does = fmt.Sprintf("%s it %s", site.where, e.wrong.pastTense())
	if e.wrong.value.variable == followerLEO {
		d.Does = strings.Replace(d.Does, followerLEO.String(), "the follower's previous LEO", 1)
	}
	if e.wrong.target != correct.target {
		d.Does += ", not " + correct.target.String()
	}
	return d
}

// prior estimates how likely a student is to make the edit.
func (e assignmentEdit) prior() int {
	wrong, correct := e.wrong, correctAssignments[e.site]
	addsMinOrMax := wrong.op != correct.op && (wrong.op == opLower || wrong.op == opRaise)
	mixesUnits := wrong.value.variable.isTime() != correct.value.variable.isTime()
	switch {
	case e.site == storeInNeitherBranch:
		return priorPossible
	case wrong.op == opSkip:
		return priorCommon
	case wrong.target != correct.target || wrong.value.variable == zero || addsMinOrMax || mixesUnits:
		return priorRare
	case wrong.value.variable != correct.value.variable:
		return priorPlausible
	}
	return priorPossible
}

func assignmentEdits() []edit {
	var edits []edit
	for site := range numAssignmentSites {
		for _, wrong := range mutateAssignment(site) {
			edits = append(edits, assignmentEdit{site, wrong})
		}
	}
	return edits
}

// mutateAssignment returns wrong versions of the correct assignment at the given site. Each is a small change, such as
// another value or another target.
func mutateAssignment(site assignmentSite) []assignment {
	correct := correctAssignments[site]
	var mutants []assignment
	mutate := func(change func(*assignment)) {
		mutant := correct
		change(&mutant)
		mutants = append(mutants, mutant)
	}
	targets := []variable{leaderLEO, highWatermark, followerLEO, lastCaughtUpTime, lastFetchTime, lastFetchLeaderLEO}
	values := append([]variable{zero, now, fetchOffset}, targets...)
	switch site {
	case storeInNeitherBranch: // the correct rules assign nothing here
		for _, v := range []variable{zero, now, lastFetchTime} {
			mutate(func(a *assignment) { a.op, a.value = opSet, termOf(v) })
		}
		return mutants
	case storeLeaderLEO: // this assignment is made at an APPEND, so no follower's variable can appear in it
		targets, values = nil, []variable{now, leaderLEO}
	}
	// Replacing opRaise with opSet alone would change nothing, because the correct times never decrease. That
	// replacement is therefore generated only here, together with each wrong value.
	for _, v := range values {
		mutate(func(a *assignment) { a.value = termOf(v) })
		if correct.op == opRaise {
			mutate(func(a *assignment) { a.op, a.value = opSet, termOf(v) })
		}
	}
	for _, v := range targets {
		mutate(func(a *assignment) { a.target = v })
	}
	mutate(func(a *assignment) { a.value.plus = -1 })
	mutate(func(a *assignment) { a.value.plus = 1 })
	for op := opSkip; op <= opLower; op++ {
		if op != opSet || correct.op != opRaise {
			mutate(func(a *assignment) { a.op = op })
		}
	}
	return slices.DeleteFunc(mutants, func(a assignment) bool {
		assignsToItself := a.value == termOf(a.target) && a.op != opAdd
		return a == correct || assignsToItself
	})
}

// swapEdit returns an edit that stores the time in lastFetchLeaderLEO, and the leader's LEO in
// lastFetchTime.
func swapEdit() edit {
	description := reference.Edit{
		Rule:   ruleLastFetch,
		Does:   "after a FETCH it stored the current time in lastFetchLeaderLEO, and the leader's LEO in lastFetchTime",
		Should: "It should store the leader's LEO in lastFetchLeaderLEO, and the current time in lastFetchTime.",
		Prior:  priorPlausible,
	}
	return explicitEdit{rulesField: "Remember", description: description, change: func(r *isr.Rules) {
		assignmentEdit{storeLastFetchLEO, assignment{target: lastFetchLeaderLEO, op: opSet, value: termOf(now)}}.apply(r)
		assignmentEdit{storeLastFetchTime, assignment{target: lastFetchTime, op: opSet, value: termOf(leaderLEO)}}.apply(r)
	}}
}
