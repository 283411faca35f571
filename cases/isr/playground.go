package isr

import "isrgrade/cases"

// playgroundExamples names the cases that the playground offers as examples.
func playgroundExamples() []string {
	return []string{
		"6-high-watermark/lessons-worked-trace",
		"3-shrink/exactly-lag-max",
		"4-caught-up/more-than-the-leader-had",
	}
}

// buttons returns the playground's buttons; [cases.Button] explains the fields and the placeholders in braces. The fetch
// that a follower sends automatically (ByItself) asks for the offset at which the leader's log ended at that follower's
// previous fetch.
func buttons() []cases.Button {
	return []cases.Button{
		{Label: "append {number}", Line: "APPEND {number}"},
		{Label: "append 3", Line: "APPEND 3"},
		{Label: "STATUS: check and print", Line: "STATUS", ByItself: true},
		{Label: "fetch the next", Line: "FETCH {broker} offset {lastFetchLeaderLEO}", ByItself: true},
		{Label: "fetch from the end", Line: "FETCH {broker} offset {end}"},
		{Label: "fetch the same again", Line: "FETCH {broker} offset {LEO}"},
		{Label: "fetch from 0: it lost its log", Line: "FETCH {broker} offset 0"},
		{Label: "fetch from {number}", Line: "FETCH {broker} offset {number}"},
	}
}
