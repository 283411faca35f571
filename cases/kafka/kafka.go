// Package kafka defines the stages, cases and trace generator of the exercise in which a program
// behaves like the partition leader of Apache Kafka itself.
package kafka

import (
	"embed"

	"isrgrade/cases"
	"isrgrade/cases/internal/editionfs"
	"isrgrade/reference/kafka/mistakes"
)

//go:embed 1-log 2-fetch 3-acks 4-shrink 5-expand 6-min-isr 7-refusals 8-epochs
var files embed.FS

// older holds how the first two editions, which have the same cases, differ from the third.
//
//go:embed edition1
var older embed.FS

// Track returns the track.
func Track() cases.Track {
	return cases.Track{
		ID: "kafka", Title: "the leader of one partition as Apache Kafka 4.4.0 has it",
		Praise: "In them, each answer and each request was right.",
		TopicsByField: map[string][]string{
			"LEO": {"The log"}, "HW": {"Fetches"}, "WRITES": {"Minimum ISR"}, "EPOCH": {"Epochs"}, "END": {"Epochs"},
			"ISR": {"Shrinking", "Expanding"}, "PENDING": {"Shrinking", "Expanding"},
		},
		// The starter program lacks these stages or rules.
		Starter: []string{"2-fetch", "3-acks", "4-shrink", "5-expand", "6-min-isr", "8-epochs"},
		Model:   mistakes.Model(), Stages: stages(), Files: files, Scenes: playgroundExamples(), Buttons: buttons(),
		Editions: []cases.Edition{{Files: editionfs.Older(files, older, "edition1")}, {}, {Files: files}},
	}
}

// stages returns the track's stages in order. Their weights sum to 100, and [cases.Stage] explains the fields.
func stages() []cases.Stage {
	return []cases.Stage{
		{
			ID: "1-log", Title: "the log grows, the HW with it", Weight: 10,
			Rule: ruleLog, Example: "first-record",
		},
		{
			ID: "2-fetch", Title: "followers fetch, the HW follows the smallest LEO", Weight: 10,
			Rule: ruleFetch, Example: "the-reply-has-the-old-hw", Verbs: []string{"FETCH"},
		},
		{
			ID: "3-acks", Title: "acks all is answered when the HW is there", Weight: 10,
			Rule: ruleAcks, Example: "answered-by-a-fetch", LeftOut: []string{"acks-all-at-once"},
		},
		{
			ID: "4-shrink", Title: "late followers go when the controller agrees", Weight: 20,
			Rule: ruleShrink, Example: "the-hw-waits-for-the-answer", Verbs: []string{"CHECK", "ANSWER"},
			PartlyLeftOut: true, LeftOut: []string{"no-second-branch", "leo-never-back", "unknown-leo-is-zero"},
		},
		{
			ID: "5-expand", Title: "followers come in, and the HW waits for them", Weight: 15,
			Rule: ruleExpand, Example: "in-and-counted",
			PartlyLeftOut: true, LeftOut: []string{"join-needs-leader-leo", "join-ignores-hw", "no-wait-for-joiner"},
		},
		{
			ID: "6-min-isr", Title: "min ISR refuses writes and holds the HW", Weight: 10,
			Rule: ruleMinISR, Example: "refused-with-acks-all",
			PartlyLeftOut: true, LeftOut: []string{"hw-below-min-isr", "min-isr-not-capped", "min-isr-for-acks-1"},
		},
		{
			ID: "7-refusals", Title: "the controller's errors, fenced brokers, broker epochs", Weight: 10,
			Rule: ruleRefusals, Example: "ineligible-replica", Verbs: []string{"BROKER"},
			PartlyLeftOut: true, LeftOut: []string{"refusal-keeps-pending", "broker-epoch-not-compared", "old-incarnation-believed"},
		},
		{
			ID: "8-epochs", Title: "elections, late answers, leader epochs", Weight: 15,
			Rule: ruleEpochs, Example: "worked-trace-of-elections",
			PartlyLeftOut: true,
			LeftOut:       []string{"join-ignores-epoch-start", "old-epoch-served", "diverging-not-seen"},
		},
	}
}
