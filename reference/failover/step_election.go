package failover

// This file implements the actions that elect a leader and begin its epoch. A leader comes from the ISR or, if
// that is empty, from the eligible leader replicas (ELR), which have left the ISR but are still safe to elect.
// The preferred leader is the first broker of the REPLICAS header line.

func (e *execution) actOnLeader(action Action) {
	switch action {
	case ReplaceLeader:
		if e.command.Broker == e.state.Leader {
			e.elect()
		}
	case ElectIfVacant:
		if !e.state.HasLeader() {
			e.elect()
		}
	case ReinstatePreferred: // only mistakes use this action and ReinstateKeepingISR
		if e.preferredIsNotLeader() {
			e.install(preferredLeader)
		}
	case ReinstateKeepingISR:
		if e.preferredIsNotLeader() {
			e.setLeader(preferredLeader)
		}
	case BeginEpoch:
		e.beginEpoch()
	case ResetISR:
		e.changeISR(func(i int, _ *Broker) bool { return i == e.state.Leader })
	case FillISR:
		e.changeISR(func(_ int, b *Broker) bool { return b.Up })
	case ForgetFollowers:
		e.forgetFollowers()
	case DropRequests:
		e.state.Waiting = e.state.Waiting[:0]
	case UpdateLost:
		// LostTo extends the list by the acknowledged records that the new leader lacks.
		e.state.Lost = e.rules.LostTo(e.state, e.leader())
	}
}

// preferredIsNotLeader reports whether the command names the preferred leader, and that broker does not lead.
func (e *execution) preferredIsNotLeader() bool {
	return e.command.Broker == preferredLeader && e.state.Leader != preferredLeader
}

// elect chooses and installs a new leader. If there is no candidate, it leaves the partition without a
// leader.
func (e *execution) elect() {
	if candidate := e.candidate(); candidate != Nobody {
		e.install(candidate)
		return
	}
	e.dropLeader()
}

// candidate returns the index of the broker to elect. It tries the sources of a candidate that Steps.Elect lists, in
// order, and returns Nobody if none of them yields a broker.
func (e *execution) candidate() int {
	for _, choice := range e.rules.Steps.Elect {
		if candidate := e.choose(choice); candidate != Nobody {
			return candidate
		}
	}
	return Nobody
}

func (e *execution) choose(choice Choice) int {
	s := e.state
	switch {
	case choice == FromISR:
		return e.rules.MemberToLead(e.config, s)
	case choice == FromELR && s.ISRSize() == 0:
		return s.First(func(b *Broker) bool { return b.Up && b.Eligible })
	case choice == LastLeader && s.ISRSize() == 0 && s.ELRSize() == 0:
		return e.rules.LastToLead(s) // the broker that led when the ISR became empty, if it is up
	case choice == LastLeaderFirst && s.ISRSize() == 0:
		return e.rules.LastToLead(s)
	case choice == AnyAlive:
		return s.First((*Broker).IsUp)
	default:
		return Nobody
	}
}

// install makes candidate the leader. If the candidate is not in the ISR, the ISR is replaced by one
// that contains only the candidate.
func (e *execution) install(candidate int) {
	b := &e.state.Brokers[candidate]
	if !b.InISR {
		e.changeISR(func(i int, _ *Broker) bool { return i == candidate })
		b.Eligible = b.Eligible && e.rules.StaysEligibleAsLeader()
	}
	e.setLeader(candidate)
}

func (e *execution) setLeader(broker int) {
	e.state.Leader = broker
	e.perform(e.rules.Steps.Lead)
}

func (e *execution) beginEpoch() {
	s, leader := e.state, e.leader()
	s.Epoch = e.rules.NextEpoch(s.Epoch, NewLeader)
	// The last known leader, s.Last, is remembered only while the partition has no leader.
	s.Last = Nobody
	s.Start = leader.LEO() // the new epoch begins at the end of the new leader's log
	leader.HW = e.rules.LeaderHW(leader)
}

func (e *execution) forgetFollowers() {
	for i := range e.state.Brokers {
		// A new leader does not know a follower's log end offset until that follower fetches.
		e.state.Brokers[i].Known = Unknown
	}
}

// dropLeader leaves the partition without a leader.
func (e *execution) dropLeader() {
	s := e.state
	if !s.HasLeader() {
		return
	}
	if s.ISRSize() == 0 {
		s.Last = s.Leader
	}
	s.Leader, s.Start = Nobody, 0
	s.Epoch = e.rules.NextEpoch(s.Epoch, NoLeader)
	e.perform(e.rules.Steps.Vacate)
}
