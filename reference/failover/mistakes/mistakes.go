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

// Model returns the track's model: its grammar, input validator, rules and catalogue. Besides the mistakes,
// the diagnosis gets rules that imitate an unfinished program, and decoys (wrong rules that it never reports).
func Model() *reference.Model {
	const stepsField = "Steps" // mistakes modify this field in part, so several of them can be combined
	model := reference.NewModel(failover.Grammar(), failover.NewValidator, failover.Machine(), slices.Concat(All(), unwrittenStages(), decoys()), stepsField)
	model.Broken = failover.BrokenPromise // explains output that violates the main invariant
	return model
}
