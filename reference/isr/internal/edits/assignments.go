package edits

import (
	"fmt"
	"strings"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// mode is how an assignment combines the old value and the new one.
type mode uint8

const (
	skip mode = iota
	set
	add
	raise // keep the larger value
	lower // keep the smaller value
)

// place says when, during a FETCH, an assignment is performed. The values 1 to 6 have no constants:
// they are bit sets of type branches, and mean that the assignment is performed only after those
// branches of the caught-up rule.
type place uint8

const (
	everyFetch place = 0
	beforeRule place = iota + 6
	ifMember
	ifOutside
	ifAdvanced
)

func (p place) applies(branch branches, before *isr.Replica, offset int64) bool {
	switch p {
	case everyFetch:
		return true
	case beforeRule: // code.read has already performed the assignment
		return false
	case ifMember, ifOutside:
		return before.InISR == (p == ifMember)
	case ifAdvanced:
		return offset > before.LEO
	}
	return branches(p)&branch != 0
}

func (p place) String() string {
	const rule = " of the caught-up rule"
	return [...]string{
		"on every FETCH", "only in the first branch" + rule, "only in the second branch" + rule, "only when a branch" + rule + " applies",
		"only when neither branch" + rule + " applies", "in every case but the second branch" + rule, "in every case but the first branch" + rule,
		"before applying the caught-up rule", "only for a follower in the ISR", "only for a follower outside the ISR",
		"only when the fetch offset is above the follower's LEO",
	}[p]
}

type assignment struct {
	target variable
	mode   mode
	from   term
	when   place
}

// perform carries out the assignment. It looks up the value in the given scope, and stores it in
// the follower f or in the leader's state, depending on the target.
func (a assignment) perform(in *scope, f *isr.Replica) {
	if a.mode == skip {
		return
	}
	switch target, value := stored(a.target, in.state, f), in.value(a.from); a.mode {
	case set:
		*target = value
	case add:
		*target += value
	case raise:
		*target = max(*target, value)
	case lower:
		*target = min(*target, value)
	}
}

// phrase describes the assignment in words. If past is set, the result follows "it" ("stored X in
// Y"); otherwise it follows "It should" ("store X in Y").
func (a assignment) phrase(past bool) string {
	verbs := [...][2]string{
		set: {"store %s in %s", "stored %s in %s"}, add: {"add %s to %s", "added %s to %s"},
		raise: {"raise %[2]s to %[1]s", "raised %[2]s to %[1]s"}, lower: {"lower %[2]s to %[1]s", "lowered %[2]s to %[1]s"},
	}
	return fmt.Sprintf(verbs[a.mode][reference.Bit(past)], a.from, a.target)
}

// The assignments in the correct rules, as indices in code.stores. The first three belong to the
// caught-up rule, and must be in the same order as the constants of type branches.
const (
	storeFirst = iota
	storeSecond
	storeNeither
	storeLEO
	storeFetchLEO
	storeFetchTime
	storeAppend
	numStores
)

func lessonStores() [numStores]assignment {
	return [...]assignment{
		storeFirst:     {target: caughtUpTime, mode: raise, from: term{now, 0}},
		storeSecond:    {target: caughtUpTime, mode: raise, from: term{fetchTime, 0}},
		storeNeither:   {target: caughtUpTime},
		storeLEO:       {target: followerLEO, mode: set, from: term{offset, 0}},
		storeFetchLEO:  {target: fetchLeaderLEO, mode: set, from: term{leaderLEO, 0}},
		storeFetchTime: {target: fetchTime, mode: set, from: term{now, 0}},
		storeAppend:    {target: leaderLEO, mode: add, from: term{records, 0}},
	}
}

// store says where an assignment is in the correct rules: the id of its rule, the field of
// isr.Rules that performs it, and a phrase for descriptions.
type store struct{ rule, field, where string }

func storeAt(site int) store {
	return [...]store{
		storeFirst:     {ruleCaughtUp, "CaughtUp", "in the first branch of the caught-up rule"},
		storeSecond:    {ruleCaughtUp, "CaughtUp", "in the second branch of the caught-up rule"},
		storeNeither:   {ruleCaughtUp, "CaughtUp", "when neither branch of the caught-up rule applies"},
		storeLEO:       {ruleLEO, "FollowerLEO", "after a FETCH"},
		storeFetchLEO:  {ruleLastFetch, "Remember", "after a FETCH"},
		storeFetchTime: {ruleLastFetch, "Remember", "after a FETCH"},
		storeAppend:    {ruleAppend, "Grow", "at an APPEND"},
	}[site]
}

func (c *code) replace(site int, to assignment, r *isr.Rules) {
	c.stores[site] = to
	switch site {
	case storeFirst, storeSecond, storeNeither:
		r.CaughtUp = c.caughtUp
		return
	case storeLEO:
		r.FollowerLEO = c.followerLEO
	case storeAppend:
		r.Grow = c.grow
	default:
		r.Remember = c.remember
	}
	c.intercept(r)
}

// assignmentEdit replaces one assignment in the correct rules with another.
type assignmentEdit struct {
	site int
	to   assignment
}

func (e assignmentEdit) field() string      { return storeAt(e.site).field }
func (e assignmentEdit) apply(r *isr.Rules) { codeOf(r).replace(e.site, e.to, r) }

func (e assignmentEdit) describe() reference.Edit {
	site, right, to := storeAt(e.site), lessonStores()[e.site], e.to
	d := reference.Edit{Rule: site.rule, Prior: possible}
	if right.mode == skip {
		d.Does, d.Should = fmt.Sprintf("it %s %s", to.phrase(true), site.where), "It should leave lastCaughtUpTime as it is."
		return d
	}
	d.Should = fmt.Sprintf("It should %s.", right.phrase(false))
	if to.mode == skip {
		d.Does, d.Prior, d.MayBeCopy = fmt.Sprintf("%s it did not change %s", site.where, right.target), common, e.site == storeLEO
		return d
	}
	d.Does = fmt.Sprintf("%s it %s", site.where, to.phrase(true))
	if to.from.variable == followerLEO {
		d.Does = strings.Replace(d.Does, followerLEO.String(), "the follower's previous LEO", 1)
	}
	switch {
	case to.target != right.target:
		d.Does, d.Prior = fmt.Sprintf("%s, not %s", d.Does, right.target), rare
	case to.mode == lower || to.mode == raise && right.mode != raise || to.from.variable == zero || to.from.isTime() != right.from.isTime():
		d.Prior = rare
	case to.from.variable != right.from.variable:
		d.Prior = plausible
	}
	return d
}

// moveEdit applies to the assignments that normally follow the caught-up rule in every FETCH. It
// moves one or more of them, makes them conditional, or removes them.
type moveEdit struct {
	sites []int
	when  place
	never bool
}

func (e moveEdit) field() string { return storeAt(e.sites[len(e.sites)-1]).field }

func (e moveEdit) apply(r *isr.Rules) {
	c := codeOf(r)
	for _, site := range e.sites {
		to := c.stores[site]
		if to.when = e.when; e.never {
			to.mode = skip
		}
		c.replace(site, to, r)
	}
}

func (e moveEdit) describe() reference.Edit {
	var names []string
	for _, site := range e.sites {
		names = append(names, lessonStores()[site].target.String())
	}
	last, them := len(names)-1, "it"
	list := names[last]
	if last > 0 {
		list, them = strings.Join(names[:last], ", ")+" and "+list, "them"
	}
	d := reference.Edit{
		Rule: storeAt(e.sites[0]).rule, Does: fmt.Sprintf("it stored %s %s", list, e.when),
		Should: fmt.Sprintf("It should store %s on every FETCH, after the caught-up rule.", them), Prior: possible,
	}
	switch {
	case e.never:
		d.Does, d.Prior = "it never stored "+list, plausible
	case e.when == beforeRule:
		d.Prior = common
	case e.when == place(firstBranch|secondBranch) || e.when == place(secondBranch):
		d.Prior = plausible
	case e.when < beforeRule && branches(e.when)&noBranch != 0:
		d.Prior = rare
	}
	return d
}

// swapEdit returns an edit that stores the time in lastFetchLeaderLEO, and the leader's LEO in
// lastFetchTime.
func swapEdit() edit {
	return written{
		"Remember", reference.Edit{
			Rule: ruleLastFetch, Does: "after a FETCH it stored the current time in lastFetchLeaderLEO, and the leader's LEO in lastFetchTime",
			Should: "It should store them the other way round.", Prior: plausible,
		},
		func(r *isr.Rules) {
			codeOf(r).replace(storeFetchLEO, assignment{target: fetchLeaderLEO, mode: set, from: term{now, 0}}, r)
			codeOf(r).replace(storeFetchTime, assignment{target: fetchTime, mode: set, from: term{leaderLEO, 0}}, r)
		},
	}
}

func assignmentEdits() []edit {
	var all []edit
	for site, right := range lessonStores() {
		for _, to := range alternativesTo(site, right) {
			if to != right && (to.from != term{to.target, 0} || to.mode == add) {
				all = append(all, assignmentEdit{site, to})
			}
		}
	}
	for _, sites := range [][]int{
		{storeLEO}, {storeFetchLEO}, {storeFetchTime}, {storeFetchLEO, storeFetchTime}, {storeLEO, storeFetchLEO}, {storeLEO, storeFetchTime},
		{storeLEO, storeFetchLEO, storeFetchTime},
	} {
		for when := everyFetch + 1; when <= ifAdvanced; when++ {
			all = append(all, moveEdit{sites: sites, when: when})
		}
		if len(sites) > 1 {
			all = append(all, moveEdit{sites: sites, never: true})
		}
	}
	return append(all, swapEdit())
}

// alternativesTo returns the assignments that differ from the correct one, right, in one part: the
// value, the target or the mode.
func alternativesTo(site int, right assignment) []assignment {
	if site == storeNeither {
		return []assignment{{caughtUpTime, set, term{zero, 0}, 0}, {caughtUpTime, set, term{now, 0}, 0}, {caughtUpTime, set, term{fetchTime, 0}, 0}}
	}
	values := []variable{zero, now, offset, leaderLEO, highWatermark, followerLEO, caughtUpTime, fetchTime, fetchLeaderLEO}
	targets := []variable{leaderLEO, highWatermark, followerLEO, caughtUpTime, fetchTime, fetchLeaderLEO}
	if site == storeAppend {
		values, targets = []variable{now, leaderLEO}, nil
	}
	var all []assignment
	change := func(change func(*assignment)) {
		to := right
		change(&to)
		all = append(all, to)
	}
	for _, v := range values {
		change(func(a *assignment) { a.from.variable = v })
		if right.mode == raise { // also try the wrong value without max; omitting max alone changes nothing
			change(func(a *assignment) { a.from.variable, a.mode = v, set })
		}
	}
	for _, v := range targets {
		change(func(a *assignment) { a.target = v })
	}
	for _, n := range []int64{-1, 1} {
		change(func(a *assignment) { a.from.plus = n })
	}
	for m := skip; m <= lower; m++ {
		if m != set || right.mode != raise {
			change(func(a *assignment) { a.mode = m })
		}
	}
	return all
}
