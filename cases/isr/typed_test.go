package isr

import (
	"isrgrade/cases"
	reference "isrgrade/reference/isr"
)

// typed converts a trace to the track's own types.
func typed(trace *cases.Trace) (*reference.Config, []reference.Command) {
	config := reference.ReadConfig(&trace.Config)
	return &config, reference.AllFromGeneric(trace.Commands())
}
