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

// Mistake is one entry of the catalogue. Its field Metadata holds the texts for the student; in this track, the text
// LessonSays states what Kafka does instead of the mistake. The function Apply makes the mistake, by changing the field
// of [kafka.Rules] that Replaces names.
//
// The text Shows gives an example as an abbreviated trace. "LEADER 5,6" lists the replicas, of which broker 5 leads.
// "+250" lets 250 ms pass before the command. "FETCH 6 0" is a fetch by broker 6 from offset 0. Signed numbers
// elsewhere are relative to the leader's current values: "6@-1" is broker 6 with a broker epoch one below the current
// one, and likewise "version+1", "epoch-1" (a leader epoch) and "last-1" (the leader epoch of the follower's last
// record).
type Mistake = reference.Mistake[kafka.Rules]

// The topics under which the catalogue groups its mistakes, in the order of the exercise's stages.
const (
	topicLog       = "The log"
	topicFetches   = "Fetches"
	topicAcksAll   = "acks all"
	topicShrinking = "Shrinking"
	topicExpanding = "Expanding"
	topicMinISR    = "Minimum ISR"
	topicRefusals  = "Refusals"
	topicEpochs    = "Epochs"
)

// stepsField names the field of kafka.Rules that lists the actions of each command. Mistakes edit those lists instead
// of replacing them, so several mistakes that change this field can be combined.
const stepsField = "Steps"

// Model returns the track's model: its grammar, input validator, rules and catalogue. Besides the named mistakes, the
// catalogue has two kinds of entries that the diagnosis uses but never reports as mistakes: rules that imitate an
// unfinished program (unwritten.go), and decoys (decoys.go).
func Model() *reference.Model {
	return reference.NewModel(kafka.Grammar(), kafka.NewValidator, kafka.Machine(), slices.Concat(All(), unwrittenStages(), decoys()), stepsField)
}

// All returns the mistakes of the catalogue, in order. Each call returns a new slice.
func All() []Mistake {
	return slices.Concat(log(), fetch(), acks(), shrink(), shrinkState(), expand(), expandHW(), minISR(), refusals(), brokers(),
		elections(), answersAfterLeader(), leaderEpochs(), diverging())
}
