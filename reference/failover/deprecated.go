package failover

import "isrgrade/reference"

// This file keeps the names of earlier releases compiling.

// Deprecated: Use CheckInvariants.
func CheckLaws(c *Config, before *State, after *State, command Command) error {
	return CheckInvariants(c, before, after, command)
}

// Deprecated: Use NewValidator.
func NewLedger() reference.Validator { return NewValidator() }

// Deprecated: Use ToGeneric.
func Uniform(command Command) reference.Command { return ToGeneric(command) }

// Deprecated: Use CorrectRules.
func Right() Rules { return CorrectRules() }

// Deprecated: Use ReinstatePreferred.
const TakeBack = ReinstatePreferred

// Deprecated: Use ReinstateKeepingISR.
const TakeBackAsItIs = ReinstateKeepingISR

// Deprecated: Use UpdateLost.
const JudgeLoss = UpdateLost

// Deprecated: Use BeginEpoch.
const TakeOffice = BeginEpoch

// Deprecated: Use ForceJoinISR.
const EnterISR = ForceJoinISR

// Deprecated: Use Append.
func (b *Broker) Take(entry Entry) { b.Append(entry) }
