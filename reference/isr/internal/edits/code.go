// Package edits generates small changes to the correct rules of the isr track, which the course
// lesson gives as pseudo-code. An edit changes an operand, an operator, the target of an
// assignment, or the position of a statement. Each edit is a data value, from which both its
// behaviour and its description are derived.
//
// The diagnosis uses the edits as decoys, which are wrong rules that keep a merely similar mistake
// from being named. It also uses them to say what a program does when no mistake in the catalogue
// explains its output.
package edits

import (
	"fmt"

	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// variable is a number that the pseudo-code can name.
type variable uint8

const (
	zero variable = iota
	now
	offset
	records
	leaderLEO
	highWatermark
	followerLEO
	caughtUpTime
	fetchTime
	fetchLeaderLEO
	lagMax
	minISR
	isrSize
	replicaCount
)

func (v variable) String() string {
	return [...]string{
		"0", "the current time", "the fetch offset", "the number of records", "the leader's LEO", "the HW", "the follower's LEO",
		"lastCaughtUpTime", "lastFetchTime", "lastFetchLeaderLEO", "LAG_MAX", "MIN_ISR", "the size of the ISR", "the number of replicas",
	}[v]
}

func (v variable) isTime() bool {
	return v == now || v == caughtUpTime || v == fetchTime || v == lagMax
}

// term is a variable plus a constant.
type term struct {
	variable
	plus int64
}

func (t term) String() string {
	switch {
	case t.variable == zero:
		return fmt.Sprint(t.plus)
	case t.plus == 0:
		return t.variable.String()
	case t.plus < 0:
		return fmt.Sprintf("%s minus %d", t.variable, -t.plus)
	}
	return fmt.Sprintf("%s plus %d", t.variable, t.plus)
}

// scope holds the values that variables refer to. Each rule sets only the fields that it knows.
type scope struct {
	config   *isr.Config
	state    *isr.State
	follower *isr.Replica
	time     int64
	argument int64 // the offset, the number of records, or the size of the ISR
}

func (s *scope) value(t term) int64 {
	switch t.variable {
	case zero:
		return t.plus
	case now:
		return s.time + t.plus
	case offset, records, isrSize:
		return s.argument + t.plus
	case lagMax:
		return s.config.LagMax + t.plus
	case minISR:
		return int64(s.config.MinISR) + t.plus
	case replicaCount:
		return int64(len(s.config.Replicas)) + t.plus
	}
	return *stored(t.variable, s.state, s.follower) + t.plus
}

// stored returns the address of a variable of the state.
func stored(v variable, s *isr.State, f *isr.Replica) *int64 {
	switch v {
	case leaderLEO:
		return &s.Replicas[isr.Leader].LEO
	case highWatermark:
		return &s.HW
	case followerLEO:
		return &f.LEO
	case caughtUpTime:
		return &f.LastCaughtUpTime
	case fetchTime:
		return &f.LastFetchTime
	}
	return &f.LastFetchLeaderLEO
}

// branches is a bit set of outcomes of the caught-up rule. That rule takes its first branch if the
// fetch offset has reached the leader's LEO, and otherwise its second branch if the offset has
// reached lastFetchLeaderLEO.
type branches uint8

const (
	firstBranch branches = 1 << iota
	secondBranch
	noBranch
)

// code holds the comparisons and assignments of one simulated program: the correct ones, as
// modified by the program's edits. All edits of a program share one code value, so that two edits
// can change the same rule.
type code struct {
	tests     [numTests]comparison
	stores    [numStores]assignment
	watermark watermark
	swapped   [isr.Status]bool // for each isr.Kind, whether its time and last argument are swapped

	// The remaining fields describe the command that is being executed.
	command isr.Command
	before  isr.Replica // the state of the fetching follower before the FETCH
	branch  branches
}

func codeOf(r *isr.Rules) *code {
	c, found := r.Edited.(*code)
	if !found {
		c = &code{tests: lessonTests(), stores: lessonStores(), watermark: lessonWatermark()}
		r.Edited = c
	}
	return c
}

// intercept arranges for c.read to be called on each APPEND and FETCH before any rule runs.
func (c *code) intercept(r *isr.Rules) {
	if r.Intercept == nil {
		r.Intercept = c.read
		r.Steps.Append = steplist.Prepend(r.Steps.Append, isr.InterceptCommand)
		r.Steps.Fetch = steplist.Prepend(r.Steps.Fetch, isr.InterceptCommand)
	}
}

func (c *code) read(s *isr.State, command isr.Command) isr.Command {
	switch {
	case !c.swapped[command.Kind]:
	case command.Kind == isr.Append:
		command.Time, command.Records = command.Records, command.Time
	default:
		command.Time, command.Offset = command.Offset, command.Time
	}
	if c.command = command; command.Kind != isr.Fetch {
		return command
	}
	f := &s.Replicas[command.Follower]
	c.before = *f
	in := scope{state: s, follower: f, time: command.Time, argument: command.Offset}
	for _, one := range c.stores[storeLEO : storeFetchTime+1] {
		if one.when == beforeRule {
			one.perform(&in, f)
		}
	}
	c.branch = c.branchOf(&in)
	return command
}

func (c *code) branchOf(in *scope) branches {
	switch {
	case c.tests[testFirst].holds(in):
		return firstBranch
	case c.tests[testSecond].holds(in):
		return secondBranch
	}
	return noBranch
}

// The following methods have the signatures of the fields of isr.Rules.

func (c *code) caughtUp(s *isr.State, follower int, t, offset int64) int64 {
	f := &s.Replicas[follower]
	in := scope{state: s, follower: f, time: t, argument: offset}
	c.branch = c.branchOf(&in)
	c.stores[storeFirst+int(c.branch>>1)].perform(&in, f)
	return f.LastCaughtUpTime
}

func (c *code) followerLEO(s *isr.State, follower int, offset int64) int64 {
	c.record(s, follower, offset, c.stores[storeLEO])
	return s.Replicas[follower].LEO
}

func (c *code) remember(s *isr.State, follower int, _, offset int64) {
	c.record(s, follower, offset, c.stores[storeFetchLEO])
	c.record(s, follower, offset, c.stores[storeFetchTime])
}

// record performs one of the assignments that follow the caught-up rule. Each of them reads the
// follower's values from before this fetch, so the order of the assignments does not matter.
func (c *code) record(s *isr.State, follower int, offset int64, a assignment) {
	f := &s.Replicas[follower]
	c.before.LastCaughtUpTime = f.LastCaughtUpTime
	if a.when.applies(c.branch, &c.before, offset) {
		a.perform(&scope{state: s, follower: &c.before, time: c.command.Time, argument: offset}, f)
	}
}

func (c *code) grow(leo, n int64) int64 {
	leader := isr.State{Replicas: []isr.Replica{{LEO: leo}}}
	c.stores[storeAppend].perform(&scope{state: &leader, time: c.command.Time, argument: n}, nil)
	return leader.LeaderLEO()
}

func (c *code) joins(config *isr.Config, s *isr.State, follower int, t int64) bool {
	in := scope{config: config, state: s, follower: &s.Replicas[follower], time: t}
	return c.tests[testJoin].holds(&in)
}

func (c *code) leaves(config *isr.Config, s *isr.State, replica int, t int64) bool {
	in := scope{config: config, state: s, follower: &s.Replicas[replica], time: t}
	return replica != isr.Leader && c.tests[testShrink].holds(&in)
}

func (c *code) acceptsWrites(config *isr.Config, size int) bool {
	return c.tests[testWrites].holds(&scope{config: config, argument: int64(size)})
}
