// Package produce defines the track in which the leader answers producers and consumers:
// its stages, cases and generator.
package produce

import (
	"embed"

	"isrgrade/cases"
	"isrgrade/cases/internal/editionfs"
	"isrgrade/reference/produce/mistakes"
)

//go:embed 1-answers 2-wait 3-shrink 4-min-isr 5-after-append 6-timeout 7-consume 8-resign
var files embed.FS

// older holds how the first two editions, which have the same cases, differ from the third.
//
//go:embed edition1
var older embed.FS

// Track returns the track.
func Track() cases.Track {
	return cases.Track{
		ID: "produce", Title: "the leader answers producers and consumers",
		Praise: "In them, each answer was right and came on time.",
		TopicsByField: map[string][]string{
			"OFFSET": {"Answers"}, "HW": {"Waiting for the high watermark"}, "ISR": {"Answers at STATUS"},
			"WRITES": {"Refused before the append"}, "RECORDS": {"Consumers"},
			"CONSUME OFFSET": {"Consumers"}, "CONSUME ERROR": {"Consumers"},
		},
		// The starter program lacks these stages or rules.
		Starter: []string{"2-wait", "3-shrink", "4-min-isr", "no-timeout", "7-consume", "8-resign"},
		Model:   mistakes.Model(), Stages: stages(), Files: files,
		Editions: []cases.Edition{{Files: editionfs.Older(files, older, "edition1")}, {}, {Files: files}},
		Scenes:   playgroundExamples(), Buttons: buttons(),
	}
}

// stages returns the track's stages in order. Their weights sum to 100, and [cases.Stage] explains the fields.
func stages() []cases.Stage {
	return []cases.Stage{
		{
			ID: "1-answers", Title: "acks 0 and 1: append, answer or keep silent", Weight: 10,
			Rule: ruleAnswers, Example: "one-log-for-all",
		},
		{
			ID: "2-wait", Title: "acks all waits for the HW", Weight: 20,
			Rule: ruleWait, Example: "the-slowest-decides", LeftOut: []string{"acks-all-at-once"},
		},
		{
			ID: "3-shrink", Title: "a STATUS answers too", Weight: 15,
			Rule: ruleShrink, Example: "the-jump-answers", LeftOut: []string{"answers-not-at-status"},
		},
		{
			ID: "4-min-isr", Title: "acks all is refused below MIN_ISR", Weight: 15,
			Rule: ruleMinISR, Example: "nothing-is-written", LeftOut: []string{"min-isr-unchecked"},
		},
		{
			ID: "5-after-append", Title: "the ISR is counted again", Weight: 10,
			Rule: ruleAfterAppend, Example: "written-and-an-error", LeftOut: []string{"after-append-unknown"},
		},
		{
			ID: "6-timeout", Title: "deadlines, before the command and in their order", Weight: 15,
			Rule: ruleTimeout, Example: "time-is-up", LeftOut: []string{"no-timeout"},
		},
		{
			ID: "7-consume", Title: "consumers wait, and come first", Weight: 10,
			Rule: ruleConsume, Example: "waits-for-min", Verbs: []string{"CONSUME"},
		},
		{
			ID: "8-resign", Title: "the leader resigns", Weight: 5,
			Rule: ruleResign, Example: "everybody-is-told", Verbs: []string{"RESIGN"},
		},
	}
}
