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
