package isr

import (
	"isrgrade/cases"
	"isrgrade/reference/isr"
)

// typed converts a trace to the track's own types.
func typed(trace *cases.Trace) (*isr.Config, []isr.Command) {
	config := isr.ReadConfig(&trace.Config)
	return &config, isr.AllFromGeneric(trace.Commands())
}
