package failover

import "fmt"

// This file continues explain.go. It explains crashes, starts and elections, and their effects on the HW, the
// ISR and the eligible leader replicas (ELR), which have left the ISR but are still safe to elect. x.before
// and x.after are the states around the command, and x.broker returns the broker that the command names.

func (x *explainer) explainDown() {
	before, id := x.broker(x.before), x.id(x.command.Broker)
	verb := "dies"
	if x.command.Kind == Stop {
		verb = "shuts down cleanly"
	}
	x.addLine("%d %s", id, verb)
	x.explainLostTail()
	switch {
	case !before.InISR:
		x.addLine("it was not in the ISR")
	case x.broker(x.after).InISR:
		x.addLine("it is the last member of the ISR: it stays in it")
	default:
		x.explainMembers()
	}
	if x.command.Broker == x.before.Leader {
		x.explainElection()
		return
	}
	x.explainHW()
}

// explainLostTail explains which records a crash removed from the log.
func (x *explainer) explainLostTail() {
	before, after := x.broker(x.before), x.broker(x.after)
	lost := before.Log[before.LEO()-x.command.Lost:] // Lost is a number of records
	if len(lost) == 0 {
		return
	}
	x.addLine("%s is gone from its disk: LEO(%d) = %d", x.recordsOf(lost), x.id(x.command.Broker), before.LEO()-len(lost))
	if after.HW < before.HW {
		x.addLine("HW(%d) = %d, the end of its log      (it was %d)", x.id(x.command.Broker), after.HW, before.HW)
	}
}

func (x *explainer) recordsOf(log Log) string {
	var records []Record
	for _, entry := range log {
		records = append(records, entry.Record)
	}
	return x.recordNames(records)
}

func (x *explainer) explainUp() {
	b, id := x.broker(x.before), x.id(x.command.Broker)
	x.addLine("%d is up again, LEO %d and HW %d, read from its disk", id, b.LEO(), b.HW)
	if x.config.ELR && b.Eligible && !b.Clean { // Clean: it had shut down cleanly
		x.addLine("it did not shut down cleanly: it leaves the ELR")
	}
	if !x.before.HasLeader() {
		x.explainElection()
	}
}

func (x *explainer) explainRestart() {
	x.addLine("%d dies and is back before the controller notices", x.id(x.command.Broker))
	x.explainLostTail()
	before, after := x.broker(x.before), x.broker(x.after)
	switch {
	case before.InISR && !after.InISR:
		x.addLine("with ELR on that is an unclean shutdown: it is in neither ISR nor ELR")
		x.explainMembers()
	case before.Eligible && !after.Eligible:
		x.addLine("that is an unclean shutdown: it leaves the ELR")
	case before.InISR:
		x.addLine("it stays in the ISR")
	}
	x.explainHW()
}

func (x *explainer) explainPreferred() {
	first := x.id(preferredLeader)
	switch {
	case !x.before.HasLeader():
		x.addLine("there is no leader: ELECT preferred does nothing")
	case x.before.Leader == preferredLeader:
		x.addLine("%d, the first of REPLICAS, is already the leader", first)
	case !x.before.Brokers[preferredLeader].Up:
		x.addLine("%d, the first of REPLICAS, is down: nothing changes", first)
	case !x.before.Brokers[preferredLeader].InISR:
		x.addLine("%d, the first of REPLICAS, is not in the ISR: nothing changes", first)
	default:
		x.addLine("%d, the first of REPLICAS, is up and in the ISR: it takes over", first)
		x.explainNewLeader()
	}
}

func (x *explainer) explainUnclean() {
	switch {
	case x.before.HasLeader():
		x.addLine("%d leads: ELECT unclean does nothing", x.leaderID())
	case !x.after.HasLeader():
		x.addLine("no broker is up: ELECT unclean does nothing")
	default:
		x.addLine("%d is the first of REPLICAS that is up: it leads, whatever its log holds", x.id(x.after.Leader))
		x.addLine("ISR = %s", x.members(x.after, inISR))
		x.explainNewLeader()
	}
}

func (x *explainer) explainElection() {
	if !x.after.HasLeader() {
		x.explainNoLeader()
		return
	}
	leader, id := x.after.Leader, x.id(x.after.Leader)
	switch {
	case x.wasLiveMember(leader):
		x.addLine("%d is the first of REPLICAS that is up and in the ISR: it leads", id)
	case x.wasEligible(leader):
		x.addLine("the ISR is empty; %d is the first of REPLICAS up and eligible: it leads", id)
		x.addLine("ISR = %s, ELR = %s", x.members(x.after, inISR), x.members(x.after, inELR))
	default:
		x.addLine("ISR and ELR are empty; %d, the last leader, is up: it leads, alone", id)
	}
	x.explainNewLeader()
}

// wasLiveMember reports whether the new leader was elected from the ISR.
func (x *explainer) wasLiveMember(leader int) bool {
	wentDown := x.command.Kind != Start && leader == x.command.Broker
	return x.before.Brokers[leader].InISR && !wentDown
}

// wasEligible reports whether the new leader was in the ELR when it was elected. A broker that starts after a
// crash leaves the ELR before the election, so it does not count.
func (x *explainer) wasEligible(leader int) bool {
	b := &x.before.Brokers[leader]
	return b.Eligible && (b.Clean || leader != x.command.Broker)
}

func (x *explainer) explainNoLeader() {
	reason := "no member of the ISR is up"
	switch {
	case x.after.ISRSize() == 0 && x.after.ELRSize() == 0:
		reason = "ISR and ELR are empty and the last leader is down"
	case x.after.ISRSize() == 0:
		reason = fmt.Sprintf("the ISR is empty and no member of the ELR (%s) is up", x.members(x.after, inELR))
	}
	if !x.before.HasLeader() {
		x.addLine("%s: there is still no leader", reason)
		return
	}
	x.addLine("%s: no leader, EPOCH = %d", reason, x.after.Epoch)
	if lastLeader := x.after.Last; lastLeader != Nobody {
		x.addLine("LAST = %d, the leader that emptied the ISR", x.id(lastLeader))
	}
	x.explainWaiting()
}

// explainNewLeader explains the initial state of a new leader.
func (x *explainer) explainNewLeader() {
	leader := &x.after.Brokers[x.after.Leader]
	x.addLine("EPOCH = %d, it begins at %d, the leader's LEO", x.after.Epoch, x.after.Start)
	x.explainWaiting()
	if lost := newlyLost(x.before.Lost, x.after.Lost); len(lost) > 0 {
		x.addLine("%s was acknowledged and %d does not have it: lost", x.recordNames(lost), x.id(x.after.Leader))
	}
	if x.after.ISRSize() > 1 {
		x.addLine("HW = %d, its own; no follower's LEO is known yet", leader.HW)
		return
	}
	x.explainSoleMember(leader)
}

func (x *explainer) explainSoleMember(leader *Broker) {
	if x.config.MinISR > 1 {
		x.addLine("HW = %d, its own; it is frozen below min.insync.replicas %d", leader.HW, x.config.MinISR)
		return
	}
	x.addLine("HW = min(%d) = %d: it is alone in the ISR", leader.LEO(), leader.HW)
}

func newlyLost(before, after []Record) []Record {
	var lost []Record
	alreadyLost := recordSetOf(before)
	for _, record := range after {
		if !alreadyLost.Has(record) {
			lost = append(lost, record)
		}
	}
	return lost
}

// explainWaiting explains which PRODUCE requests will never be answered because they were waiting at the
// old leader.
func (x *explainer) explainWaiting() {
	var dropped []Record
	acknowledged := recordSetOf(x.after.Acknowledged)
	for _, request := range x.before.Waiting {
		if !acknowledged.Has(request.Record) {
			dropped = append(dropped, request.Record)
		}
	}
	if len(dropped) > 0 {
		x.addLine("the request for %s was sent to the old leader: never answered", x.recordNames(dropped))
	}
}

// explainMembers explains the new ISR and ELR.
func (x *explainer) explainMembers() {
	if !x.config.ELR {
		x.addLine("ISR = %s", x.members(x.after, inISR))
		return
	}
	size := x.isrSizeAfterChange()
	relation := ">= min.insync.replicas %d: the ELR is empty"
	if size < x.config.MinISR {
		relation = "< min.insync.replicas %d: brokers that leave are eligible"
	}
	x.addLine("%d in the ISR "+relation, size, x.config.MinISR)
	x.addLine("ISR = %s, ELR = %s", x.members(x.after, inISR), x.members(x.after, inELR))
}

// isrSizeAfterChange returns the size of the ISR just after the broker that the command names has left
// or joined the ISR, and before any election.
func (x *explainer) isrSizeAfterChange() int {
	if x.broker(x.before).InISR {
		return x.before.ISRSize() - 1
	}
	return x.before.ISRSize() + 1
}

// explainHW explains the leader's HW if it has moved, or if requests are still waiting for it to move.
func (x *explainer) explainHW() {
	if !x.before.HasLeader() || x.after.Leader != x.before.Leader {
		return
	}
	before, after := &x.before.Brokers[x.before.Leader], &x.after.Brokers[x.after.Leader]
	switch {
	case after.HW > before.HW:
		x.addLine("HW = min(%s) = %d      (it was %d)", x.knownLEOs(), after.HW, before.HW)
		x.explainAnswers()
	case len(x.after.Waiting) == 0:
	case x.after.ISRSize() < x.config.MinISR:
		x.addLine("HW stays %d: %d in sync < min.insync.replicas %d", after.HW, x.after.ISRSize(), x.config.MinISR)
	default:
		x.addLine("HW stays %d: min(%s)", after.HW, x.knownLEOs())
	}
}

func (x *explainer) explainAnswers() {
	if acknowledged := x.after.Acknowledged[len(x.before.Acknowledged):]; len(acknowledged) > 0 {
		x.addLine("it has passed %s: answered", x.recordNames(acknowledged))
	}
}

// knownLEOs lists the LEOs of the ISR members as the leader knows them, its own first.
func (x *explainer) knownLEOs() string {
	text := fmt.Sprint(x.after.Brokers[x.after.Leader].LEO())
	for i := range x.after.Brokers {
		b := &x.after.Brokers[i]
		switch {
		case i == x.after.Leader || !b.InISR:
		case b.Known == Unknown: // Known is its LEO as the leader knows it
			text += fmt.Sprintf(",unknown for %d", x.id(i))
		default:
			text += fmt.Sprintf(",%d", b.Known)
		}
	}
	return text
}

func (x *explainer) explainStatus() {
	s := x.after
	if !s.HasLeader() {
		x.addLine("there is no leader; ISR = %s", x.members(s, inISR))
		return
	}
	x.addLine("%d leads in epoch %d, which began at %d; LEOs as it knows them: %s", x.id(s.Leader), s.Epoch, s.Start, x.knownLEOs())
}
