package failover

// This file implements the actions that concern the leadership.
// actions.go describes each action.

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
	case TakeBack:
		if e.preferredIsNotLeader() {
			e.install(preferredLeader)
		}
	case TakeBackAsItIs:
		if e.preferredIsNotLeader() {
			e.setLeader(preferredLeader)
		}
	case TakeOffice:
		e.beginEpoch()
	case ResetISR:
		e.changeISR(func(i int, _ *Broker) bool { return i == e.state.Leader })
	case FillISR:
		e.changeISR(func(_ int, b *Broker) bool { return b.Up })
	case ForgetFollowers:
		e.forgetFollowers()
	case DropRequests:
		e.state.Waiting = e.state.Waiting[:0]
	case JudgeLoss:
		e.state.Lost = e.rules.LostTo(e.state, e.leader())
	}
}

// preferredIsNotLeader reports whether the command names the preferred leader (the first broker of
// REPLICAS) while that broker is not the leader.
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

// candidate returns the first broker that one of the choices in Steps.Elect yields, or Nobody.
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
		return e.rules.LastToLead(s)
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
	s.Last = Nobody
	s.Start = leader.LEO()
	leader.HW = e.rules.LeaderHW(leader)
}

func (e *execution) forgetFollowers() {
	for i := range e.state.Brokers {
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
