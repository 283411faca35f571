// Package mistakes is the catalogue of common mistakes in the failover track. Each
// entry mutates one rule and has the texts that explain it to a student.
//
// Tests check that every entry:
//   - replaces exactly the field of failover.Rules that it names;
//   - differs on some trace from the correct rules and from every other entry;
//   - is exposed by a trace no longer than catalogue_test.go specifies;
//   - has all its texts and a stable id.
//
// To add a mistake, write a function that returns it in the file for its topic, and add that function
// to the topic's list in the same file. The tests then report anything that is missing.
package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/failover"
)

// Mistake is one entry of the catalogue.
type Mistake = reference.Mistake[failover.Rules]

type (
	metadata = reference.Metadata // the texts of a mistake, and the name of the rule that it replaces
	rules    = failover.Rules
)

// The topics, in the order of the catalogue.
const (
	Copies     = "Copies and the high watermark"
	Members    = "Members of the ISR"
	Elections  = "Elections"
	Truncation = "Truncation"
	Loss       = "Loss"
	Operator   = "The operator"
	MinISR     = "min.insync.replicas"
	ELR        = "Eligible leader replicas"
)

// All returns the mistakes of the catalogue, in order. Each call returns a new slice.
func All() []Mistake {
	return slices.Concat(
		copies(), members(), candidates(), epochs(), newLeaders(),
		truncationToHW(), truncationOffsets(), divergence(), copiedLogs(),
		loss(), operator(), minISR(), eligible(), lastLeader(),
	)
}

// Model returns the track's model, which bundles its grammar, its input validator, its rules and this
// catalogue.
func Model() *reference.Model {
	model := reference.NewModel(failover.Grammar(), failover.NewValidator, failover.Machine(), slices.Concat(All(), unwrittenStages(), decoys()), "Steps")
	model.Broken = failover.BrokenPromise
	return model
}
