package produce

import "isrgrade/reference"

// This file keeps the names of earlier releases compiling.

// Deprecated: Use CheckInvariants.
func CheckLaws(c *Config, before *State, after *State, command Command) error {
	return CheckInvariants(c, before, after, command)
}

// Deprecated: Use NewValidator.
func NewLedger() reference.Validator { return NewValidator() }

// Deprecated: Use Validator.
type Ledger = Validator

// Deprecated: Use Unset.
const Unnoted = Unset

// Deprecated: Use ResignOutcome.
type Farewell = ResignOutcome

// Deprecated: Use ToGeneric.
func (command Command) Uniform() reference.Command { return command.ToGeneric() }

// Deprecated: Use FromGeneric.
func Typed(command *reference.Command) Command { return FromGeneric(command) }

// Deprecated: Use CorrectRules.
func Right() Rules { return CorrectRules() }

// Deprecated: Use RejectIfNotLeader.
const TurnAway = RejectIfNotLeader

// Deprecated: Use AnswerOrQueueConsumer.
const Serve = AnswerOrQueueConsumer

// Deprecated: Use AnswerOrQueueProducer.
const Settle = AnswerOrQueueProducer

// Deprecated: Use ExpireNewProducer.
const ExpireArrived = ExpireNewProducer
