package kafka

import (
	"fmt"

	"isrgrade/reference"
)

// This file implements the input validator. It reports an invalid header or command as a reference.Problem, in which
// the field What says what is wrong, and the field Want advises what to write instead.

// NewValidator returns an input validator, which checks that each command of a trace is allowed at that
// point. The validator simulates the correct rules, because a command's validity depends on the
// partition's current version and on whether a request to the controller is unanswered.
func NewValidator() reference.Validator { return &validator{rules: CorrectRules()} }

type validator struct {
	config Config
	rules  Rules
	state  State
	reply  Reply
}

func (v *validator) Begin(config *reference.Config) *reference.Problem {
	v.config = readConfig(config)
	v.state = v.rules.Begin(&v.config)
	if v.config.HW > v.config.Log {
		return &reference.Problem{
			What: fmt.Sprintf("the HW is %d but the log holds %d records", v.config.HW, v.config.Log),
			Want: "the HW is from 0 to the length of the log, as in LOG 6 HW 2",
		}
	}
	if len(config.Brokers) > MaxBrokers {
		return &reference.Problem{
			What: fmt.Sprintf("BROKERS lists %d brokers", len(config.Brokers)),
			Want: fmt.Sprintf("list at most %d", MaxBrokers),
		}
	}
	return nil
}

func (v *validator) Check(generic *reference.Command) *reference.Problem {
	command := fromGeneric(generic)
	if v.state.Version == Unknown { // no LEADER command yet
		if problem := v.checkFirst(command); problem != nil {
			return problem
		}
	}
	switch command.Kind {
	case Lead:
		return v.checkLeader(command)
	case Register: // the BROKER command
		return v.checkBroker(command)
	case Append:
		return reference.CheckGrowth(v.state.LEO, command.Records)
	case Fetch:
		return v.checkFetch(command)
	case Respond: // the ANSWER command
		return v.checkAnswer()
	default:
		return nil
	}
}

func (v *validator) checkFirst(command Command) *reference.Problem {
	if command.Kind != Lead {
		return &reference.Problem{
			What: "the first command is not LEADER",
			Want: "begin with the metadata that makes this broker the leader: " + wantLeader,
		}
	}
	if command.Time <= v.config.LagMax {
		return &reference.Problem{
			What: fmt.Sprintf("the first command is at t=%d and LAG_MAX is %d", command.Time, v.config.LagMax),
			Want: "begin at a time greater than LAG_MAX, so that the time 0 always means never",
		}
	}
	return nil
}

func (v *validator) checkLeader(command Command) *reference.Problem {
	leaderID := v.config.Brokers[Leader].ID
	for _, list := range []struct {
		name    string
		brokers Set
	}{{"replicas", command.Replicas}, {"isr", command.ISR}} {
		if !list.brokers.Has(Leader) {
			return &reference.Problem{
				What: fmt.Sprintf("broker %d leads and is not in %s", leaderID, list.name),
				Want: fmt.Sprintf("list %d, the first of BROKERS, in replicas and in isr", leaderID),
			}
		}
	}
	if extra := command.ISR.Without(command.Replicas); extra != 0 {
		return &reference.Problem{
			What: fmt.Sprintf("isr lists %s, replicas does not", extra.Text(&v.config)),
			Want: "the ISR is a subset of the replicas",
		}
	}
	if command.Version >= v.state.Version && command.Epoch < v.state.Epoch {
		return &reference.Problem{
			What: fmt.Sprintf("the leader epoch is %d but was already %d", command.Epoch, v.state.Epoch),
			Want: "the leader epoch may decrease only in a LEADER with an older version",
		}
	}
	return nil
}

func (v *validator) checkFollower(command Command) *reference.Problem {
	if command.Broker != Leader {
		return nil
	}
	return &reference.Problem{What: fmt.Sprintf("broker %d is the leader", v.config.Brokers[Leader].ID), Want: wantFollower}
}

func (v *validator) checkBroker(command Command) *reference.Problem {
	if problem := v.checkFollower(command); problem != nil {
		return problem
	}
	if metadata := v.state.Metadata[command.Broker]; command.BrokerEpoch < metadata.Epoch {
		return &reference.Problem{
			What: fmt.Sprintf("broker %d has broker epoch %d but already had %d", metadata.ID, command.BrokerEpoch, metadata.Epoch),
			Want: "broker epochs never decrease",
		}
	}
	return nil
}

func (v *validator) checkFetch(command Command) *reference.Problem {
	if problem := v.checkFollower(command); problem != nil {
		return problem
	}
	if command.Last > command.Epoch {
		return &reference.Problem{
			What: fmt.Sprintf("the last record has leader epoch %d but the follower only knows epoch %d", command.Last, command.Epoch),
			Want: "last must not be greater than epoch",
		}
	}
	return nil
}

func (v *validator) checkAnswer() *reference.Problem {
	if v.state.Request.Open {
		return nil
	}
	return &reference.Problem{
		What: "no request to the controller is unanswered",
		Want: "ANSWER comes after an ALTER_PARTITION, once for each",
	}
}

// Take simulates a command that Check has accepted.
func (v *validator) Take(command *reference.Command) {
	v.rules.Step(&v.config, &v.state, fromGeneric(command), &v.reply)
}

// Fields describes the numbers into which Row flattens the validator's state, and from which SetRow restores it. The
// searches for test traces store and compare states in that form (see row.go).
func (v *validator) Fields() []reference.Field { return fields(&v.config) }

func (v *validator) Row(values []int64) ([]int64, bool) { return row(&v.config, &v.state, values) }

func (v *validator) SetRow(values []int64) { setRow(&v.config, &v.state, values) }

// StateOf returns the current state of the leader that a validator simulates. The validator must come
// from [NewValidator]. The state is not a copy, so the caller must not modify it.
func StateOf(v reference.Validator) *State { return &v.(*validator).state }
