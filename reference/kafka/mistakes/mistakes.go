// Package mistakes is the catalogue of common mistakes in the kafka track. Each entry
// mutates one rule and has the texts that explain it to a student.
//
// Tests check that every entry:
//   - replaces exactly the field of kafka.Rules that it names;
//   - differs on some trace from the correct rules and from every other entry;
//   - has all its texts, a stable id and a trace with Kafka's replies that exposes it.
//
// To add a mistake, write its function in the file of its stage and list it there. The
// tests report what is missing.
package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// Mistake is one entry of the catalogue.
type Mistake = reference.Mistake[kafka.Rules]

type words = reference.Words

// stepsField is the one field that mistakes edit instead of replacing.
const stepsField = "Steps"

// Model returns the track's model, with this catalogue.
func Model() *reference.Model {
	return reference.NewModel(kafka.Grammar(), kafka.NewLedger, kafka.Machine(), slices.Concat(All(), notBegun(), decoys()), stepsField)
}

// All returns a new slice with the catalogue, in order.
func All() []Mistake {
	return slices.Concat(log(), fetch(), acks(), shrink(), shrinkState(), expand(), expandHW(), minISR(), refusals(), brokers(),
		elections(), answersAfterLeader(), leaderEpochs(), diverging())
}
