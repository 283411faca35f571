package failover

// This file implements the actions that start and stop brokers and change the ISR. In all of them, e.broker() is the
// broker that the command names. Broker.Eligible marks the eligible leader replicas (ELR), which have left the ISR but
// are still safe to elect. Only STOP is a clean shutdown; CRASH and RESTART are unclean even if they lose no records.

func (e *execution) actOnMembers(action Action) {
	switch action {
	case GoDown:
		b := e.broker()
		b.Up, b.Clean = false, e.command.Kind == Stop
	case ComeUp:
		e.broker().Up = true
	case ReadHW: // a starting broker reads its high watermark from disk
		b := e.broker()
		b.HW = e.rules.HWOnStart(b.HW)
	case JoinISR:
		if !e.broker().InISR && e.rules.Joins(e.state, e.offset) {
			e.joinISR()
		}
	case LeaveISR:
		if e.broker().InISR && e.rules.LeavesISR(e.config, e.state) {
			// The controller learns that a shutdown was unclean only when the broker starts again. Until then, even a
			// broker that crashed can be in the ELR.
			const unclean = false
			e.leaveISR(unclean)
		}
	case LeaveByRestart:
		e.leaveByRestart()
	case ForfeitEligibility:
		if b := e.broker(); e.rules.Unclean(b.Clean) {
			b.Eligible = false
		}
	case ForceJoinISR: // only wrong rules from the catalogue use this action
		if !e.broker().InISR {
			e.joinISR()
		}
	}
}

// leaveByRestart updates the ISR and the ELR for the broker that a RESTART command names. A RESTART is never a clean
// shutdown, so with the correct rules and the ELR enabled, the broker ends up in neither list.
func (e *execution) leaveByRestart() {
	const clean = false
	b, unclean := e.broker(), e.rules.Unclean(clean)
	if b.InISR && e.rules.LeavesOnRestart(e.config) {
		e.leaveISR(unclean)
		return
	}
	if !b.InISR && unclean {
		b.Eligible = false
	}
}

func (e *execution) joinISR() {
	const member, unclean = true, false
	e.setMembership(member, unclean)
}

func (e *execution) leaveISR(unclean bool) {
	const member = false
	e.setMembership(member, unclean)
}

// setMembership adds the broker to the ISR if member is true, and removes it otherwise. It then updates the
// ELR. The argument unclean reports whether the broker is restarting after an unclean shutdown.
func (e *execution) setMembership(member, unclean bool) {
	broker := e.command.Broker
	sizeBefore := e.state.ISRSize()
	sizeAfter := sizeBefore + 1
	if !member {
		sizeAfter = sizeBefore - 1
	}
	for i := range e.state.Brokers {
		b := &e.state.Brokers[i]
		m := Membership{
			WasMember: b.InISR, IsMember: b.InISR, WasEligible: b.Eligible,
			Before: sizeBefore, After: sizeAfter,
		}
		if i == broker {
			m.IsMember, m.Unclean = member, unclean
		}
		b.InISR = m.IsMember
		b.Eligible = e.config.ELR && e.rules.StaysEligible(e.config, m)
	}
	e.state.Epoch = e.rules.NextEpoch(e.state.Epoch, ISRChanged)
}

// changeISR makes the ISR consist of the brokers for which the given function returns true.
func (e *execution) changeISR(belongs func(i int, b *Broker) bool) {
	changed := false
	for i := range e.state.Brokers {
		b := &e.state.Brokers[i]
		member := belongs(i, b)
		changed = changed || member != b.InISR
		b.InISR = member
	}
	if changed {
		e.state.Epoch = e.rules.NextEpoch(e.state.Epoch, ISRChanged)
	}
}
