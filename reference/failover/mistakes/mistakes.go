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

// Mistake is one entry of the catalogue. Its field Metadata holds the texts for the student. The function Apply makes
// the mistake, by changing the field of [failover.Rules] that Replaces names. Many mistakes edit the field Steps, which
// lists the actions of each command or event; see [failover.Steps].
//
// The text Shows gives an example of the mistake. In it, 5, 6 and 7 are brokers, m1 and m2 are records, "LOG=0:m1" is a
// log that holds m1 with epoch 0, and "-" stands for an empty list or for no broker.
type Mistake = reference.Mistake[failover.Rules]

type rules = failover.Rules

// The topics under which the catalogue groups its mistakes, in the order of the catalogue.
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

// Model returns the track's model: its grammar, input validator, rules and catalogue. Besides the named mistakes, the
// catalogue has two kinds of entries that the diagnosis uses but never reports as mistakes: rules that imitate an
// unfinished program (unwritten.go), and decoys (decoys.go).
func Model() *reference.Model {
	// Mistakes edit the lists of actions in Rules.Steps instead of replacing them, so several mistakes that change this
	// field can be combined.
	const stepsField = "Steps"
	model := reference.NewModel(failover.Grammar(), failover.NewValidator, failover.Machine(), slices.Concat(All(), unwrittenStages(), decoys()), stepsField)
	// Broken tells the student if the program's output reports a lost record where no record may be lost.
	model.Broken = failover.BrokenPromise
	return model
}
