package failover

import "slices"

// This file implements the actions that change logs and high watermarks (HW). In all of them, e.broker() is the broker
// that the command names, and Broker.Known is a follower's log end offset (LEO) as the leader knows it.

func (e *execution) actOnLogs(action Action) {
	switch action {
	case AppendRecord:
		e.appendRecord()
	case AcknowledgeAll:
		e.acknowledgeBelow(e.leader().LEO())
	case RaiseHW:
		e.raiseHW()
	case TellHW:
		e.replyHW = e.leader().HW
	case CountFetch:
		e.broker().Known = e.rules.KnownAfterFetch(e.offset, e.leader().LEO())
	case CopyRecords:
		e.copyRecords()
	case Truncate:
		b := e.broker()
		e.truncate(b, e.rules.TruncatesTo(b, e.leaderEnd()))
	case AskAgain: // after a truncation, the fetch continues from the new end of the follower's log
		e.offset = e.broker().LEO()
	case TruncateToHW:
		if e.command.Broker != e.state.Leader {
			e.truncateToHW(e.broker())
		}
	case TruncateFollowers:
		e.truncateFollowers()
	case LoseTail: // a crash removes command.Lost records from the end of the broker's log
		b := e.broker()
		// The trace is valid for the correct rules, but under wrong rules the log may have fewer than command.Lost
		// records.
		e.truncate(b, max(0, b.LEO()-e.command.Lost))
	}
}

func (e *execution) appendRecord() {
	leader := e.leader()
	e.state.Waiting = append(e.state.Waiting, Request{leader.LEO(), e.command.Record})
	e.state.NoneBelow = min(e.state.NoneBelow, leader.LEO())
	leader.Append(Entry{int32(e.state.Epoch), e.command.Record})
}

// raiseHW raises the leader's high watermark (HW) to the offset that smallestLEO returns, and acknowledges the waiting
// PRODUCE requests whose records are below the new HW.
func (e *execution) raiseHW() {
	if !e.state.HasLeader() || !e.rules.MovesHW(e.config, e.state.ISRSize()) {
		return
	}
	smallest, known := e.smallestLEO()
	if !known {
		return
	}
	leader := e.leader()
	leader.HW = max(leader.HW, smallest)
	e.acknowledgeBelow(leader.HW)
}

// smallestLEO returns the smallest log end offset (LEO) among the leader and the followers that the HW
// waits for. It reports false until all of those followers have fetched from the current leader.
func (e *execution) smallestLEO() (leo int, known bool) {
	leo = e.leader().LEO()
	for i := range e.state.Brokers {
		b := &e.state.Brokers[i]
		if i == e.state.Leader || !e.rules.Counts(b) { // skip the leader, and the followers that the HW does not wait for
			continue
		}
		if b.Known == Unknown {
			return 0, false
		}
		leo = min(leo, b.Known)
	}
	return leo, true
}

// acknowledgeBelow acknowledges, in order, the waiting PRODUCE requests whose records are below the given offset.
func (e *execution) acknowledgeBelow(offset int) {
	if offset <= e.state.NoneBelow {
		return
	}
	for _, request := range e.state.Waiting {
		if request.Offset < offset {
			e.state.Acknowledged = append(e.state.Acknowledged, request.Record)
			e.answer(request.Record, None, request.Offset)
		}
	}
	e.state.Waiting = waitingFrom(e.state.Waiting, offset)
	e.state.NoneBelow = offset
}

// waitingFrom returns the requests whose offsets are at or above offset. It does not modify the given
// slice. With the correct rules the slice is sorted, so the result is a suffix of it and nothing is
// copied.
func waitingFrom(waiting []Request, offset int) []Request {
	waits := func(r Request) bool { return r.Offset >= offset }
	first := slices.IndexFunc(waiting, waits)
	if first < 0 {
		return nil
	}
	rest, isDone := waiting[first:], func(r Request) bool { return !waits(r) }
	if !slices.ContainsFunc(rest, isDone) {
		return rest
	}
	return slices.DeleteFunc(slices.Clone(rest), isDone)
}

// followerEnd returns what the fetching follower tells the leader: the epoch of its last record, and
// its LEO.
func (e *execution) followerEnd() EpochEnd {
	log := e.broker().Log
	return EpochEnd{log[len(log)-1].Epoch, len(log)}
}

// leaderEnd returns the leader's answer to the fetching follower: where the epoch of the follower's last
// record ends in the leader's log.
func (e *execution) leaderEnd() EpochEnd {
	return e.rules.EndOf(e.state, e.leader(), e.followerEnd().Epoch)
}

func (e *execution) diverges() bool {
	return e.broker().LEO() > 0 && e.rules.Diverges(e.followerEnd(), e.leaderEnd())
}

func (e *execution) copyRecords() {
	b, leader := e.broker(), e.leader()
	for offset := e.offset; offset < leader.LEO(); offset++ {
		record := leader.Log[offset]
		b.Append(Entry{e.rules.CopiedEpoch(record, e.state.Epoch), record.Record})
	}
	b.HW = e.rules.FollowerHW(b.HW, e.replyHW, b.LEO())
}

// truncate truncates the broker's log to at most leo records.
func (e *execution) truncate(b *Broker, leo int) {
	b.Log = b.Log[:min(leo, b.LEO())]
	b.HW = e.rules.HWAfterCut(b.HW, b.LEO())
}

func (e *execution) truncateToHW(b *Broker) { e.truncate(b, b.HW) }

func (e *execution) truncateFollowers() {
	for i := range e.state.Brokers {
		if b := &e.state.Brokers[i]; b.Up && i != e.state.Leader {
			e.truncateToHW(b)
		}
	}
}
