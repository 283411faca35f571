// Package mistakes is the catalogue of mistakes for the produce track. Each entry
// replaces one rule of the reference and explains the mistake to the student.
//
// Tests check these invariants:
//   - An entry replaces exactly the field of produce.Rules that it names.
//   - Some trace distinguishes each entry from the reference and from every other entry.
//   - Every entry has all its texts, and ids never change.
//
// To add a mistake, write its function in the file for its stage and list it there. The
// tests report what is missing.
package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/produce"
)

// Mistake is one entry of the catalogue.
type Mistake = reference.Mistake[produce.Rules]

// The topics, in the order of the exercise.
const (
	answersTopic     = "Answers"
	waitTopic        = "Waiting for the high watermark"
	shrinkTopic      = "Answers at STATUS"
	minISRTopic      = "Refused before the append"
	afterAppendTopic = "Refused after the append"
	timeoutTopic     = "Time"
	consumeTopic     = "Consumers"
	resignTopic      = "RESIGN"
)

// All returns the catalogue in order. The caller owns the slice.
func All() []Mistake {
	return slices.Concat(answers(), waiting(), atStatus(), minISR(), afterAppend(), timeouts(), consumers(), resigning())
}

// stepsField names the field of produce.Rules that lists the steps of each command. Mistakes edit those lists instead
// of replacing them, so this is the only field that any number of mistakes can change together.
const stepsField = "Steps"

// Model returns the model of the produce track, which combines the leader's state machine with this
// catalogue.
func Model() *reference.Model {
	return reference.NewModel(produce.Grammar(), produce.NewValidator, produce.Machine(), slices.Concat(All(), unwrittenStages(), decoys()), stepsField)
}
