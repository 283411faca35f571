package isr

import (
	"isrgrade/cases"
	"isrgrade/reference"
	"isrgrade/reference/isr" // the track's rules
)

// ruleTraces implements [gen.Judge.Traces]. It returns built-in traces that test the rules of judgedRules, the simplest
// first. Each trace begins with a STATUS, and has another after every APPEND and FETCH. LAG_MAX is always 10.
func ruleTraces(track *cases.Track) []*cases.Trace {
	trace := func(minISR int, ids []int64, steps ...isr.Command) *cases.Trace {
		commands := []reference.Command{isr.ToGeneric(wait(0))}
		for _, step := range steps {
			if step.Kind != isr.Status {
				commands = append(commands, isr.ToGeneric(step))
			}
			commands = append(commands, isr.ToGeneric(wait(step.Time)))
		}
		return cases.NewTrace(track.Model, isr.Header(isr.Config{LagMax: 10, MinISR: minISR, Replicas: ids}), commands)
	}
	two, three := []int64{1, 2}, []int64{1, 2, 3}
	return []*cases.Trace{
		// The log grows, and a silent follower leaves.
		trace(1, two, add(1, 2), add(2, 3), add(3, 1), wait(11), add(12, 2), wait(30)),
		// The HW follows the slowest member, and never falls.
		trace(1, three, add(1, 4), fetch(2, 1, 4), fetch(3, 2, 2), fetch(4, 2, 4), add(5, 3), fetch(6, 2, 7), fetch(7, 1, 5), fetch(8, 1, 7)),
		trace(1, two, add(1, 4), fetch(2, 1, 4), fetch(3, 1, 2), add(4, 1), fetch(5, 1, 1), fetch(6, 1, 5)),
		// STATUS comes when a follower's lag is just below LAG_MAX, exactly LAG_MAX, and above it.
		trace(2, []int64{5, 6}, add(1, 2), fetch(3, 1, 2), wait(12), wait(13), wait(14)),
		trace(2, three, fetch(4, 1, 0), wait(10), wait(11), fetch(13, 1, 0), wait(20), wait(23), wait(24)),
		// A follower stays behind the leader, but first reaches and then passes the leader's LEO of its previous fetch.
		trace(1, two, add(1, 2), fetch(4, 1, 0), add(5, 2), fetch(8, 1, 2), wait(11),
			add(11, 2), fetch(12, 1, 5), wait(17), wait(19)),
		// A follower keeps fetching, but never reaches that LEO.
		trace(1, two, add(1, 5), fetch(2, 1, 1), fetch(6, 1, 2), fetch(9, 1, 3), fetch(12, 1, 4), fetch(14, 1, 4)),
		// A follower rejoins the ISR by fetching at the leader's LEO or at the HW, but not by fetching below the HW. If it
		// is still late when it rejoins, the next STATUS removes it again.
		trace(1, two, add(1, 3), wait(11), fetch(12, 1, 3), add(13, 1), wait(23), fetch(24, 1, 4)),
		trace(1, three, add(1, 2), fetch(5, 1, 2), wait(11), fetch(12, 2, 0), add(13, 3), fetch(14, 2, 2)),
		trace(1, three, add(1, 2), fetch(9, 2, 2), wait(11), fetch(12, 1, 1), add(13, 4), fetch(14, 1, 3), fetch(15, 2, 6)),
		trace(1, two, add(1, 2), wait(11), fetch(12, 1, 0), add(13, 2), fetch(14, 1, 2), add(15, 1), fetch(16, 1, 4)),
		trace(1, three, add(1, 2), fetch(8, 1, 2), wait(11), add(12, 2), fetch(13, 2, 2), fetch(14, 1, 4)),
		// The log grows while writes are refused.
		trace(3, []int64{5, 6, 7}, add(1, 1), fetch(2, 1, 1), wait(11), add(12, 2), fetch(12, 1, 3), fetch(13, 2, 3), add(14, 1)),
		// Other numbers of replicas, and unusual ids.
		trace(1, []int64{4}, add(1, 2), wait(20), add(21, 9)),
		trace(3, []int64{9, 10, 11, 12, 13}, add(1, 1), fetch(5, 4, 1), fetch(6, 1, 1), wait(11), wait(17), fetch(18, 2, 1), fetch(19, 3, 1), fetch(20, 2, 1)),
		trace(2, []int64{300, 0, 1001}, add(1, 9), fetch(2, 1, 9), add(3, 3), fetch(4, 2, 12), fetch(5, 1, 12), wait(15), wait(16), fetch(17, 2, 12)),
	}
}

func add(t, records int64) isr.Command {
	return isr.Command{Kind: isr.Append, Time: t, Records: records}
}

// fetch takes a follower's index in the list of replicas, not its id.
func fetch(t int64, follower int, offset int64) isr.Command {
	return isr.Command{Kind: isr.Fetch, Time: t, Follower: follower, Offset: offset}
}

func wait(t int64) isr.Command { return isr.Command{Kind: isr.Status, Time: t} }
