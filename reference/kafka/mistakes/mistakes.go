// Package mistakes is the catalogue of common mistakes in the kafka track. Each entry
// mutates one rule and has the texts that explain it to a student.
//
// Tests check that every entry:
//   - replaces exactly the field of kafka.Rules that it names;
//   - differs on some trace from the correct rules and from every other entry;
//   - has all its texts, a stable id and a trace with Kafka's replies that exposes it.
//
// To add a mistake, write a function that returns it in the file for its stage of the exercise, and add
// that function to the list in the same file. The tests then report anything that is missing.
package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// Mistake is one entry of the catalogue.
type Mistake = reference.Mistake[kafka.Rules]

type words = reference.Metadata

// stepsField names the field of kafka.Rules that lists the actions of each command. It is the only
// field that mistakes modify in part; they replace any other field as a whole.
const stepsField = "Steps"

// Model returns the track's model, which bundles its grammar, its input validator, its rules and this
// catalogue.
func Model() *reference.Model {
	return reference.NewModel(kafka.Grammar(), kafka.NewValidator, kafka.Machine(), slices.Concat(All(), notBegun(), decoys()), stepsField)
}

// All returns the mistakes of the catalogue, in order. Each call returns a new slice.
func All() []Mistake {
	return slices.Concat(log(), fetch(), acks(), shrink(), shrinkState(), expand(), expandHW(), minISR(), refusals(), brokers(),
		elections(), answersAfterLeader(), leaderEpochs(), diverging())
}
