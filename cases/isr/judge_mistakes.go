package isr

import (
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/reference/isr"
)

// mistakeTests returns a test for each mistake that the lesson names. A test reads only the field that matters, and
// compares it with what the program itself has printed. Its numbers leave room for other faults, such as an offset that
// is off by one.
func mistakeTests() []gen.MistakeTest {
	all := setups()
	withOthersFirst := slices.Concat(all[1:], all[:1])
	return []gen.MistakeTest{
		inSetups("shrink-at-limit", all, tester.shrinkAtLimit),
		inSetups("equality-to-stay", all, tester.equalityToStay),
		inSetups("no-second-branch", all, tester.noSecondBranch),
		inSetups("early-rejoin", withOthersFirst, tester.earlyRejoin),
		inSetups("hw-over-all-replicas", withOthersFirst, tester.hwOverAllReplicas),
		inSetups("hw-decreases", all, tester.hwDecreases),
	}
}

// shrinkAtLimit looks for a follower that stays at LAG_MAX - 1 and leaves at LAG_MAX. If the limit is right in another
// situation, it is not the comparison that is wrong, but a stored time.
func (t tester) shrinkAtLimit() (found outcome) {
	if !t.removesLateFollower() {
		return outcome{}
	}
	for _, situation := range []struct {
		caughtUpAt int64
		commands   []isr.Command
	}{
		{100, []isr.Command{add(50, 2), fetch(100, subject, 2)}},
		{0, []isr.Command{add(50, 2)}},
	} {
		after := func(lag int64) experiment {
			now := situation.caughtUpAt + lag
			return t.try(append(situation.commands, fetch(400, others, 2), fetch(now, others, 2), wait(now))...)
		}
		switch atLimit := after(testLagMax); {
		case atLimit.last.in && after(testLagMax+1).last.out:
			return outcome{isRefuted: true}
		case found.trigger == nil && atLimit.last.out && after(testLagMax-1).last.in:
			found = atLimit.showsIn(labelISR)
		}
	}
	return found
}

// equalityToStay looks for a follower that was caught up a moment ago, and leaves just because it lacks one record.
func (t tester) equalityToStay() outcome {
	withLog := func(records int64) (equal, behind []isr.Command) {
		if records > 0 {
			equal = []isr.Command{add(1, records), fetch(2, subject, records)}
		}
		behind = append(slices.Clone(equal), add(3, 1), fetch(4, others, records), wait(5))
		return append(equal, fetch(4, others, records), wait(5)), behind
	}
	for _, records := range []int64{4, 0} {
		equal, behind := withLog(records)
		trigger := t.try(behind...)
		if found := t.leavesAtItsFetch(trigger); found.trigger != nil {
			return found
		}
		if !trigger.last.out {
			return outcome{isRefuted: trigger.last.in && t.removesLateFollower()}
		}
		if t.try(equal...).last.in {
			return trigger.showsIn(labelISR)
		}
	}
	return outcome{}
}

// leavesAtItsFetch looks for a follower that stays while it silently lacks a record, but leaves if a fetch says so.
func (t tester) leavesAtItsFetch(silent experiment) outcome {
	fetchAt := func(offset int64) experiment {
		return t.try(add(1, 4), fetch(2, subject, 4), add(3, 2), fetch(4, subject, offset), wait(5))
	}
	if !silent.last.in || !fetchAt(5).last.out || !fetchAt(6).last.in {
		return outcome{}
	}
	return fetchAt(5).showsIn(labelISR)
}

// noSecondBranch looks for a follower that is always one fetch behind, and leaves as if it had never caught up. The
// second, longer run is for a program whose limit is too high.
func (t tester) noSecondBranch() outcome {
	if !t.removesLateFollower() {
		return outcome{}
	}
	for _, rounds := range []int64{3, 8} {
		trigger := t.trail(rounds, 0, 0)
		switch {
		case !trigger.last.out:
		case t.trail(rounds, 1, 0).last.in, t.creditsAFetchBehind(): // there is a second branch, but a wrong one
			return outcome{isRefuted: true}
		case t.trail(rounds, 0, rounds-1).last.in: // the same time counts if the first branch gives it
			return trigger.showsIn(labelISR)
		default:
			return outcome{}
		}
	}
	// This trace has a single STATUS. A program that removes every late follower only at the second one keeps this
	// follower too, even without a second branch, so its reply is no evidence.
	return outcome{isRefuted: t.trail(8, 0, 0).last.in && !t.afterLeaving().previous.in}
}

// creditsAFetchBehind reports whether a follower that is always behind stays or leaves depending on its offsets. Its
// second fetch is either one that any second branch would accept, just below the leader's LEO, at the HW and level
// with the others, or one that none should. The long log is for a branch that compares an offset with a time.
func (t tester) creditsAFetchBehind() bool {
	fetchAt := func(leo, first, second int64) observation {
		return t.tryExactly(add(0, leo), fetch(395, others, leo-1), fetch(400, subject, first), add(410, 2),
			fetch(415, others, leo+1), fetch(420, subject, second), add(430, 2), fetch(600, others, leo+4),
			wait(610)).last
	}
	differs := func(leo int64) bool {
		near, far := fetchAt(leo, leo-1, leo+1), fetchAt(leo, 0, 0)
		return near.in && far.out || near.out && far.in
	}
	return differs(20) || !t.singleRecords && differs(2000)
}

// trail runs rounds in which the log grows, and the subject fetches at the previous round's LEO plus ahead. In the
// round caughtUpIn, counted from 1, it fetches at the current LEO.
func (t tester) trail(rounds, ahead, caughtUpIn int64) experiment {
	const period = 200
	commands := []isr.Command{fetch(5, subject, 0)}
	leo := int64(0)
	for round := int64(1); round <= rounds; round++ {
		records, offset := int64(2), leo+ahead
		if t.followers == 1 { // the subject then stays behind even if APPEND replaces the LEO
			records += leo
		}
		if leo += records; round == caughtUpIn {
			offset = leo
		}
		now := round * period
		commands = append(commands, add(now-10, records), fetch(now, subject, offset), fetch(now, others, leo))
	}
	return t.try(append(commands, wait(rounds*period+10))...)
}

// removesLateFollower reports whether a follower that is far too late leaves the ISR. The second trace has a single
// STATUS, for a program that crashes when it removes a follower again.
func (t tester) removesLateFollower() bool {
	return t.afterLeaving().last.out || t.try(add(10, 12), fetch(2000, others, 12), wait(2000)).last.out
}

// afterLeaving runs the commands once the subject should have left the ISR with the LEO 0, and the HW should be 12.
func (t tester) afterLeaving(commands ...isr.Command) experiment {
	before := []isr.Command{
		fetch(5, subject, 0), add(10, 12), fetch(2000, others, 12), wait(2000), fetch(2010, others, 12), wait(2010),
	}
	return t.try(append(before, commands...)...)
}

// earlyRejoin looks for a follower that rejoins far below the HW that the program has printed.
//
// STATUS removes such a follower again unless the second branch of the caught-up rule applies. Without that branch, the
// mistake shows only in that the follower holds the HW back meanwhile.
func (t tester) earlyRejoin() outcome {
	if left := t.afterLeaving().last; !left.out || !(left.hw > 1) {
		return outcome{}
	}
	// The others reach 25 and go back to 16, so the HW ends at 25 only if the subject does not count meanwhile.
	othersGoOn := func(first ...isr.Command) []isr.Command {
		return append(first, add(2030, 13), fetch(2040, others, 25), add(2045, 1), fetch(2050, others, 16), wait(2060))
	}
	control := t.afterLeaving(othersGoOn()...)
	if !control.last.out {
		return outcome{}
	}
	holdsBack := func(e experiment) bool { return e.last.hw < control.last.hw }
	fromZero := t.afterLeaving(othersGoOn(fetch(2020, subject, 0))...)
	staysOut := fromZero.last.out && !holdsBack(fromZero)
	asMember := othersGoOn(add(10, 12), fetch(2000, others, 12), fetch(2020, subject, 0))
	if staysOut && holdsBack(t.try(asMember...)) || t.ignoresOffsets() {
		return outcome{isRefuted: true}
	}
	if e := t.afterLeaving(fetch(2020, subject, 0), wait(2030)); e.last.in {
		return e.showsIn(labelISR)
	}
	if found := t.rejoinsInTime(); found.trigger != nil || !holdsBack(fromZero) {
		return found
	}
	// If the subject still holds the HW back after a reply has shown it outside the ISR, it need not have rejoined.
	later := append(othersGoOn(fetch(2020, subject, 0)), add(2065, 1), fetch(2070, others, 27), wait(2080))
	if e := t.afterLeaving(later...); e.last.out && e.last.hw == e.previous.hw {
		return outcome{}
	}
	return fromZero.showsIn(labelHW)
}

// rejoinsInTime looks for an early rejoin of a follower that is not late, thanks to the second branch.
func (t tester) rejoinsInTime() outcome {
	fetchBy := func(follower int, offset int64) experiment {
		return t.afterLeaving(fetch(2020, subject, 0), add(2030, 16), fetch(2040, others, 28), wait(2040),
			fetch(2050, others, 28), wait(2050), fetch(2060, follower, offset), wait(2070))
	}
	trigger := fetchBy(subject, 13)
	isBelowHW := trigger.previous.out && trigger.previous.hw >= 27
	if isBelowHW && trigger.last.in && fetchBy(others, 28).last.out {
		return trigger.showsIn(labelISR)
	}
	return outcome{}
}

// ignoresOffsets reports whether a fetch from the start of the log raises the HW. Such a program is wrong about the
// follower's LEO, and lets it rejoin by the right rule.
func (t tester) ignoresOffsets() bool {
	before := t.try(add(10, 8), wait(40)).last
	after := t.try(add(10, 8), fetch(30, subject, 0), fetch(30, others, 0), wait(40)).last
	return after.in && (before.out || after.hw > before.hw+1)
}

// hwOverAllReplicas looks for a HW that depends on the LEO of a follower outside the ISR, and not on those of the
// members.
func (t tester) hwOverAllReplicas() outcome {
	leftAt := func(offset int64) experiment {
		return t.try(add(10, offset), fetch(20, subject, offset), add(30, 5-offset), fetch(2000, others, 5),
			wait(2000), add(2010, 6), fetch(2020, others, 11), wait(2030))
	}
	isStuck := func(e experiment) bool { return e.previous.out && e.last.out && e.last.hw == e.previous.hw }
	trigger := leftAt(1)
	if !isStuck(trigger) {
		return outcome{isRefuted: trigger.last.out && trigger.last.hw > 2}
	}
	if control := leftAt(3); !isStuck(control) || !(control.last.hw > trigger.last.hw) {
		return outcome{}
	}
	if t.stopsWithoutSubject() {
		return outcome{isRefuted: true}
	}
	return trigger.showsIn(labelHW)
}

// stopsWithoutSubject reports whether the HW stands still while the subject is outside the ISR, even below its LEO.
func (t tester) stopsWithoutSubject() bool {
	if t.followers == 1 || t.minISR > 1 { // a program may also stop the HW while the ISR is too small
		return false
	}
	e := t.try(add(10, 2), fetch(15, others, 2), add(20, 6), fetch(25, subject, 8), wait(2000),
		fetch(2010, others, 8), wait(2020))
	return e.last.out && e.last.hw == e.previous.hw && e.last.hw < 7
}

// hwDecreases looks for a HW that follows the offsets down, and stays if they stay.
func (t tester) hwDecreases() outcome {
	backTo := func(offset int64) experiment {
		return t.try(add(10, 8), fetch(20, subject, 8), fetch(20, others, 8), wait(30),
			fetch(40, subject, offset), fetch(40, others, offset), wait(50))
	}
	trigger := backTo(1)
	if !(trigger.last.hw < trigger.previous.hw) {
		return outcome{}
	}
	if control := backTo(8); control.last.hw < control.previous.hw || backTo(3).last.hw <= trigger.last.hw {
		return outcome{isRefuted: true}
	}
	return trigger.showsIn(labelHW)
}
