package isr

import (
	"math/rand/v2"
	"slices"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/internal/testing/gate"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr"
)

// stateVector is a state of the bounded model as distances behind the leader's LEO and ages: first
// the HW, then five fields per follower.
type stateVector [11]int64

func vectorOf(s *isr.State, now int64) stateVector {
	leo := s.LeaderLEO()
	m := stateVector{leo - s.HW}
	for i, r := range s.Replicas[1:] {
		in := int64(0)
		if r.InISR {
			in = 1
		}
		copy(m[1+5*i:], []int64{leo - r.LEO, min(leo-r.LastFetchLeaderLEO, 2), min(now-r.LastCaughtUpTime, 3), min(now-r.LastFetchTime, 3), in})
	}
	return m
}

// fault adds delta to one field of the state after one transition of the correct program.
type fault struct {
	before  stateVector
	command isr.Command // its Time is 0 and its Offset a distance
	field   int         // index in stateVector
	delta   int64
}

// maxValue returns the largest value of a field of stateVector.
func maxValue(field int) int64 {
	if field == 0 {
		return 2
	}
	return [...]int64{2, 2, 3, 3, 1}[(field-1)%5]
}

func relativeTo(command isr.Command, leo int64) isr.Command {
	command.Time = 0
	if command.Kind == isr.Fetch {
		command.Offset = leo - command.Offset
	}
	return command
}

// step runs the command with the correct rules, and corrupts the state if this is the faulty
// transition.
func (f *fault) step(c *isr.Config, s *isr.State, command isr.Command, reply *isr.Reply) bool {
	rules := isr.CorrectRules()
	triggered := relativeTo(command, s.LeaderLEO()) == f.command && vectorOf(s, command.Time) == f.before
	replied := rules.Step(c, s, command, reply)
	if triggered {
		f.corrupt(s, command.Time)
	}
	return replied
}

// corrupt changes the field, unless the new value is out of range.
func (f *fault) corrupt(s *isr.State, now int64) {
	value := vectorOf(s, now)[f.field] + f.delta
	if value < 0 || value > maxValue(f.field) {
		return
	}
	if f.field == 0 {
		s.HW = s.LeaderLEO() - value
		return
	}
	r := &s.Replicas[1+(f.field-1)/5]
	switch (f.field - 1) % 5 {
	case 0:
		r.LEO = s.LeaderLEO() - value
	case 1:
		r.LastFetchLeaderLEO = s.LeaderLEO() - value
	case 2:
		r.LastCaughtUpTime = now - value
	case 3:
		r.LastFetchTime = now - value
	default:
		r.InISR = value == 1
	}
}

// showsIn reports whether the fault changes any reply to the commands.
func (f *fault) showsIn(c *isr.Config, commands []isr.Command) bool {
	rules := isr.CorrectRules()
	right, wrong := rules.Begin(c), rules.Begin(c)
	var want, got isr.Reply
	for _, command := range commands {
		replied := rules.Step(c, &right, command, &want)
		if f.step(c, &wrong, command, &got); replied && !sameReply(&want, &got) {
			return true
		}
	}
	return false
}

func sameReply(a, b *isr.Reply) bool {
	return a.LEO == b.LEO && a.HW == b.HW && a.WritesAccepted == b.WritesAccepted && slices.Equal(a.ISR, b.ISR)
}

// randomFault returns a random fault on one of the transitions that the commands take.
func randomFault(random *rand.Rand, c *isr.Config, commands []isr.Command) *fault {
	rules := isr.CorrectRules()
	state := rules.Begin(c)
	faultAt := 10 + random.IntN(min(2_000, len(commands)-10))
	var reply isr.Reply
	for _, command := range commands[:faultAt] {
		rules.Step(c, &state, command, &reply)
	}
	command := commands[faultAt]
	f := &fault{
		before: vectorOf(&state, command.Time), command: relativeTo(command, state.LeaderLEO()),
		field: random.IntN(1 + 5*(len(c.Replicas)-1)),
	}
	f.delta = 1 + random.Int64N(maxValue(f.field))
	if random.IntN(2) == 0 {
		f.delta = -f.delta
	}
	return f
}

// isDetectable reports whether any path in the bounded model exposes the fault after it is
// triggered.
func (f *fault) isDetectable(followers int) bool {
	rules := isr.CorrectRules()
	c := &isr.Config{LagMax: examLagMax, MinISR: 1, Replicas: replicaIDs(followers)}
	right, now := stateOf(c, f.before), int64(1000)
	wrong := right.Clone()
	command := f.command
	if command.Time = now; command.Kind == isr.Fetch {
		command.Offset = right.LeaderLEO() - command.Offset
	}
	var reply isr.Reply
	rules.Step(c, &right, command, &reply)
	f.step(c, &wrong, command, &reply)
	return distinguishable(c, right, wrong, now)
}

// stateOf returns the state for m at time 1000, with the leader's LEO at 1000.
func stateOf(c *isr.Config, m stateVector) isr.State {
	rules := isr.CorrectRules()
	s := rules.Begin(c)
	s.Replicas[0].LEO, s.HW = 1000, 1000-m[0]
	for i := range s.Replicas[1:] {
		n := m[1+5*i:]
		s.Replicas[1+i] = isr.Replica{LEO: 1000 - n[0], LastFetchLeaderLEO: 1000 - n[1], LastCaughtUpTime: 1000 - n[2], LastFetchTime: 1000 - n[3], InISR: n[4] == 1}
	}
	return s
}

// distinguishable reports whether some sequence of commands gets different replies from the two
// states. It searches pairs of states breadth-first.
func distinguishable(c *isr.Config, right, wrong isr.State, now int64) bool {
	type pair struct {
		right, wrong isr.State
		now          int64
	}
	rules := isr.CorrectRules()
	seen := map[[2]stateVector]bool{}
	todo := []pair{{right, wrong, now}}
	for ; len(todo) > 0; todo = todo[1:] {
		at := todo[0]
		for _, command := range smallCommands(len(c.Replicas)-1, at.right.LeaderLEO()) {
			next := pair{at.right.Clone(), at.wrong.Clone(), at.now + command.Time}
			command.Time = next.now
			var want, got isr.Reply
			replied := rules.Step(c, &next.right, command, &want)
			if rules.Step(c, &next.wrong, command, &got); replied && !sameReply(&want, &got) {
				return true
			}
			key := [2]stateVector{vectorOf(&next.right, next.now), vectorOf(&next.wrong, next.now)}
			if key[0] != key[1] && !seen[key] && !exceedsBounds(&next.right) && !exceedsBounds(&next.wrong) {
				seen[key] = true
				todo = append(todo, next)
			}
		}
	}
	return false
}

// The faults are injected into the rules themselves, independently of the tables from which the
// exam is generated.
func TestEvalExamExposesPlantedSingleTransitionFaults(t *testing.T) {
	tier.Eval(t)
	faults := 100 * tier.Scale() // in each model
	exam, allExposed := newExam(t), 0
	for followers := 1; followers <= 2; followers++ {
		traces, random := typedExam(exam, followers), rand.New(rand.NewPCG(tier.SeedFrom(1), uint64(followers)))
		exposed, missed := 0, 0
		for exposed+missed < faults {
			tc := traces[random.IntN(len(traces))]
			switch f := randomFault(random, tc.config, tc.commands); {
			case f.showsInAny(traces):
				exposed++
			case f.isDetectable(followers):
				missed++
			}
		}
		t.Logf("%d followers: %d of %d exposed", followers, exposed, faults)
		allExposed += exposed
	}
	sample := gate.Sample{Seed: tier.SeedFrom(1)}.With("scale", tier.Scale(), 1)
	if err := sample.Check("exam/isr", allExposed, 2*faults); err != nil {
		t.Error(err)
	}
}

// typedTrace is a trace converted to the track's own types.
type typedTrace struct {
	config   *isr.Config
	commands []isr.Command
}

// typedExam returns the exam's traces for one model, converted once for all faults.
func typedExam(exam gen.Exam, followers int) []typedTrace {
	var all []typedTrace
	for _, tc := range exam.Cases {
		if len(tc.Trace.Config.Brokers)-1 == followers {
			config, commands := typed(tc.Trace)
			all = append(all, typedTrace{config, commands})
		}
	}
	return all
}

func (f *fault) showsInAny(traces []typedTrace) bool {
	return slices.ContainsFunc(traces, func(tc typedTrace) bool { return f.showsIn(tc.config, tc.commands) })
}
