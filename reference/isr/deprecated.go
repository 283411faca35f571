package isr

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

// Deprecated: Use FromGeneric.
func Typed(command *reference.Command) (typed Command) { return FromGeneric(command) }

// Deprecated: Use AllToGeneric.
func AllUniform(commands []Command) []reference.Command { return AllToGeneric(commands) }

// Deprecated: Use AllFromGeneric.
func AllTyped(commands []reference.Command) []Command { return AllFromGeneric(commands) }

// Deprecated: Use CorrectRules.
func Lesson() Rules { return CorrectRules() }

// Deprecated: Use MarkCaughtUpIfAtLogEnd.
const RenewLevel = MarkCaughtUpIfAtLogEnd

// Deprecated: Use MarkLeaderCaughtUp.
const RenewLeader = MarkLeaderCaughtUp

// Deprecated: Use RaiseHWUnlessIgnored.
const RaiseHWUnlessNoted = RaiseHWUnlessIgnored
