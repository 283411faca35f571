package produce

import (
	"fmt"
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// CheckInvariants returns an error if a command that changed the state from before to after violated an
// invariant. Under the correct rules, which [Right] returns, that never happens in a valid trace.
func CheckInvariants(c *Config, before, after *State, command Command) error {
	rules, again := Right(), before.Clone()
	var reply reference.Reply
	rules.Step(c, &again, command, &reply)
	taken := step{c, before, after, command, &reply}
	for _, inv := range invariants {
		if !inv.holds(taken) {
			return fmt.Errorf("after t=%d: %s", command.Time, inv.text)
		}
	}
	if err := isr.CheckInvariants(c, &before.State, &after.State, taken.inLesson()); err != nil && !before.Resigned {
		return err
	}
	return nil
}

// step holds a command, the states before and after it, and the reply that it printed.
type step struct {
	config        *Config
	before, after *State
	command       Command
	reply         *reference.Reply
}

// inLesson returns the command of the isr track that has the same effect on the log, the ISR and
// the HW.
func (taken step) inLesson() isr.Command {
	command := taken.command
	grown := taken.after.LeaderLEO() - taken.before.LeaderLEO()
	switch {
	case command.Kind == Fetch:
		return isr.Command{Kind: isr.Fetch, Time: command.Time, Follower: command.Follower, Offset: command.Offset}
	case command.Kind == Status:
		return isr.Command{Kind: isr.Status, Time: command.Time}
	default:
		return isr.Command{Kind: isr.Append, Time: command.Time, Records: grown}
	}
}

const noRequest = -1

// arrived returns the command's request id, or noRequest.
func (taken step) arrived() int64 {
	if taken.command.Kind == Produce || taken.command.Kind == Consume {
		return taken.command.ID
	}
	return noRequest
}

// answered returns the ids of the requests that the reply answers.
func (taken step) answered() []int64 {
	var ids []int64
	for i := range taken.reply.Lines {
		if taken.reply.Lines[i].Shape != lineStatus {
			ids = append(ids, taken.reply.Lines[i].Values[0])
		}
	}
	return ids
}

// waiting returns the ids of the waiting requests.
func (s *State) waiting() []int64 {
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
	holds func(taken step) bool
}

var invariants = []invariant{
	{"an answer goes to a request that waited or has just come", func(taken step) bool {
		return !slices.ContainsFunc(taken.answered(), func(id int64) bool {
			return id != taken.arrived() && !slices.Contains(taken.before.waiting(), id)
		})
	}},
	{"an answered request stops waiting", func(taken step) bool {
		return !slices.ContainsFunc(taken.after.waiting(), func(id int64) bool {
			return slices.Contains(taken.answered(), id)
		})
	}},
	{"no request stops waiting without an answer", func(taken step) bool {
		return !slices.ContainsFunc(taken.before.waiting(), func(id int64) bool {
			return !slices.Contains(taken.after.waiting(), id) && !slices.Contains(taken.answered(), id)
		})
	}},
	{"no request waits past its deadline", func(taken step) bool {
		return !slices.ContainsFunc(taken.after.Producers, func(p Producer) bool { return p.Deadline <= taken.command.Time }) &&
			!slices.ContainsFunc(taken.after.Consumers, func(consumer Consumer) bool { return consumer.Deadline <= taken.command.Time })
	}},
	{"a producer waits only for a HW that has not come", func(taken step) bool {
		return !slices.ContainsFunc(taken.after.Producers, func(p Producer) bool { return p.Need <= taken.after.HW })
	}},
	{"a consumer waits only for records that are not there", func(taken step) bool {
		return !slices.ContainsFunc(taken.after.Consumers, func(consumer Consumer) bool {
			return taken.after.HW-consumer.Offset >= consumer.Min
		})
	}},
	{"no producer waits for a leader that is alone", func(taken step) bool {
		return taken.after.ISRSize() > 1 || len(taken.after.Producers) == 0
	}},
	{"what producers wait for grows in order of arrival", func(taken step) bool {
		return slices.IsSortedFunc(taken.after.Producers, func(a, b Producer) int { return int(min(1, max(-1, a.Need-b.Need))) })
	}},
	{"no request waits for a leader that resigned", func(taken step) bool {
		return !taken.after.Resigned || len(taken.after.waiting()) == 0
	}},
	{"a leader that resigned never leads again", func(taken step) bool {
		return !taken.before.Resigned || taken.after.Resigned
	}},
	{"a leader that resigned does not change its HW or replicas", func(taken step) bool {
		return !taken.before.Resigned || taken.before.HW == taken.after.HW &&
			slices.Equal(taken.before.Replicas, taken.after.Replicas)
	}},
}
