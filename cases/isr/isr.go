// Package isr defines the stages, cases and trace generator of the first exercise, in which a
// program acts as the leader of one partition.
package isr

import (
	"embed"
	"io/fs"

	"isrgrade/cases"
	"isrgrade/cases/internal/editionfs"
	"isrgrade/reference/isr/mistakes"
)

// files holds the newest edition of the cases.
//
//go:embed 1-log 2-fetch 3-shrink 4-caught-up 5-rejoin 6-high-watermark 7-min-isr
var files embed.FS

// older holds how each earlier edition differs from the next: in cases/ for the cases, and in fair/ for the replacement
// cases.
//
//go:embed edition1 edition2
var older embed.FS

// dialects holds the built-in dialect files, which describe other formats for this exercise. Its
// folder fair/ holds replacement cases for dialects that leave some behaviour unspecified.
//
//go:embed dialects
var dialects embed.FS

// Track returns the track.
func Track() cases.Track {
	dialectFiles, _ := fs.Sub(dialects, "dialects") // Sub fails only for an invalid path
	fairFiles, _ := fs.Sub(dialects, "dialects/fair")
	third := cases.Edition{Files: files, FairFiles: fairFiles}
	second := editionBefore(third, "edition2")
	return cases.Track{
		ID: "isr", Title: "the leader of one Kafka partition",
		Usual:  true, // the default track
		Praise: "In them, each ISR and each high watermark was right.",
		Model:  mistakes.Model(), Stages: stages(), Files: files, RulesByTopic: rulesByTopic(),
		TopicsByField: map[string][]string{
			"LEO":    {string(mistakes.LogAndOffsets)},
			"HW":     {string(mistakes.HighWatermarkRule)},
			"ISR":    {string(mistakes.ShrinkRule), string(mistakes.JoinRule)},
			"WRITES": {string(mistakes.StartAndMinISR)},
		},
		// The starter program lacks these stages or rules.
		Starter: []string{"2-fetch", "never-shrinks", "min-isr-ignored"},
		Scenes:  playgroundExamples(), Buttons: buttons(), Dialects: dialectFiles, FairFiles: fairFiles,
		Editions: []cases.Edition{editionBefore(second, "edition1"), second, third},
	}
}

// editionBefore returns the edition whose differences from newer are in the folder dir.
func editionBefore(newer cases.Edition, dir string) cases.Edition {
	return cases.Edition{
		Files:     editionfs.Older(newer.Files, older, dir+"/cases"),
		FairFiles: editionfs.Older(newer.FairFiles, older, dir+"/fair"),
	}
}

// stages returns the track's stages in order. Their weights sum to 100, and [cases.Stage] explains the fields. The titles
// are part of the hash that identifies the cases in stored results, so rewording a title would make those results look out
// of date.
func stages() []cases.Stage {
	return []cases.Stage{
		{
			ID: "1-log", Title: "the log grows, STATUS prints", Weight: 10,
			Rule: ruleLog, Example: "appends-add-up",
		},
		{
			ID: "2-fetch", Title: "followers fetch, the HW follows", Weight: 15,
			Rule: ruleFetch, Example: "the-slowest-counts", Verbs: []string{"FETCH"},
		},
		{
			ID: "3-shrink", Title: "late followers leave the ISR", Weight: 15,
			Rule: ruleShrink, Example: "exactly-lag-max", LeftOut: []string{"never-shrinks"},
		},
		{
			ID: "4-caught-up", Title: "the caught-up rule's second branch", Weight: 20,
			Rule: ruleCaughtUp, Example: "credit-for-the-previous-fetch", LeftOut: []string{"no-second-branch"},
		},
		{
			ID: "5-rejoin", Title: "followers return to the ISR", Weight: 15,
			Rule: ruleRejoin, Example: "the-hw-is-enough", LeftOut: []string{"never-rejoins"},
			// If a program computes the high watermark (HW) over all replicas, no follower is ever
			// below its HW. This stage must test a follower below the HW, so it cannot avoid
			// exposing that mistake of the next stage. The field Spares records the exception.
			Spares: []string{"hw-over-all-replicas"},
		},
		{
			ID: "6-high-watermark", Title: "the HW jumps, stays, never goes back", Weight: 15,
			Rule: ruleHighWatermark, Example: "the-slow-one-leaves", PartlyLeftOut: true,
			LeftOut: []string{
				"hw-decreases", "hw-not-on-shrink", "hw-not-on-append",
				"hw-only-at-fetch", "hw-without-leader", "hw-only-at-status", "hw-over-all-replicas",
			},
		},
		{
			ID: "7-min-isr", Title: "writes need min.insync.replicas", Weight: 10,
			Rule: ruleMinISR, Example: "too-few-and-enough-again", LeftOut: []string{"min-isr-ignored"},
		},
	}
}
