package edits

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// interpreter executes the rules of the isr track. It holds their comparisons and
// assignments as data, starting from the correct ones. An edit, which models a small slip by a
// student, overwrites one of them, and then installs the method that interprets it in place of the
// original function in isr.Rules. All edits of one isr.Rules value share one interpreter, so that two
// edits can change the same rule.
//
// A FETCH is interpreted as follows. The if statement is known as the caught-up rule.
//
//	if offset >= leader's LEO:            raise lastCaughtUpTime to now
//	else if offset >= lastFetchLeaderLEO: raise lastCaughtUpTime to lastFetchTime
//	follower's LEO = offset; lastFetchLeaderLEO = leader's LEO; lastFetchTime = now
type interpreter struct {
	comparisons [numComparisonSites]comparison
	assignments [numAssignmentSites]assignment

	// swapsAppend and swapsFetch are set if the simulated program confuses two numbers when it parses a command: the
	// time and the number of records of an APPEND, or the time and the offset of a FETCH.
	swapsAppend, swapsFetch bool

	// The remaining fields describe the command that is being executed.
	now         int64
	oldFollower isr.Replica // the fetching follower as it was before the FETCH
	branch      branch
}

// branch says which branch a FETCH took in the caught-up rule, the if statement that updates the follower's
// lastCaughtUpTime (see [interpreter]).
type branch uint8

const (
	firstBranch branch = iota
	secondBranch
	neitherBranch
)

// interpreterOf returns the interpreter that belongs to r, and creates it if there is none yet.
func interpreterOf(r *isr.Rules) *interpreter {
	p, found := r.Edited.(*interpreter)
	if !found {
		p = &interpreter{comparisons: correctComparisons, assignments: correctAssignments}
		r.Edited = p
	}
	return p
}

// install sets the named field of r to the method of p that interprets that rule.
func (p *interpreter) install(r *isr.Rules, field string) {
	switch field {
	case "CaughtUp":
		r.CaughtUp = p.caughtUp
	case "Joins":
		r.Joins = p.joins
	case "Leaves":
		r.Leaves = p.leaves
	case "AcceptsWrites":
		r.AcceptsWrites = p.acceptsWrites
	case "FollowerLEO":
		r.FollowerLEO = p.followerLEO
		p.interceptCommands(r)
	case "Remember":
		r.Remember = p.remember
		p.interceptCommands(r)
	case "Grow":
		r.Grow = p.grow
		p.interceptCommands(r)
	}
}

// interceptCommands arranges for p.beginCommand to be called on each APPEND and FETCH before any
// rule runs.
func (p *interpreter) interceptCommands(r *isr.Rules) {
	if r.Intercept == nil {
		r.Intercept = p.beginCommand
		r.Steps.Append = steplist.Prepend(r.Steps.Append, isr.InterceptCommand)
		r.Steps.Fetch = steplist.Prepend(r.Steps.Fetch, isr.InterceptCommand)
	}
}

// beginCommand runs before the rules at each APPEND and FETCH. It returns the command as the simulated program parses
// it, which may be with two numbers swapped. It also saves in p what later rules need but do not receive as arguments,
// and performs the assignments that an edit has moved before the caught-up rule.
func (p *interpreter) beginCommand(s *isr.State, command isr.Command) isr.Command {
	switch {
	case command.Kind == isr.Append && p.swapsAppend:
		command.Time, command.Records = command.Records, command.Time
	case command.Kind == isr.Fetch && p.swapsFetch:
		command.Time, command.Offset = command.Offset, command.Time
	}
	p.now = command.Time
	if command.Kind != isr.Fetch {
		return command
	}
	f := &s.Replicas[command.Follower]
	p.oldFollower = *f
	env := scope{state: s, follower: f, now: command.Time, fetchOffset: command.Offset}
	for _, site := range [...]assignmentSite{storeFollowerLEO, storeLastFetchLEO, storeLastFetchTime} {
		if a := p.assignments[site]; a.when == beforeCaughtUpRule {
			a.perform(&env, f)
		}
	}
	p.branch = p.chooseBranch(&env)
	return command
}

func (p *interpreter) chooseBranch(env *scope) branch {
	switch {
	case p.comparisons[firstBranchTest].holds(env):
		return firstBranch
	case p.comparisons[secondBranchTest].holds(env):
		return secondBranch
	}
	return neitherBranch
}

// recordFetch performs one of the three assignments that follow the caught-up rule in a FETCH, unless an edit has moved
// it to a place that this FETCH does not reach. The assignment reads the follower's values from before the FETCH, so
// the order of the three does not matter. The exception is lastCaughtUpTime, which it reads as currently stored.
func (p *interpreter) recordFetch(s *isr.State, follower int, offset int64, site assignmentSite) {
	f := &s.Replicas[follower]
	p.oldFollower.LastCaughtUpTime = f.LastCaughtUpTime
	if a := p.assignments[site]; a.when.appliesAfter(p.branch, &p.oldFollower, offset) {
		a.perform(&scope{state: s, follower: &p.oldFollower, now: p.now, fetchOffset: offset}, f)
	}
}

// Each of the following methods implements the field of isr.Rules that has the same name.

func (p *interpreter) caughtUp(s *isr.State, follower int, t, offset int64) int64 {
	f := &s.Replicas[follower]
	env := scope{state: s, follower: f, now: t, fetchOffset: offset}
	p.branch = p.chooseBranch(&env)
	sites := [...]assignmentSite{firstBranch: storeInFirstBranch, secondBranch: storeInSecondBranch, neitherBranch: storeInNeitherBranch}
	p.assignments[sites[p.branch]].perform(&env, f)
	return f.LastCaughtUpTime
}

func (p *interpreter) followerLEO(s *isr.State, follower int, offset int64) int64 {
	p.recordFetch(s, follower, offset, storeFollowerLEO)
	return s.Replicas[follower].LEO
}

func (p *interpreter) remember(s *isr.State, follower int, _, offset int64) {
	p.recordFetch(s, follower, offset, storeLastFetchLEO)
	p.recordFetch(s, follower, offset, storeLastFetchTime)
}

func (p *interpreter) grow(leo, n int64) int64 {
	s := isr.State{Replicas: []isr.Replica{isr.Leader: {LEO: leo}}}
	p.assignments[storeLeaderLEO].perform(&scope{state: &s, now: p.now, recordCount: n}, nil)
	return s.LeaderLEO()
}

func (p *interpreter) joins(c *isr.Config, s *isr.State, follower int, t int64) bool {
	env := scope{config: c, state: s, follower: &s.Replicas[follower], now: t}
	return p.comparisons[joinTest].holds(&env)
}

func (p *interpreter) leaves(c *isr.Config, s *isr.State, replica int, t int64) bool {
	env := scope{config: c, state: s, follower: &s.Replicas[replica], now: t}
	return replica != isr.Leader && p.comparisons[shrinkTest].holds(&env)
}

func (p *interpreter) acceptsWrites(c *isr.Config, size int) bool {
	return p.comparisons[writesTest].holds(&scope{config: c, isrSize: int64(size)})
}
