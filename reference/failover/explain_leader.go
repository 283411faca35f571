package failover

import (
	"fmt"
	"strings"

	"isrgrade/reference"
)

// This file continues explain.go. It explains to a student what crashes, starts and elections do to the high watermark
// (HW), the ISR and the eligible leader replicas (ELR), which have left the ISR but are still safe to elect. In all
// methods, x.before and x.after are the states before and after the command, and x.broker returns the broker that the
// command names.

func (x *explainer) explainDown() {
	before, id := x.broker(x.before), x.id(x.command.Broker)
	verb := "dies"
	if x.command.Kind == Stop {
		verb = "shuts down cleanly"
	}
	x.addLine("broker %d %s", id, verb)
	x.about(reference.LogTopic, x.explainLostTail)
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
	lost := before.Log[before.LEO()-x.command.Lost:] // command.Lost is the number of records that the broker loses
	if len(lost) == 0 {
		return
	}
	x.addLine("it loses %s from its log: its LEO is now %d", x.recordsOf(lost), before.LEO()-len(lost))
	if after.HW < before.HW {
		x.addHWLine("its HW falls from %d to %d, the end of its log", before.HW, after.HW)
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
	x.addLine("broker %d is up again, with LEO %d and HW %d from its disk", id, b.LEO(), b.HW)
	if x.config.ELR && b.Eligible && !b.Clean { // b.Clean is false if the broker went down by a CRASH
		x.addLine("it went down by a CRASH, not a STOP: it leaves the ELR")
	}
	if !x.before.HasLeader() {
		x.explainElection()
	}
}

func (x *explainer) explainRestart() {
	x.addLine("broker %d dies and is back at once", x.id(x.command.Broker))
	x.about(reference.LogTopic, x.explainLostTail)
	before, after := x.broker(x.before), x.broker(x.after)
	switch {
	case before.InISR && !after.InISR:
		x.addLine("ELR is on: it leaves the ISR, and does not enter the ELR")
		x.explainMembers()
	case before.Eligible && !after.Eligible:
		x.addLine("a RESTART is not a clean shutdown: it leaves the ELR")
	case before.InISR:
		x.addLine("ELR is off, so nobody notices: it stays in the ISR")
	}
	x.explainHW()
}

func (x *explainer) explainPreferred() {
	first := x.id(preferredLeader)
	switch {
	case !x.before.HasLeader():
		x.addLine("there is no leader: ELECT preferred does nothing")
	case x.before.Leader == preferredLeader:
		x.addLine("broker %d, the first of REPLICAS, is already the leader", first)
	case !x.before.Brokers[preferredLeader].Up:
		x.addLine("broker %d, the first of REPLICAS, is down: nothing changes", first)
	case !x.before.Brokers[preferredLeader].InISR:
		x.addLine("broker %d, the first of REPLICAS, is not in the ISR: nothing changes", first)
	default:
		x.addLine("broker %d, the first of REPLICAS, is up and in the ISR: it now leads", first)
		x.explainNewLeader()
	}
}

func (x *explainer) explainUnclean() {
	switch {
	case x.before.HasLeader():
		x.addLine("broker %d leads: ELECT unclean does nothing", x.leaderID())
	case !x.after.HasLeader():
		x.addLine("no broker is up: ELECT unclean does nothing")
	default:
		x.addLine("broker %d is the first of REPLICAS that is up: it leads, with any log", x.id(x.after.Leader))
		x.explainLists(inISR, inELR)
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
		x.addLine("broker %d is the first of REPLICAS that is up and in the ISR: it leads", id)
	case x.wasEligible(leader):
		x.addLine("the ISR is empty; broker %d is the first of the ELR that is up: it leads", id)
		x.explainLists(inISR, inELR)
	default:
		x.addLine("ISR and ELR are empty, and LAST (broker %d) is up: it leads, ISR = %d", id, id)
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
	reason := reference.Notef("no member of the ISR is up")
	switch {
	case x.after.ISRSize() == 0 && x.after.ELRSize() == 0:
		reason = reference.Notef("ISR and ELR are empty, and LAST is down")
	case x.after.ISRSize() == 0:
		reason = reference.Notef("the ISR is empty and all of the ELR (%s) is down", x.members(x.after, inELR))
	}
	if !x.before.HasLeader() {
		x.addLine("%s: still no leader", reason)
		return
	}
	x.addLine("%s: no leader, new epoch %d", reason, x.after.Epoch)
	if lastLeader := x.after.Last; lastLeader != Nobody {
		x.addLine("LAST = %d: this leader was the last member of the ISR", x.id(lastLeader))
	}
	x.explainWaiting()
}

// explainNewLeader explains the initial state of a new leader.
func (x *explainer) explainNewLeader() {
	leader := &x.after.Brokers[x.after.Leader]
	x.addLine("the new epoch %d begins at offset %d, the new leader's LEO", x.after.Epoch, x.after.Start)
	x.explainWaiting()
	if lost := newlyLost(x.before.Lost, x.after.Lost); len(lost) > 0 {
		x.addLine("lost: %s (acknowledged, but not in the log of leader %d)", x.recordNames(lost), x.id(x.after.Leader))
	}
	if x.after.ISRSize() > 1 {
		x.addLine("the new leader keeps its own HW %d; it knows no follower's LEO yet", leader.HW)
		return
	}
	x.explainSoleMember(leader)
}

func (x *explainer) explainSoleMember(leader *Broker) {
	if x.config.MinISR > 1 {
		x.addLine("the new leader keeps its own HW %d: ISR size 1 < MIN_ISR %d", leader.HW, x.config.MinISR)
		return
	}
	x.addLine("the new leader is alone in the ISR: its HW is its LEO, %d", leader.HW)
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
		x.addLine("%s waited for the old leader, and will never be answered", x.recordNames(dropped))
	}
}

// explainMembers explains the ISR and the eligible leader replicas (ELR) just after the broker that the command names
// has joined or left the ISR. If the command also causes an election, it shows both lists as they were before that
// election.
func (x *explainer) explainMembers() {
	size := x.isrSizeAfterChange()
	switch {
	case !x.config.ELR:
	case size >= x.config.MinISR:
		x.addLine("ISR size %d >= MIN_ISR %d: the ELR is empty", size, x.config.MinISR)
	case x.broker(x.after).Eligible:
		x.addLine("ISR size %d < MIN_ISR %d: broker %d enters the ELR", size, x.config.MinISR, x.id(x.command.Broker))
	default:
		x.addLine("ISR size %d < MIN_ISR %d: the ELR is not emptied", size, x.config.MinISR)
	}
	// The ISR became empty. If it has a member after the command, that broker was elected from the ELR, so it is listed
	// here as still being in the ELR.
	if size == 0 {
		x.explainLists(func(*Broker) bool { return false }, func(b *Broker) bool { return b.InISR || b.Eligible })
		return
	}
	x.explainLists(inISR, inELR)
}

// explainLists adds a line that lists the ISR and, if they are enabled, the eligible leader replicas (ELR). It builds
// the two lists by applying isMember and isEligible to each broker in the state after the command.
func (x *explainer) explainLists(isMember, isEligible func(*Broker) bool) {
	if !x.config.ELR {
		x.addLine("the ISR is now %s", x.members(x.after, isMember))
		return
	}
	x.addLine("now ISR = %s, ELR = %s", x.members(x.after, isMember), x.members(x.after, isEligible))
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
		x.addHWLine("HW rises from %d to %d, the smallest LEO (%s)", before.HW, after.HW, x.knownLEOs())
		x.explainAnswers()
	case len(x.after.Waiting) == 0:
	case x.after.ISRSize() < x.config.MinISR:
		x.addHWLine("HW stays %d: ISR size %d < MIN_ISR %d", after.HW, x.after.ISRSize(), x.config.MinISR)
	default:
		x.addHWLine("HW stays %d (LEOs in the ISR: %s)", after.HW, x.knownLEOs())
	}
}

func (x *explainer) addHWLine(format string, values ...any) {
	x.addLine(format, values...)
	reference.About(reference.HWTopic, x.lines[len(x.lines)-1:])
}

func (x *explainer) explainAnswers() {
	if acknowledged := x.after.Acknowledged[len(x.before.Acknowledged):]; len(acknowledged) > 0 {
		x.addLine("the HW has passed %s: answer with NONE", x.recordNames(acknowledged))
	}
}

// knownLEOs lists the LEOs of the ISR members as the leader knows them, its own first.
func (x *explainer) knownLEOs() string {
	var text strings.Builder
	fmt.Fprintf(&text, "leader %d has %d", x.id(x.after.Leader), x.after.Brokers[x.after.Leader].LEO())
	for i := range x.after.Brokers {
		b := &x.after.Brokers[i]
		switch {
		case i == x.after.Leader || !b.InISR:
		case b.Known == Unknown: // the follower has not yet fetched from this leader
			fmt.Fprintf(&text, ", %d unknown", x.id(i))
		default:
			fmt.Fprintf(&text, ", %d has %d", x.id(i), b.Known)
		}
	}
	return text.String()
}

func (x *explainer) explainStatus() {
	s := x.after
	if !s.HasLeader() {
		x.addLine("there is no leader; ISR = %s", x.members(s, inISR))
		return
	}
	x.addLine("epoch %d began at offset %d; known LEOs: %s", s.Epoch, s.Start, x.knownLEOs())
}
