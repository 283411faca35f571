package isr

import (
	"fmt"
	"slices"
)

// Explain returns an explanation of what a correct leader does for one command. It lists each rule
// that decided something, with the numbers that the rule compared. s is the state before the
// command; it is not modified. Lines have no newline and fit in 78 columns unless their numbers are
// long.
func Explain(c *Config, s *State, command Command) []string {
	var lines []string
	rules, state := Lesson(), s.Clone()
	for _, action := range rules.stepsOf(command.Kind) {
		before := state.Clone()
		rules.perform([]Action{action}, c, &state, &command)
		lines = append(lines, reasons(action, transition{c, &before, &state, command})...)
	}
	return lines
}

// transition is one action of a command, with the states before and after it.
type transition struct {
	config        *Config
	before, after *State
	command       Command
}

func reasons(action Action, at transition) []string {
	switch action {
	case GrowLog:
		return at.whyLEO()
	case CreditCaughtUp:
		return at.whyCaughtUp()
	case JoinFetcher:
		return at.whyJoin()
	case ShrinkISR:
		return at.whyShrink()
	case RaiseHW:
		return at.whyHW()
	case Print:
		return at.whyWrites()
	default:
		return nil
	}
}

func (at transition) whyLEO() []string {
	return []string{fmt.Sprintf("leader LEO = %d", at.after.LeaderLEO())}
}

func (at transition) whyCaughtUp() []string {
	follower := at.command.Follower
	return FetchReason{
		Broker: at.config.Replicas[follower], Offset: at.command.Offset, LEO: at.before.LeaderLEO(),
		Previous: at.before.Replicas[follower].LastFetchLeaderLEO, CaughtUp: at.after.Replicas[follower].LastCaughtUpTime,
	}.Lines()
}

func (at transition) whyJoin() []string {
	follower := at.command.Follower
	if at.before.Replicas[follower].InISR {
		return nil
	}
	id, leo, hw := at.config.Replicas[follower], at.before.Replicas[follower].LEO, at.before.HW
	if at.after.Replicas[follower].InISR {
		return []string{fmt.Sprintf("%d is not in the ISR and %d >= HW(%d): it rejoins", id, leo, hw)}
	}
	return []string{fmt.Sprintf("%d is not in the ISR and %d < HW(%d): it stays out", id, leo, hw)}
}

func (at transition) whyShrink() []string {
	var lines []string
	for i := Leader + 1; i < len(at.before.Replicas); i++ {
		if at.before.Replicas[i].InISR {
			lines = append(lines, at.whyLeavesOrStays(i))
		}
	}
	return lines
}

func (at transition) whyLeavesOrStays(follower int) string {
	id, now, limit := at.config.Replicas[follower], at.command.Time, at.config.LagMax
	caughtUp := at.before.Replicas[follower].LastCaughtUpTime
	if at.after.Replicas[follower].InISR {
		return fmt.Sprintf("broker %d: %d - %d = %d <= %d, it stays", id, now, caughtUp, now-caughtUp, limit)
	}
	return fmt.Sprintf("%d - %d = %d > %d: broker %d leaves the ISR", now, caughtUp, now-caughtUp, limit, id)
}

// whyHW explains the HW when it rises or is kept from decreasing, and always at STATUS.
func (at transition) whyHW() []string {
	leos := at.ofISR(func(i int) int64 { return at.after.Replicas[i].LEO })
	smallest := slices.Min(leos)
	minimum := fmt.Sprintf("min(%s) = %d", joined(leos), smallest)
	isStatus := at.command.Kind == Status
	switch {
	case smallest < at.after.HW:
		return []string{at.isrIfStatus() + fmt.Sprintf("HW stays %d: %s is lower and the HW never decreases", at.after.HW, minimum)}
	case at.after.HW > at.before.HW && isStatus:
		return []string{at.isrIfStatus() + fmt.Sprintf("HW = %s      (it jumped from %d)", minimum, at.before.HW)}
	case at.after.HW > at.before.HW:
		return []string{fmt.Sprintf("HW = %s      (it was %d)", minimum, at.before.HW)}
	case isStatus:
		return []string{at.isrIfStatus() + "HW = " + minimum}
	default:
		return nil
	}
}

func (at transition) isrIfStatus() string {
	if at.command.Kind != Status {
		return ""
	}
	ids := at.ofISR(func(i int) int64 { return at.config.Replicas[i] })
	return "ISR = " + joined(ids) + ". "
}

// ofISR returns one number for each in-sync replica.
func (at transition) ofISR(number func(replica int) int64) []int64 {
	var numbers []int64
	for i := range at.after.Replicas {
		if at.after.Replicas[i].InISR {
			numbers = append(numbers, number(i))
		}
	}
	return numbers
}

func (at transition) whyWrites() []string {
	size, minISR := at.after.ISRSize(), at.config.MinISR
	if size >= minISR {
		return []string{fmt.Sprintf("%d in sync >= min.insync.replicas %d: writes are accepted", size, minISR)}
	}
	return []string{fmt.Sprintf("%d in sync < min.insync.replicas %d: writes are refused", size, minISR)}
}

func joined(numbers []int64) string { return string(appendIDs(nil, numbers)) }
