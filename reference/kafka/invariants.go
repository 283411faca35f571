package kafka

import "fmt"

// CheckInvariants checks the track's invariants, given the states before and after a command. It
// returns an error that names the first invariant violated. With the correct rules, a valid trace never
// violates one.
func CheckInvariants(c *Config, before, after *State, command Command) error {
	for _, invariant := range invariants {
		if !invariant.holds(&transition{c, before, after, command}) {
			return fmt.Errorf("after t=%d %s: %s", command.Time, kindNames[command.Kind], invariant.text)
		}
	}
	return nil
}

var kindNames = [...]string{
	Lead: "LEADER", Register: "BROKER", Append: "APPEND", Fetch: "FETCH", Check: "CHECK", Respond: "ANSWER", Status: "STATUS",
}

// A transition is a command together with the states before and after it.
type transition struct {
	config        *Config
	before, after *State
	command       Command
}

type invariant struct {
	text  string
	holds func(t *transition) bool
}

// invariants lists the conditions that hold after every command under the correct rules.
//
// In a State, Pending is a change of the ISR that the leader has proposed and the controller has not yet decided, and
// Request is the message that asks the controller for that change. A request is Open until it is answered, and Current
// unless a LEADER command has cancelled the change.
var invariants = []invariant{
	{"the HW never moves backwards", func(t *transition) bool { return t.after.HW >= t.before.HW }},
	{"the HW is never above the leader's LEO", func(t *transition) bool { return t.after.HW <= t.after.LEO }},
	{"the HW does not move while the committed ISR is below min ISR", func(t *transition) bool {
		enough := committedISRSize(t.after) >= effectiveMinISR(t.config, t.after)
		return enough || t.after.HW == t.before.HW
	}},
	{"CHECK, BROKER and STATUS do not move the HW", func(t *transition) bool {
		switch t.command.Kind {
		case Check, Register, Status:
			return t.after.HW == t.before.HW
		default:
			return true
		}
	}},
	{"only APPEND grows the log, and nothing shrinks it", func(t *transition) bool {
		growth := t.after.LEO - t.before.LEO
		return growth == 0 || t.command.Kind == Append && growth == t.command.Records
	}},
	{"the leader is always in the ISR, and every member of the ISR is a replica", func(t *transition) bool {
		return t.after.ISR.Has(Leader) && t.after.ISR.Without(t.after.Replicas) == 0
	}},
	{"only LEADER and ANSWER change the ISR", func(t *transition) bool {
		return t.after.ISR == t.before.ISR || t.command.Kind == Lead || t.command.Kind == Respond
	}},
	{"only LEADER and ANSWER change the version, which never goes back", func(t *transition) bool {
		changes := t.command.Kind == Lead || t.command.Kind == Respond
		return t.after.Version == t.before.Version || changes && t.after.Version > t.before.Version
	}},
	{"the leader epoch never goes back", func(t *transition) bool { return t.after.Epoch >= t.before.Epoch }},
	{"in the list of epochs, both the epochs and their first offsets increase", epochsAscend},
	{"a joining broker is outside the ISR, and a leaving one is in it", pendingMatchesISR},
	{"a request that LEADER has not dropped is unanswered, and its change is pending", func(t *transition) bool {
		return !t.after.Request.Current || t.after.Request.Open && t.after.Pending.Kind != NoChange
	}},
	{"only appends with acks all that the HW has not passed are waiting", func(t *transition) bool {
		for _, produced := range t.after.Waiting {
			if !produced.All || produced.Last < t.after.HW { // produced.Last is the offset of the append's last record
				return false
			}
		}
		return true
	}},
	{"no timestamp is in the future, and no follower is ahead of the leader", followersAreConsistent},
}

func epochsAscend(t *transition) bool {
	epochs := t.after.Epochs
	for i := 1; i < len(epochs); i++ {
		if epochs[i].Epoch <= epochs[i-1].Epoch || epochs[i].Offset <= epochs[i-1].Offset {
			return false
		}
	}
	// The list must also end with the current leader epoch and that epoch's first offset.
	return len(epochs) > 0 && epochs[len(epochs)-1] == EpochStart{t.after.Epoch, t.after.Start}
}

func pendingMatchesISR(t *transition) bool {
	pending, isr := t.after.Pending, t.after.ISR
	switch pending.Kind {
	case Expand:
		return pending.Brokers.Size() == 1 && pending.Brokers.Without(isr) == pending.Brokers
	case Shrink:
		return pending.Brokers != 0 && pending.Brokers.Without(isr) == 0 && !pending.Brokers.Has(Leader)
	default:
		return pending.Brokers == 0
	}
}

func followersAreConsistent(t *transition) bool {
	for follower := range t.after.Replicas.followers() {
		f := t.after.Followers[follower]
		if f.LastCaughtUpTime > t.command.Time || f.LastFetchTime > t.command.Time ||
			f.LEO > t.after.LEO || f.LastFetchLeaderLEO > t.after.LEO {
			return false
		}
	}
	return true
}
