package produce

import "isrgrade/cases"

// playgroundExamples names the cases that the playground offers as examples.
func playgroundExamples() []string {
	return []string{
		"2-wait/until-the-follower-has-it",
		"2-wait/min-isr-is-no-number-of-copies",
		"3-shrink/the-jump-answers",
		"5-after-append/written-and-an-error",
		"6-timeout/not-answered-twice",
		"7-consume/consumers-before-producers",
		"8-resign/the-pages-worked-trace",
	}
}

// buttons returns the playground's buttons; [cases.Button] explains the fields and the placeholders in braces. The fetch
// that a follower sends automatically (ByItself) asks for the offset at which the leader's log ended at that follower's
// previous fetch.
func buttons() []cases.Button {
	return []cases.Button{
		{Label: "produce {number}, acks all", Line: "PRODUCE {unused} acks all records {number} timeout 1000"},
		{Label: "produce {number}, acks 1", Line: "PRODUCE {unused} acks 1 records {number} timeout 1000"},
		{Label: "produce {number}, acks 0", Line: "PRODUCE {unused} acks 0 records {number} timeout 1000"},
		{Label: "consume from the HW", Line: "CONSUME {unused} offset {HW} min 1 wait 500"},
		{Label: "consume from 0", Line: "CONSUME {unused} offset 0 min 1 wait 500"},
		{Label: "STATUS: check and print", Line: "STATUS", ByItself: true},
		{Label: "resign", Line: "RESIGN"},
		{Label: "fetch the next", Line: "FETCH {broker} offset {lastFetchLeaderLEO}", ByItself: true},
		{Label: "fetch from the end", Line: "FETCH {broker} offset {end}"},
		{Label: "fetch from 0: it lost its log", Line: "FETCH {broker} offset 0"},
		{Label: "fetch from {number}", Line: "FETCH {broker} offset {number}"},
	}
}
