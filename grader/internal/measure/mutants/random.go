package main

import (
	"math"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/limits"
	"isrgrade/reference"
)

// A drawer generates one random trace. It proposes arbitrary commands, and keeps those that the track's input validator
// accepts. It deliberately does not use the trace generator of package gen, so that it can produce traces that gen would
// never produce.
type drawer struct {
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
		d := &drawer{Rand: random, limits: limits.Of(track.ID), validator: track.NewLedger()}
		trace := d.draw(track)
		if limits.Exceeded(track.ID, trace) == nil {
			return trace
		}
	}
}

func (d *drawer) draw(track *cases.Track) *cases.Trace {
	d.unit, d.records = d.magnitude(limits.Time)/8, max(1, d.magnitude(limits.Offset)/16)
	d.rarity = pick(d, 3, 8, 30)
	d.now = pick(d, 0, 0, d.magnitude(limits.Time)/2)
	propose := d.begin(track.ID)
	d.validator.Begin(&d.config)
	// Give each kind of command a random weight for this trace, so that different traces stress different commands (as in
	// swarm testing). A verb occurs in the list as often as its weight says.
	var verbs []string
	for _, verb := range track.Grammar.Verbs {
		verbs = append(verbs, slices.Repeat([]string{verb.Name}, pick(d, 1, 2, 6)*weight(verb.Name))...)
	}
	var commands []reference.Command
	length := 1 + d.Below(pick(d, 12, 50, 50, 100))
	for tries := 0; len(commands) < length && tries < 10*length; tries++ {
		command := propose(gen.Pick(d.Rand, verbs))
		command.Time = d.now
		if d.validator.Check(&command) != nil {
			continue
		}
		d.validator.Take(&command)
		commands = append(commands, command)
		d.wait()
	}
	return cases.NewTrace(track.Model, d.config, commands)
}

// weight returns how often a kind of command is proposed, relative to the others. It favours the commands that a trace needs
// in order to make progress, such as FETCH, or to print its state (STATUS).
func weight(verb string) int {
	return max(1, map[string]int{"FETCH": 4, "STATUS": 2, "ANSWER": 2, "START": 2}[verb])
}

func pick[T any](d *drawer, from ...T) T { return gen.Pick(d.Rand, from) }

func (d *drawer) unusual() bool { return d.OneIn(d.rarity) }

// upTo returns a number from 0 to n.
func (d *drawer) upTo(n int64) int64 { return int64(d.Below(int(min(n, math.MaxInt64-1)) + 1)) }

// magnitude returns a random value for a quantity such as a time or an offset. It first picks an upper bound, so that small
// values, values beyond 32 or 53 bits, and values up to the handout's limit all occur.
func (d *drawer) magnitude(quantity limits.Quantity) int64 {
	bound := pick[int64](d, 3, 12, 12, 40, 300, 5000, 1<<36, 1<<58, math.MaxInt64)
	return d.upTo(min(bound, d.limits[quantity]))
}

// near picks one of the values, and sometimes adds or subtracts 1. The result is never negative.
func (d *drawer) near(values ...int64) int64 {
	return max(0, pick(d, values...)+pick[int64](d, 0, 0, 0, -1, 1))
}

// duration returns a random timeout in ms for a command at the current time. It adds the time at which the timeout expires to
// d.deadlines, so that a later command can be placed at that time.
func (d *drawer) duration() int64 {
	ms := pick(d, 0, d.unit, d.upTo(d.unit), d.upTo(4*d.unit+9), d.magnitude(limits.Time), max(0, d.deadline()-d.now))
	d.deadlines = append(d.deadlines, d.now+ms)
	return ms
}

func (d *drawer) deadline() int64 {
	if len(d.deadlines) == 0 {
		return d.now
	}
	return pick(d, d.deadlines[max(0, len(d.deadlines)-8):]...)
}

// wait advances the clock after a command. The step is usually small, but sometimes the clock jumps to within 1 ms of a
// recent deadline, to test the rules at their boundaries. The time LAG_MAX (d.unit) after each command counts as a deadline.
func (d *drawer) wait() {
	d.deadlines = append(d.deadlines, d.now+d.unit)
	next := d.now + pick(d, 0, 0, 1, d.upTo(d.unit/8+2))
	if d.OneIn(6) {
		next = max(d.now, d.near(d.deadline()))
	}
	if next <= d.limits[limits.Time] {
		d.now = next
	}
}

// count returns a number of records to append.
func (d *drawer) count() int64 { return pick(d, 1, 1, 2, d.records, 1+d.upTo(d.records)) }

func (d *drawer) brokerIDs() []int64 {
	var ids []int64
	count := pick(d, 1, 2, 2, 2, 3, 3, 3, 4, 4, 5, d.Between(1, int(d.limits[limits.Brokers])))
	for len(ids) < count {
		if id := d.magnitude(limits.BrokerID); !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

func (d *drawer) broker() int { return d.Below(len(d.config.Brokers)) }

func (d *drawer) minISR(brokers int) int { return d.Between(1, pick(d, brokers, min(2, brokers))) }
