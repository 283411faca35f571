// Package failover defines the track in which brokers fail: its stages, cases and
// generator.
package failover

import (
	"embed"

	"isrgrade/cases"
	"isrgrade/cases/internal/editionfs"
	"isrgrade/reference/failover/mistakes"
)

//go:embed 1-copies 2-members 3-election 4-truncation 5-loss 6-operator 7-min-isr 8-elr
var files embed.FS

// older holds how the first two editions, which have the same cases, differ from the third.
//
//go:embed edition1
var older embed.FS

// Track returns the track.
func Track() cases.Track {
	return cases.Track{
		ID: "failover", Title: "a partition whose brokers die",
		Praise: "In them, each election and each log was right.",
		TopicsByField: map[string][]string{
			"LEADER": {mistakes.Elections}, "EPOCH": {mistakes.Elections}, "ISR": {mistakes.Members},
			"ELR": {mistakes.ELR}, "LAST": {mistakes.ELR}, "LOST": {mistakes.Loss},
			"HW": {mistakes.Copies}, "LOG": {mistakes.Copies, mistakes.Truncation},
		},
		// The starter program lacks these stages or rules.
		Starter: []string{"1-copies", "2-members", "3-election", "5-loss", "6-operator", "8-elr"},
		Model:   mistakes.Model(), Stages: stages(), Files: files,
		Editions: []cases.Edition{{Files: editionfs.Older(files, older, "edition1")}, {}, {Files: files}},
		Scenes:   playgroundExamples(), Buttons: buttons(), Shortcuts: shortcuts(),
	}
}

// stages returns the track's stages in order. Their weights sum to 100, and [cases.Stage] explains the fields.
func stages() []cases.Stage {
	return []cases.Stage{
		{
			ID: "1-copies", Title: "logs, the HW, and who hears of it when", Weight: 10,
			Rule: ruleCopies, Example: "the-first-record", Verbs: []string{"PRODUCE", "FETCH", "STATUS"},
		},
		{
			ID: "2-members", Title: "followers die and come back", Weight: 10,
			Rule: ruleMembers, Example: "the-hw-is-enough", Verbs: []string{"CRASH", "STOP", "START"},
		},
		{
			ID: "3-election", Title: "the leader dies", Weight: 15,
			Rule: ruleElection, Example: "the-next-in-the-list", LeftOut: []string{"follower-hw-never-back"},
		},
		{
			ID: "4-truncation", Title: "logs that part are cut by epochs", Weight: 25,
			Rule: ruleTruncation, Example: "a-record-nobody-fetched", LeftOut: []string{"no-truncation"},
		},
		{
			ID: "5-loss", Title: "records go with their broker, and are called lost", Weight: 10,
			Rule: ruleLoss, Example: "a-restart-with-a-lost-tail", Verbs: []string{"RESTART"},
		},
		{
			ID: "6-operator", Title: "ELECT preferred and unclean", Weight: 10,
			Rule: ruleOperator, Example: "preferred-takes-over", Verbs: []string{"ELECT"},
		},
		{
			ID: "7-min-isr", Title: "MIN_ISR above 1, and the second condition of joining", Weight: 5,
			Rule: ruleMinISR, Example: "too-few-to-write", PartlyLeftOut: true,
			LeftOut: []string{"min-isr-unchecked", "hw-below-min-isr", "rejoin-at-hw-only"},
		},
		{
			ID: "8-elr", Title: "eligible leader replicas", Weight: 15,
			Rule: ruleELR, Example: "the-last-replica-standing", LeftOut: []string{"elr-never-filled"},
		},
	}
}
