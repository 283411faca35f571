package main

import (
	"math"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
	"isrgrade/reference"
)

// A generator generates one random trace. It proposes arbitrary commands, and keeps those that the track's input validator
// accepts. It deliberately does not use the trace generator of package gen, so that it can produce traces that gen would
// never produce.
type generator struct {
	gen.Rand
	limits    limits.Limits
	config    reference.Config
	validator reference.Validator
	now       int64
	unit      int64   // this trace's typical duration in ms, which is also its LAG_MAX
	records   int64   // this trace's typical number of records in an append
	deadlines []int64 // times at which a timeout or LAG_MAX may expire
	// rarity says how seldom a command gets an unusual value, such as a wrong epoch: one time in rarity. The leader mostly
	// refuses such commands, so a trace needs to have few of them to reach states that take many accepted commands.
	rarity int
}

// randomTrace returns a valid trace within the limits of the handout.
func randomTrace(track *cases.Track, random gen.Rand) *cases.Trace {
	for {
		g := &generator{Rand: random, limits: limits.Of(track.ID), validator: track.NewValidator()}
		trace := g.draw(track)
		if limits.Exceeded(track.ID, trace) == nil {
			return trace
		}
	}
}

func (g *generator) draw(track *cases.Track) *cases.Trace {
	g.unit, g.records = g.magnitude(limits.Time)/8, max(1, g.magnitude(limits.Offset)/16)
	g.rarity = g.pick(3, 8, 30)
	g.now = g.pick(0, 0, g.magnitude(limits.Time)/2)
	propose := g.begin(track.ID)
	g.validator.Begin(&g.config)
	// Give each kind of command a random weight for this trace, so that different traces stress different commands (as in
	// swarm testing). A verb occurs in the list as often as its weight says.
	var verbs []string
	for _, verb := range track.Grammar.Verbs {
		verbs = append(verbs, slices.Repeat([]string{verb.Name}, g.pick(1, 2, 6)*weight(verb.Name))...)
	}
	var commands []reference.Command
	length := 1 + g.Below(g.pick(12, 50, 50, 100))
	for tries := 0; len(commands) < length && tries < 10*length; tries++ {
		command := propose(g.Pick(verbs))
		command.Time = g.now
		if g.validator.Check(&command) != nil {
			continue
		}
		g.validator.Take(&command)
		commands = append(commands, command)
		g.wait()
	}
	return cases.NewTrace(track.Model, g.config, commands)
}

// weight returns how often a kind of command is proposed, relative to the others. It favours the commands that a trace needs
// in order to make progress, such as FETCH, or to print its state (STATUS).
func weight(verb string) int {
	return max(1, map[string]int{"FETCH": 4, "STATUS": 2, "ANSWER": 2, "START": 2}[verb])
}

func (g *generator) pick[T any](from ...T) T { return g.Pick(from) }

func (g *generator) unusual() bool { return g.OneIn(g.rarity) }

// upTo returns a number from 0 to n.
func (g *generator) upTo(n int64) int64 { return int64(g.Below(int(min(n, math.MaxInt64-1)) + 1)) }

// magnitude returns a random value for a quantity such as a time or an offset. It first picks an upper bound, so that small
// values, values beyond 32 or 53 bits, and values up to the handout's limit all occur.
func (g *generator) magnitude(quantity limits.Quantity) int64 {
	bound := g.pick[int64](3, 12, 12, 40, 300, 5000, 1<<36, 1<<58, math.MaxInt64)
	return g.upTo(min(bound, g.limits[quantity]))
}

// near picks one of the values, and sometimes adds or subtracts 1. The result is never negative.
func (g *generator) near(values ...int64) int64 {
	return max(0, g.pick(values...)+g.pick[int64](0, 0, 0, -1, 1))
}

// duration returns a random timeout in ms for a command at the current time. It adds the time at which the timeout expires to
// g.deadlines, so that a later command can be placed at that time.
func (g *generator) duration() int64 {
	ms := g.pick(0, g.unit, g.upTo(g.unit), g.upTo(4*g.unit+9), g.magnitude(limits.Time), max(0, g.deadline()-g.now))
	g.deadlines = append(g.deadlines, g.now+ms)
	return ms
}

func (g *generator) deadline() int64 {
	if len(g.deadlines) == 0 {
		return g.now
	}
	return g.pick(g.deadlines[max(0, len(g.deadlines)-8):]...)
}

// wait advances the clock after a command. The step is usually small, but sometimes the clock jumps to within 1 ms of a
// recent deadline, to test the rules at their boundaries. The time LAG_MAX (g.unit) after each command counts as a deadline.
func (g *generator) wait() {
	g.deadlines = append(g.deadlines, g.now+g.unit)
	next := g.now + g.pick(0, 0, 1, g.upTo(g.unit/8+2))
	if g.OneIn(6) {
		next = max(g.now, g.near(g.deadline()))
	}
	if next <= g.limits[limits.Time] {
		g.now = next
	}
}

// count returns a number of records to append.
func (g *generator) count() int64 { return g.pick(1, 1, 2, g.records, 1+g.upTo(g.records)) }

func (g *generator) brokerIDs() []int64 {
	var ids []int64
	count := g.pick(1, 2, 2, 2, 3, 3, 3, 4, 4, 5, g.Between(1, int(g.limits[limits.Brokers])))
	for len(ids) < count {
		if id := g.magnitude(limits.BrokerID); !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

func (g *generator) broker() int { return g.Below(len(g.config.Brokers)) }

func (g *generator) minISR(brokers int) int { return g.Between(1, g.pick(brokers, min(2, brokers))) }
