package isr

import (
	"fmt"
	"slices"

	"isrgrade/reference"
)

// Notes returns an explanation of what a correct leader does for one command. It lists each rule
// that decided something, with the numbers that the rule compared. s is the state before the
// command; it is not modified. Lines have no newline and fit in 78 columns unless their numbers are
// long.
func Notes(c *Config, s *State, command Command) []reference.Note {
	var lines []reference.Note
	rules, state := CorrectRules(), s.Clone()
	for _, action := range rules.stepsOf(command.Kind) {
		before := state.Clone()
		rules.perform([]Action{action}, c, &state, &command)
		lines = append(lines, explainAction(action, transition{c, &before, &state, command})...)
	}
	return lines
}

// transition holds what is needed to explain one step of a command, such as raising the HW: the command, and the states
// before and after that step.
type transition struct {
	config        *Config
	before, after *State
	command       Command
}

func explainAction(action Action, tr transition) []reference.Note {
	switch action {
	case GrowLog:
		return reference.About(reference.LogTopic, tr.explainLEO())
	case CreditCaughtUp: // updates the follower's lastCaughtUpTime
		return tr.explainCaughtUp()
	case JoinFetcher:
		return reference.AboutBroker(reference.JoinTopic, tr.config.Replicas[tr.command.Follower], tr.explainJoin())
	case ShrinkISR:
		return tr.explainShrink()
	case RaiseHW:
		return reference.About(reference.HWTopic, tr.explainHW())
	case Print:
		return reference.About(reference.WritesTopic, tr.explainWrites())
	default:
		return nil
	}
}

func (tr transition) explainLEO() []reference.Note {
	return notef("leader LEO = %d", tr.after.LeaderLEO())
}

func (tr transition) explainCaughtUp() []reference.Note {
	follower := tr.command.Follower
	return FetchReason{
		Broker: tr.config.Replicas[follower], Offset: tr.command.Offset, LEO: tr.before.LeaderLEO(),
		Previous: tr.before.Replicas[follower].LastFetchLeaderLEO, CaughtUp: tr.after.Replicas[follower].LastCaughtUpTime,
		First: !tr.before.Replicas[follower].Fetched, PreviousTime: tr.before.Replicas[follower].LastFetchTime,
	}.Notes()
}

func (tr transition) explainJoin() []reference.Note {
	follower := tr.command.Follower
	if tr.before.Replicas[follower].InISR {
		return nil
	}
	id, leo, hw := tr.config.Replicas[follower], tr.before.Replicas[follower].LEO, tr.before.HW
	if tr.after.Replicas[follower].InISR {
		return notef("broker %d: LEO %d >= HW %d, it rejoins the ISR", id, leo, hw)
	}
	return notef("broker %d: LEO %d < HW %d, it stays out of the ISR", id, leo, hw)
}

func (tr transition) explainShrink() []reference.Note {
	var lines []reference.Note
	for i := Leader + 1; i < len(tr.before.Replicas); i++ {
		if tr.before.Replicas[i].InISR {
			note := []reference.Note{tr.explainLeavesOrStays(i)}
			lines = append(lines, reference.AboutBroker(reference.ShrinkTopic, tr.config.Replicas[i], note)...)
		}
	}
	return lines
}

func (tr transition) explainLeavesOrStays(follower int) reference.Note {
	id, now, limit := tr.config.Replicas[follower], tr.command.Time, tr.config.LagMax
	caughtUp := tr.before.Replicas[follower].LastCaughtUpTime
	if tr.after.Replicas[follower].InISR {
		return reference.Notef("broker %d: %d - %d = %d <= %d, it stays", id, now, caughtUp, now-caughtUp, limit)
	}
	return reference.Notef("%d - %d = %d > %d: broker %d leaves the ISR", now, caughtUp, now-caughtUp, limit, id)
}

// explainHW explains how the HW was computed. At APPEND and FETCH it returns nothing, unless the HW rose or is above
// the smallest LEO in the ISR.
func (tr transition) explainHW() []reference.Note {
	leos := tr.mapISR(func(i int) int64 { return tr.after.Replicas[i].LEO })
	smallest := slices.Min(leos)
	minimum := fmt.Sprintf("min(%s) = %d", joinNumbers(leos), smallest)
	members := tr.mapISR(func(i int) int64 { return tr.config.Replicas[i] })
	whose := "brokers " + joinNumbers(members)
	if len(members) == 1 { // a single id, as in "brokers 128", would read as a number of brokers
		whose = "only broker " + joinNumbers(members)
	}
	switch {
	case smallest < tr.after.HW:
		return notef("%s (%s), but the HW never decreases: it stays %d", minimum, whose, tr.after.HW)
	case tr.after.HW > tr.before.HW:
		return notef("HW = %s (%s), was %d", minimum, whose, tr.before.HW)
	case tr.command.Kind == Status:
		return notef("HW = %s (%s)", minimum, whose)
	default:
		return nil
	}
}

// mapISR calls number with the index of each replica that is in the ISR after the step, and returns the results.
func (tr transition) mapISR(number func(replica int) int64) []int64 {
	var numbers []int64
	for i := range tr.after.Replicas {
		if tr.after.Replicas[i].InISR {
			numbers = append(numbers, number(i))
		}
	}
	return numbers
}

func (tr transition) explainWrites() []reference.Note {
	size, minISR := tr.after.ISRSize(), tr.config.MinISR
	if size >= minISR {
		return notef("%d in sync >= MIN_ISR %d: writes are accepted", size, minISR)
	}
	return notef("%d in sync < MIN_ISR %d: writes are refused", size, minISR)
}

func notef(format string, values ...any) []reference.Note {
	return []reference.Note{reference.Notef(format, values...)}
}
