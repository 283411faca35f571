package kafka

// This file implements the actions of the commands FETCH, CHECK and ANSWER. An action returns false to skip the
// remaining actions of its command.
//
// The leader cannot change the ISR by itself. At a FETCH it may propose that the follower joins, and at a CHECK that
// followers leave. The proposed change is pending until an ANSWER command brings the controller's decision.

// checkFetch validates a FETCH, applying the checks in the same order as Kafka. If it refuses the
// fetch, it replies with the error and ends the command, so that no state changes.
func (e *execution) checkFetch() bool {
	e.fetchErr = e.fetchError()
	// The correct rules stop after a diverging fetch. Only a mistake sets CountsDiverging, and so continues.
	if e.fetchErr == Served || e.fetchErr == Diverging && e.rules.CountsDiverging {
		return true
	}
	e.answerFetch()
	return false
}

func (e *execution) fetchError() FetchError {
	s, command := e.state, e.command
	lastEpoch := command.Last // the leader epoch of the follower's last record
	if wrong := e.rules.WrongEpoch(s, command.Epoch); wrong != Served {
		return wrong
	}
	// With the correct rules, offset equals command.Offset. Only wrong rules change it.
	offset := e.rules.Believes(s, command.Offset)
	switch {
	case !s.Replicas.Has(command.Broker):
		return e.rules.Stranger // the error for a broker that is not a replica
	case lastEpoch != Unknown && e.rules.Diverges(e.rules, s, lastEpoch, offset):
		return Diverging
	case offset > s.LEO:
		return OutOfRange
	case e.rules.OldLife(s, command.Broker, command.BrokerEpoch): // the fetch was sent before the follower restarted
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
		// EpochEnd looks up the epoch of the follower's last record in the leader's log, and Names turns the result
		// into the epoch and end offset that the reply prints.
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

// proposeJoin asks the controller to add the fetching follower to the ISR. It does so only if the ISR may expand now,
// the follower is not a member yet, its metadata allows it to join, and it has fetched enough records.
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
	if !e.rules.Shrinks(s) { // no removal from the ISR may be proposed now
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

// propose records change as pending, and sends the controller a request for isr, the ISR that results from the change.
// It does nothing if an older request is still unanswered.
func (e *execution) propose(change Change, isr Set) {
	if e.rules.Blocked(e.state) {
		return
	}
	e.rules.Propose(e.state, change)
	// The new request is Open, which means unanswered, and Current, which means that no LEADER command has cancelled
	// it.
	e.sendRequest(Request{Open: true, Current: true, ISR: isr, Version: e.state.Version})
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
		// No request is unanswered. That happens only in a mutant, whose wrong rules did not send the request to which
		// the trace's ANSWER responds.
		return false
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
