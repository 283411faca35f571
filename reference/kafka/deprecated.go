package kafka

import "isrgrade/reference"

// This file keeps the names of earlier releases compiling.

// Deprecated: Use CheckInvariants.
func CheckLaws(c *Config, before *State, after *State, command Command) error {
	return CheckInvariants(c, before, after, command)
}

// Deprecated: Use NewValidator.
func NewLedger() reference.Validator { return NewValidator() }

// Deprecated: Use ToGeneric.
func Uniform(c Command) reference.Command { return ToGeneric(c) }

// Deprecated: Use ToGeneric.
func (c *Config) Uniform() *reference.Config { return c.ToGeneric() }

// Deprecated: Use CorrectRules.
func Right() Rules { return CorrectRules() }
