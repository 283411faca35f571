package failover

import "isrgrade/reference/failover" // the track's rules

// An exam trace consists of rounds, each of which takes some transitions from the start state (see
// exam.go). This file holds the commands that end a round. They check the state that the round left in
// the program, and then return to the start state.

// exposeHiddenState sends commands whose replies depend on the state that STATUS does not print:
// how a broker went down, the log end offset (LEO) that the leader has recorded for each follower,
// the waiting requests, and the offset at which the epoch began. If the ISR contains followers, it
// produces a record before any of them fetches, because a fetch would overwrite the recorded LEO.
func (t *tour) exposeHiddenState() {
	t.startAll()
	t.send(failover.Command{Kind: failover.Status})
	if t.current.ISRSize() > 1 {
		t.send(failover.Command{Kind: failover.Produce})
		t.exposeEpochStart()
	} else {
		t.exposeEpochStart()
		t.send(failover.Command{Kind: failover.Produce})
	}
	t.fetchAll() // the followers copy the record
	t.fetchAll() // the leader learns that they have it
	t.send(failover.Command{Kind: failover.Status})
}

// exposeEpochStart tests whether the program knows the offset at which the current epoch began. A
// follower must reach that offset to join the ISR, so the function restarts a follower with logs of
// several lengths and lets it try to join each time.
func (t *tour) exposeEpochStart() {
	follower := t.current.First(func(b *failover.Broker) bool { return b.Up && b != t.leader() })
	if t.leader() == nil || follower == failover.Nobody {
		return
	}
	t.send(failover.Command{Kind: failover.Fetch, Broker: follower})
	t.send(failover.Command{Kind: failover.Status})
	epochStart := t.current.Start
	for _, offset := range []int{t.leader().LEO(), max(epochStart, t.leader().HW), t.leader().HW} {
		// Let the follower catch up, and then crash it so that it loses its records from offset on.
		t.send(failover.Command{Kind: failover.Fetch, Broker: follower})
		t.send(failover.Command{Kind: failover.Fetch, Broker: follower})
		lost := max(0, t.current.Brokers[follower].LEO()-offset)
		t.send(failover.Command{Kind: failover.Crash, Broker: follower, Lost: lost})
		t.send(failover.Command{Kind: failover.Start, Broker: follower})
		t.send(failover.Command{Kind: failover.Fetch, Broker: follower})
		t.send(failover.Command{Kind: failover.Status})
	}
}

// leader returns the leader, or nil.
func (t *tour) leader() *failover.Broker {
	if !t.current.HasLeader() {
		return nil
	}
	return &t.current.Brokers[t.current.Leader]
}

func (t *tour) startAll() {
	for i := range t.current.Brokers {
		if !t.current.Brokers[i].Up {
			t.send(failover.Command{Kind: failover.Start, Broker: i})
		}
	}
}

func (t *tour) fetchAll() {
	for i := range t.current.Brokers {
		if t.current.HasLeader() && i != t.current.Leader && t.current.Brokers[i].Up {
			t.send(failover.Command{Kind: failover.Fetch, Broker: i})
		}
	}
}

// reset empties all logs, puts every broker into the ISR, and elects the first broker of the
// REPLICAS header line.
func (t *tour) reset() {
	t.startAll()
	for i := range t.current.Brokers {
		t.send(failover.Command{Kind: failover.Crash, Broker: i, Lost: t.current.Brokers[i].LEO()}) // loses all records
	}
	t.startAll()
	t.fetchAll()
	t.send(failover.Command{Kind: failover.ElectPreferred})
	t.fetchAll()
	t.send(failover.Command{Kind: failover.Status})
}
