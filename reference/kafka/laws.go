package kafka

import "fmt"

// CheckInvariants checks the track's invariants, given the states before and after a command. It returns an
// error that names the first invariant violated. With the correct rules, a valid trace never violates
// one.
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

type transition struct {
	config        *Config
	before, after *State
	command       Command
}

type invariant struct {
	text  string
	holds func(p *transition) bool
}

var invariants = []invariant{
	{"the HW never moves backwards", func(p *transition) bool { return p.after.HW >= p.before.HW }},
	{"the HW is never above the leader's LEO", func(p *transition) bool { return p.after.HW <= p.after.LEO }},
	{"the HW does not move while the committed ISR is below min ISR", func(p *transition) bool {
		enough := committedISR(p.after) >= cappedByReplicas(p.config, p.after)
		return enough || p.after.HW == p.before.HW
	}},
	{"CHECK, BROKER and STATUS do not move the HW", func(p *transition) bool {
		switch p.command.Kind {
		case Check, Register, Status:
			return p.after.HW == p.before.HW
		default:
			return true
		}
	}},
	{"only APPEND grows the log, and nothing shrinks it", func(p *transition) bool {
		grown := p.after.LEO - p.before.LEO
		return grown == 0 || p.command.Kind == Append && grown == p.command.Records
	}},
	{"the leader is always in the ISR, and the ISR is a subset of the replicas", func(p *transition) bool {
		return p.after.ISR.Has(Leader) && p.after.ISR.Without(p.after.Replicas) == 0
	}},
	{"only LEADER and ANSWER change the ISR", func(p *transition) bool {
		return p.after.ISR == p.before.ISR || p.command.Kind == Lead || p.command.Kind == Respond
	}},
	{"only LEADER and ANSWER change the version, which never goes back", func(p *transition) bool {
		changes := p.command.Kind == Lead || p.command.Kind == Respond
		return p.after.Version == p.before.Version || changes && p.after.Version > p.before.Version
	}},
	{"the leader epoch never goes back", func(p *transition) bool { return p.after.Epoch >= p.before.Epoch }},
	{"known epochs ascend, and so do their first offsets", epochsAscend},
	{"a joining broker is outside the ISR, and a leaving one is in it", pendingFits},
	{"a request is current only while its change is pending", func(p *transition) bool {
		return !p.after.Request.Current || p.after.Request.Open && p.after.Pending.Kind != NoChange
	}},
	{"only appends with acks all that the HW has not passed are waiting", func(p *transition) bool {
		for _, produced := range p.after.Waiting {
			if !produced.All || produced.Last < p.after.HW {
				return false
			}
		}
		return true
	}},
	{"no timestamp is in the future, and no follower is ahead of the leader", followersArePossible},
}

func epochsAscend(p *transition) bool {
	epochs := p.after.Epochs
	for i := 1; i < len(epochs); i++ {
		if epochs[i].Epoch <= epochs[i-1].Epoch || epochs[i].Offset <= epochs[i-1].Offset {
			return false
		}
	}
	return len(epochs) > 0 && epochs[len(epochs)-1] == EpochStart{p.after.Epoch, p.after.Start}
}

func pendingFits(p *transition) bool {
	pending, isr := p.after.Pending, p.after.ISR
	switch pending.Kind {
	case Expand:
		return pending.Brokers.Size() == 1 && pending.Brokers.Without(isr) == pending.Brokers
	case Shrink:
		return pending.Brokers != 0 && pending.Brokers.Without(isr) == 0 && !pending.Brokers.Has(Leader)
	default:
		return pending.Brokers == 0
	}
}

func followersArePossible(p *transition) bool {
	for follower := range p.after.Replicas.Without(SetOf(Leader)).Each() {
		f := p.after.Followers[follower]
		if f.LastCaughtUpTime > p.command.Time || f.LastFetchTime > p.command.Time ||
			f.LEO > p.after.LEO || f.LastFetchLeaderLEO > p.after.LEO {
			return false
		}
	}
	return true
}
