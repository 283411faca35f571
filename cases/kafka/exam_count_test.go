package kafka

import (
	"context"
	"fmt"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// The exam's states are counted by examModel.stateKey. This test counts them independently, with a plain
// breadth-first search that reads the state through the named fields of reference.Machine.
func TestASecondCountFindsTheSameStatesAndTransitions(t *testing.T) {
	for _, m := range examModels() {
		if !tier.Large() && m.name != "min-isr" {
			continue
		}
		g, err := m.explore(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		transitions := g.CountEdges()
		if states, taken := m.countAgain(); states != len(g.Nodes) || taken != transitions {
			t.Errorf("%s: %d states and %d transitions, a second count finds %d and %d", m.name, len(g.Nodes), transitions, states, taken)
		}
	}
}

func (m *examModel) countAgain() (states, transitions int) {
	machine, right, c := kafka.Machine(), kafka.CorrectRules(), m.config()
	var reply reference.Reply
	do := func(current timedState, command kafka.Command) timedState {
		next := timedState{machine.Clone(&current.state), current.now + command.Time}
		uniform := kafka.ToGeneric(command)
		uniform.Time = next.now
		machine.Step(c, &next.state, &right, &uniform, &reply)
		return next
	}
	queue := []timedState{do(timedState{state: machine.Begin(c, &right)}, m.firstCommand())}
	known := map[string]bool{m.describe(&queue[0]): true}
	for ; len(queue) > 0; queue = queue[1:] {
		for _, move := range m.moves(&queue[0].state) {
			next := do(queue[0], move)
			key := m.describe(&next)
			if key == "" {
				continue
			}
			transitions++
			if !known[key] {
				known[key] = true
				queue = append(queue, next)
			}
		}
	}
	return len(known), transitions
}

// describe returns the fields by which states differ as text, or "" for a state outside the model.
func (m *examModel) describe(current *timedState) string {
	machine, c := kafka.Machine(), m.config()
	state := current.state
	state.Epochs = state.Epochs[max(0, len(state.Epochs)-3):] // a row holds no more, and no command asks for older ones
	row, fits := machine.Row(c, &state, nil)
	if !fits {
		return ""
	}
	var groups []map[string]int64 // the fields of the partition, and of each broker
	var epochs, waiting []int64
	for range len(c.Brokers) + 1 {
		groups = append(groups, map[string]int64{})
	}
	for i, field := range machine.Fields(c) {
		fields := groups[field.Broker+1]
		fields[field.Name] = row[i]
		switch {
		case field.Name == "known epoch" && fields["epoch is known"] == 1:
			epochs = append(epochs, row[i])
		case field.Name == "append's last offset" && fields["append waits"] == 1:
			waiting = append(waiting, groups[0]["LEO"]-row[i])
		}
	}
	partition := groups[0]
	leo := partition["LEO"]
	maxStart, before := m.maxBehind, int64(0)
	if m.elections {
		maxStart++
	}
	if n := len(epochs); n > 1 {
		before = min(2, epochs[n-1]-epochs[n-2])
	}
	text := fmt.Sprintln("HW", leo-partition["HW"], "start", min(maxStart, leo-partition["start"]), "before", before, "waiting", waiting,
		"pending", partition["PENDING"], "request", partition["request"], partition["request is current"])
	for _, follower := range groups[2:] {
		behind := int64(-9)
		if follower["LEO is known"] == 1 {
			behind = leo - follower["LEO"]
		}
		if leo-partition["HW"] > m.maxBehind || follower["replica"] == 1 && behind > m.maxBehind {
			return ""
		}
		text += m.describeFollower(follower, leo, behind, current.now)
	}
	return text
}

func (m *examModel) describeFollower(fields map[string]int64, leo, behind, now int64) string {
	text := fmt.Sprint("health ", fields["health"])
	if fields["replica"] == 0 {
		return text + " no replica\n"
	}
	text += fmt.Sprint(" in ISR ", fields["in ISR"], " pending ", fields["pending"], " caught up ", min(2, now-fields["lastCaughtUpTime"]), " ago")
	if fields["LEO is known"] == 0 {
		return text + " LEO unknown\n"
	}
	brokerEpoch := int64(-1)
	if fields["has fetched"] == 1 {
		brokerEpoch = max(brokerEpoch, fields["broker epoch of its fetch"]-fields["broker epoch"])
	}
	return text + fmt.Sprintln(" behind", behind, "fetched", min(2, now-fields["lastFetchTime"]), "ago at",
		min(m.maxBehind, leo-fields["lastFetchLeaderLEO"]), "in life", brokerEpoch)
}
