package produce

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// CheckInvariants returns an error if a command that changed the state from before to after violated
// an invariant. Under the correct rules that never happens in a valid trace.
func CheckInvariants(c *Config, before, after *State, command Command) error {
	// Execute the command on a copy of the state to obtain its reply.
	rules, scratch := CorrectRules(), before.Clone()
	var reply reference.Reply
	rules.Step(c, &scratch, command, &reply)
	tr := transition{c, before, after, command, &reply}
	for _, inv := range invariants {
		if !inv.holds(tr) {
			return fmt.Errorf("after t=%d: %s", command.Time, inv.text)
		}
	}
	if err := isr.CheckInvariants(c, &before.State, &after.State, tr.isrCommand()); err != nil && !before.Resigned {
		return err
	}
	return nil
}

// transition holds a command, the states before and after it, and the reply that it printed.
type transition struct {
	config        *Config
	before, after *State
	command       Command
	reply         *reference.Reply
}

// isrCommand returns the command of the isr track that has the same effect on the log, the ISR and
// the HW.
func (tr transition) isrCommand() isr.Command {
	command := tr.command
	switch command.Kind {
	case Fetch:
		return isr.Command{Kind: isr.Fetch, Time: command.Time, Follower: command.Follower, Offset: command.Offset}
	case Status:
		return isr.Command{Kind: isr.Status, Time: command.Time}
	default:
		return isr.Command{Kind: isr.Append, Time: command.Time, Records: tr.after.LeaderLEO() - tr.before.LeaderLEO()}
	}
}

const noRequest = -1

// requestID returns the command's request id, or noRequest.
func (tr transition) requestID() int64 {
	if tr.command.Kind == Produce || tr.command.Kind == Consume {
		return tr.command.ID
	}
	return noRequest
}

// answeredIDs returns the ids of the requests that the reply answers.
func (tr transition) answeredIDs() []int64 {
	var ids []int64
	for _, line := range tr.reply.Lines {
		if line.Shape != lineStatus {
			ids = append(ids, line.Values[fieldID])
		}
	}
	return ids
}

// waitingIDs returns the ids of the waiting requests.
func (s *State) waitingIDs() []int64 {
	var ids []int64
	for i := range s.Producers {
		ids = append(ids, s.Producers[i].ID)
	}
	for i := range s.Consumers {
		ids = append(ids, s.Consumers[i].ID)
	}
	return ids
}

type invariant struct {
	text  string
	holds func(tr transition) bool
}

// invariants lists what must hold after every command. In these checks, a producer's Need is the HW that it waits for,
// and a consumer's Min is the number of readable records that it waits for.
var invariants = []invariant{
	{"only a waiting request or the new request gets an answer", func(tr transition) bool {
		return !slices.ContainsFunc(tr.answeredIDs(), func(id int64) bool {
			return id != tr.requestID() && !slices.Contains(tr.before.waitingIDs(), id)
		})
	}},
	{"an answered request stops waiting", func(tr transition) bool {
		return !slices.ContainsFunc(tr.after.waitingIDs(), func(id int64) bool {
			return slices.Contains(tr.answeredIDs(), id)
		})
	}},
	{"no request stops waiting without an answer", func(tr transition) bool {
		return !slices.ContainsFunc(tr.before.waitingIDs(), func(id int64) bool {
			return !slices.Contains(tr.after.waitingIDs(), id) && !slices.Contains(tr.answeredIDs(), id)
		})
	}},
	{"no request waits past its deadline", func(tr transition) bool {
		return !slices.ContainsFunc(tr.after.Producers, func(p Producer) bool { return p.Deadline <= tr.command.Time }) &&
			!slices.ContainsFunc(tr.after.Consumers, func(consumer Consumer) bool { return consumer.Deadline <= tr.command.Time })
	}},
	{"a producer waits only while the HW is below what it needs", func(tr transition) bool {
		return !slices.ContainsFunc(tr.after.Producers, func(p Producer) bool { return p.Need <= tr.after.HW })
	}},
	{"a consumer waits only while it can read fewer than min records", func(tr transition) bool {
		return !slices.ContainsFunc(tr.after.Consumers, func(consumer Consumer) bool {
			return tr.after.HW-consumer.Offset >= consumer.Min
		})
	}},
	{"no producer waits while the leader is alone in the ISR", func(tr transition) bool {
		return tr.after.ISRSize() > 1 || len(tr.after.Producers) == 0
	}},
	{"a later producer never waits for a lower HW than an earlier one", func(tr transition) bool {
		return slices.IsSortedFunc(tr.after.Producers, func(a, b Producer) int { return cmp.Compare(a.Need, b.Need) })
	}},
	{"no request waits after RESIGN", func(tr transition) bool {
		return !tr.after.Resigned || len(tr.after.waitingIDs()) == 0
	}},
	{"a leader that resigned never leads again", func(tr transition) bool {
		return !tr.before.Resigned || tr.after.Resigned
	}},
	{"a leader that resigned does not change its HW or replicas", func(tr transition) bool {
		return !tr.before.Resigned || tr.before.HW == tr.after.HW &&
			slices.Equal(tr.before.Replicas, tr.after.Replicas)
	}},
}
