package main

import (
	"math"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/limits"
	"isrgrade/reference"
)

// A drawer draws one random trace. It shares no code with gen's scripts, so that it does not share their habits
// either: it proposes any command, and keeps those that the input validator accepts.
type drawer struct {
	gen.Rand
	limits    limits.Limits
	config    reference.Config
	validator reference.Validator
	now       int64
	unit      int64   // a usual duration
	records   int64   // a usual number of records
	deadlines []int64 // times at which a rule may begin to apply
	// rarity is the n in "one value in n is unusual". Unusual values mostly lead to refusals, so a trace
	// reaches deep states only if it has few of them.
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
	// Each trace favours other commands, as in swarm testing.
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

// weight favours the commands without which little happens or little is seen.
func weight(verb string) int {
	return max(1, map[string]int{"FETCH": 4, "STATUS": 2, "ANSWER": 2, "START": 2}[verb])
}

func pick[T any](d *drawer, from ...T) T { return gen.Pick(d.Rand, from) }

func (d *drawer) unusual() bool { return d.OneIn(d.rarity) }

// upTo returns a number from 0 to n.
func (d *drawer) upTo(n int64) int64 { return int64(d.Below(int(min(n, math.MaxInt64-1)) + 1)) }

// magnitude returns a number that is small, or near a boundary of an integer type, or near the limit.
func (d *drawer) magnitude(quantity limits.Quantity) int64 {
	bound := pick[int64](d, 3, 12, 12, 40, 300, 5000, 1<<36, 1<<58, math.MaxInt64)
	return d.upTo(min(bound, d.limits[quantity]))
}

// near returns one of the values or a neighbour of it, but no negative number.
func (d *drawer) near(values ...int64) int64 {
	return max(0, pick(d, values...)+pick[int64](d, 0, 0, 0, -1, 1))
}

// duration returns a duration, and remembers when it ends if it begins now.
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

// wait lets time pass, often up to a deadline or to the end of LAG_MAX, which is the unit.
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
