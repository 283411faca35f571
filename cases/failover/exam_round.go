package failover

import rules "isrgrade/reference/failover"

// This file holds the commands that end each round of the exam (see exam.go). They check the state that
// the round's transitions left in the program, and then return to the start state.

// exposeHiddenState sends commands whose replies depend on the state that STATUS does not print:
// how a broker went down, the log end offset (LEO) that the leader has recorded for each follower,
// the waiting requests, and the offset at which the epoch began. If the ISR contains followers, it
// produces a record before any of them fetches, because a fetch would overwrite the recorded LEO.
func (t *tour) exposeHiddenState() {
	t.startAll()
	t.send(rules.Command{Kind: rules.Status})
	if t.current.ISRSize() > 1 {
		t.send(rules.Command{Kind: rules.Produce})
		t.exposeEpochStart()
	} else {
		t.exposeEpochStart()
		t.send(rules.Command{Kind: rules.Produce})
	}
	t.fetchAll() // the followers copy the record
	t.fetchAll() // the leader learns that they have it
	t.send(rules.Command{Kind: rules.Status})
}

// exposeEpochStart tests whether the program knows the offset at which the current epoch began. A
// follower must reach that offset to join the ISR, so the function restarts a follower with logs of
// several lengths and lets it try to join each time.
func (t *tour) exposeEpochStart() {
	follower := t.current.First(func(b *rules.Broker) bool { return b.Up && b != t.leader() })
	if t.leader() == nil || follower == rules.Nobody {
		return
	}
	t.send(rules.Command{Kind: rules.Fetch, Broker: follower})
	t.send(rules.Command{Kind: rules.Status})
	for _, offset := range []int{t.leader().LEO(), max(t.current.Start, t.leader().HW), t.leader().HW} {
		t.send(rules.Command{Kind: rules.Fetch, Broker: follower})
		t.send(rules.Command{Kind: rules.Fetch, Broker: follower})
		lost := max(0, t.current.Brokers[follower].LEO()-offset)
		t.send(rules.Command{Kind: rules.Crash, Broker: follower, Lost: lost})
		t.send(rules.Command{Kind: rules.Start, Broker: follower})
		t.send(rules.Command{Kind: rules.Fetch, Broker: follower})
		t.send(rules.Command{Kind: rules.Status})
	}
}

// leader returns the leader, or nil.
func (t *tour) leader() *rules.Broker {
	if !t.current.HasLeader() {
		return nil
	}
	return &t.current.Brokers[t.current.Leader]
}

func (t *tour) startAll() {
	for i := range t.current.Brokers {
		if !t.current.Brokers[i].Up {
			t.send(rules.Command{Kind: rules.Start, Broker: i})
		}
	}
}

func (t *tour) fetchAll() {
	for i := range t.current.Brokers {
		if t.current.HasLeader() && i != t.current.Leader && t.current.Brokers[i].Up {
			t.send(rules.Command{Kind: rules.Fetch, Broker: i})
		}
	}
}

// reset empties all logs, puts every broker into the ISR, and elects the first broker of the
// REPLICAS header line.
func (t *tour) reset() {
	t.startAll()
	for i := range t.current.Brokers {
		t.send(rules.Command{Kind: rules.Crash, Broker: i, Lost: t.current.Brokers[i].LEO()})
	}
	t.startAll()
	t.fetchAll()
	t.send(rules.Command{Kind: rules.ElectPreferred})
	t.fetchAll()
	t.send(rules.Command{Kind: rules.Status})
}
