package kafka

// This file implements the actions of the commands FETCH, CHECK and ANSWER. Each action returns false
// to skip the remaining actions of its command. The leader only proposes changes of the ISR: FETCH a join,
// and CHECK a removal. The change is pending until ANSWER brings the controller's decision.

// checkFetch validates a FETCH, applying the checks in the same order as Kafka. If it refuses the
// fetch, it replies with the error and ends the command, so that no state changes.
func (e *execution) checkFetch() bool {
	e.fetchErr = e.fetchError()
	if e.fetchErr == Served || e.fetchErr == Diverging && e.rules.CountsDiverging { // CountsDiverging is set only by a mistake
		return true
	}
	e.answerFetch()
	return false
}

func (e *execution) fetchError() FetchError {
	s, command := e.state, e.command
	lastEpoch := command.Last // of the follower's last record
	if wrong := e.rules.WrongEpoch(s, command.Epoch); wrong != Served {
		return wrong
	}
	offset := e.rules.Believes(s, command.Offset) // the offset to act on; only mistakes change it
	switch {
	case !s.Replicas.Has(command.Broker):
		return e.rules.Stranger // the error for a broker that is not a replica
	case lastEpoch != Unknown && e.rules.Diverges(e.rules, s, lastEpoch, offset):
		return Diverging
	case offset > s.LEO:
		return OutOfRange
	case e.rules.OldLife(s, command.Broker, command.BrokerEpoch): // sent before the follower restarted
		return NotLeaderOrFollower
	default:
		return Served
	}
}

func (e *execution) answerFetch() bool {
	answer := Fetched{Broker: e.command.Broker, Error: e.fetchErr}
	switch e.fetchErr {
	case Served:
		answer.HW = e.rules.ReportedHW(e.hwBefore, e.state.HW)
	case Diverging:
		// Names returns the epoch and end offset that the reply prints.
		answer.Found = e.rules.Names(e.rules.EpochEnd(e.state, e.command.Last), e.command.Last)
	}
	e.reply.Fetched = append(e.reply.Fetched, answer)
	return true
}

func (e *execution) creditCaughtUp() bool {
	follower, offset := e.command.Broker, e.rules.Believes(e.state, e.command.Offset)
	e.state.Followers[follower].LastCaughtUpTime = e.rules.CaughtUpTime(e.state, follower, e.command.Time, offset)
	return true
}

func (e *execution) recordFetch() bool {
	s, follower, offset := e.state, e.command.Broker, e.rules.Believes(e.state, e.command.Offset)
	f := &s.Followers[follower]
	f.LastFetchTime = e.rules.FetchTime(s, follower, e.command.Time, offset)
	f.LEO = e.rules.LEOAfter(s, follower, offset)
	f.LastFetchLeaderLEO = s.LEO
	f.BrokerEpoch = e.command.BrokerEpoch
	return true
}

// proposeJoin proposes to add the follower if the ISR may expand now, the follower's metadata makes it
// eligible, and it has reached the required offset.
func (e *execution) proposeJoin() bool {
	s, follower := e.state, e.command.Broker
	if !e.rules.Expands(s) || s.ISR.Has(follower) || !e.rules.Eligible(s, follower) ||
		!e.rules.Reached(e.config, s, follower, e.command.Time) {
		return true
	}
	e.propose(Change{Expand, SetOf(follower)}, s.ISR.With(follower))
	return true
}

func (e *execution) raiseHWIfMoved() bool {
	if e.state.Followers[e.command.Broker].LEO != e.leoBefore {
		e.raiseHW()
	}
	return true
}

func (e *execution) proposeShrink() bool {
	s, late := e.state, Set(0)
	if !e.rules.Shrinks(s) { // whether a removal may be proposed now
		return true
	}
	for follower := range s.ISR.followers() {
		if !e.rules.IsCaughtUp(e.config, s, follower, e.command.Time) {
			late = late.With(follower)
		}
	}
	if late == 0 {
		return true
	}
	leaving := e.rules.Leaving(e.config, late)
	e.propose(Change{Shrink, leaving}, s.ISR.Without(leaving))
	return true
}

// propose asks the controller to change the ISR to the given set. It does nothing if an older request
// is still unanswered.
func (e *execution) propose(change Change, isr Set) {
	if e.rules.Blocked(e.state) {
		return
	}
	e.rules.Propose(e.state, change)
	e.sendRequest(Request{Open: true, Current: true, ISR: isr, Version: e.state.Version}) // unanswered, not cancelled
}

func (e *execution) sendRequest(request Request) {
	e.state.Request = request
	e.reply.Asked = append(e.reply.Asked, request)
}

// takeAnswer applies the controller's answer, and reports whether the high watermark should be
// recomputed.
func (e *execution) takeAnswer() bool {
	s, request := e.state, e.state.Request
	if !request.Open {
		return false // a mutant may never have sent the request that this ANSWER responds to
	}
	tooLate := e.rules.Void(s, e.command.Answer)
	s.Request = Request{}
	if tooLate {
		return false
	}
	outcome := e.rules.OutcomeOf(e.command.Answer)
	e.applyOutcome(request, outcome)
	return e.rules.RaisesAfter(outcome)
}

func (e *execution) applyOutcome(request Request, outcome Outcome) {
	s := e.state
	switch outcome {
	case Commit:
		s.ISR, s.Version, s.Pending = request.ISR, e.rules.VersionAfter(s.Version), Change{}
	case Undo:
		s.Pending = Change{}
	case Retry:
		e.sendRequest(request)
	}
}
