package failover

import (
	"fmt"
	"slices"

	"isrgrade/reference"
)

// CheckInvariants checks the track's invariants, given the states before and after a command. It
// returns an error that names the first invariant violated. With the correct rules, a valid trace never
// violates one.
func CheckInvariants(c *Config, before, after *State, command Command) error {
	for _, invariant := range invariants {
		if !invariant.holds(c, before, after) {
			return fmt.Errorf("after t=%d: %s", command.Time, invariant.text)
		}
	}
	return nil
}

type invariant struct {
	text  string
	holds func(c *Config, before, after *State) bool
}

// PromiseOfAcks states the track's main invariant: an acknowledged record can be lost only after a
// CRASH or RESTART whose "lost" argument is above 0, or after an unclean election. The other invariants
// support this one.
const PromiseOfAcks = "no acknowledged record is lost without a lost above 0 or an ELECT unclean"

// invariants lists the conditions that hold after every command under the correct rules. The ELR (eligible leader
// replicas) holds brokers that have left the ISR but are still safe to elect, and State.Last is the broker that led
// when the ISR became empty.
var invariants = []invariant{
	{PromiseOfAcks, func(_ *Config, _, after *State) bool {
		// LossExcused is set once a crash has lost records or an operator has asked for an unclean election.
		return after.LossExcused || len(after.Lost) == 0
	}},
	{"the leader is up and in the ISR", func(_ *Config, _, after *State) bool {
		return !after.HasLeader() || after.Brokers[after.Leader].IsLiveMember()
	}},
	{"the epoch never goes back, and increases with each change of leader", func(_ *Config, before, after *State) bool {
		if before.Leader != after.Leader {
			return after.Epoch > before.Epoch
		}
		return after.Epoch >= before.Epoch
	}},
	{"no broker is in both the ISR and the ELR", everyBroker(func(b *Broker) bool { return !b.InISR || !b.Eligible })},
	{"with ELR off the ISR is never empty, and the ELR is always empty", func(c *Config, _, after *State) bool {
		return c.ELR || after.ISRSize() > 0 && after.ELRSize() == 0 && after.Last == Nobody
	}},
	{"with at least MIN_ISR members in the ISR, the ELR is empty", func(c *Config, _, after *State) bool {
		return after.ISRSize() < c.MinISR || after.ELRSize() == 0
	}},
	{"no broker's HW is above its LEO", everyBroker(func(b *Broker) bool { return b.HW <= b.LEO() })},
	{"the leader's HW never goes back while it leads", func(_ *Config, before, after *State) bool {
		if !after.HasLeader() || after.Leader != before.Leader || after.Epoch != before.Epoch {
			return true
		}
		return after.Brokers[after.Leader].HW >= before.Brokers[after.Leader].HW
	}},
	{"below MIN_ISR no request is answered with NONE", func(c *Config, before, after *State) bool {
		belowMinISR := before.ISRSize() < c.MinISR && after.ISRSize() < c.MinISR
		return !belowMinISR || len(after.Acknowledged) == len(before.Acknowledged)
	}},
	{"what is acknowledged stays so, and what is lost was acknowledged and stays lost", func(_ *Config, before, after *State) bool {
		return slices.Equal(before.Acknowledged, after.Acknowledged[:len(before.Acknowledged)]) &&
			containsAll(after.Acknowledged, after.Lost) && containsAll(after.Lost, before.Lost)
	}},
	{"two logs with the same epoch and record at an offset agree below it", logsMatch},
	{"a follower that keeps fetching ends with the leader's log and HW, in the ISR", followersCatchUp},
}

// everyBroker returns an invariant that must hold for each broker after a command.
func everyBroker(holds func(*Broker) bool) func(c *Config, before, after *State) bool {
	return func(_ *Config, _, after *State) bool {
		for i := range after.Brokers {
			if !holds(&after.Brokers[i]) {
				return false
			}
		}
		return true
	}
}

func containsAll(all, some []Record) bool {
	return !slices.ContainsFunc(some, func(r Record) bool { return !slices.Contains(all, r) })
}

func logsMatch(_ *Config, _, after *State) bool {
	for i := range after.Brokers {
		for k := range after.Brokers[:i] {
			if !haveLogMatching(after.Brokers[i].Log, after.Brokers[k].Log) {
				return false
			}
		}
	}
	return true
}

// haveLogMatching reports whether two logs have the log matching property: if they have the same entry
// at some offset, then they have the same entries at all lower offsets.
func haveLogMatching(a, b Log) bool {
	agree := false
	for offset := min(len(a), len(b)) - 1; offset >= 0; offset-- {
		if a[offset] == b[offset] {
			agree = true
		} else if agree {
			return false
		}
	}
	return true
}

func followersCatchUp(c *Config, _, after *State) bool {
	for i := range after.Brokers {
		if after.HasLeader() && i != after.Leader && after.Brokers[i].Up && !catchesUp(c, after, i) {
			return false
		}
	}
	return true
}

// catchesUp reports whether a follower ends up in the ISR, with the leader's log and high watermark (HW), if it keeps
// fetching. It simulates as many fetches as the follower can need: one for each epoch in its log, which it may have to
// truncate, one to copy the leader's records, one to tell the leader its new offset, and two to learn the HW.
func catchesUp(c *Config, from *State, broker int) bool {
	rules, state := CorrectRules(), from.Clone()
	var reply reference.Reply
	const fetchesAfterTruncation = 4
	for range countEpochs(state.Brokers[broker].Log) + fetchesAfterTruncation {
		rules.Step(c, &state, Command{Kind: Fetch, Broker: broker}, &reply)
	}
	b, leader := &state.Brokers[broker], &state.Brokers[state.Leader]
	return b.InISR && b.HW == leader.HW && slices.Equal(b.Log, leader.Log)
}

func countEpochs(log Log) int {
	n := 0
	for offset := range log {
		if offset == 0 || log[offset].Epoch != log[offset-1].Epoch {
			n++
		}
	}
	return n
}
