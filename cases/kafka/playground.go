package kafka

import "isrgrade/cases"

// playgroundExamples names the built-in cases that the playground offers.
func playgroundExamples() []string {
	return []string{
		"4-shrink/silent-with-everything",
		"4-shrink/the-hw-waits-for-the-answer",
		"5-expand/waiting-for-who-is-about-to-join",
		"6-min-isr/worked-trace",
		"7-refusals/refused-and-still-waited-for",
		"8-epochs/leader-cancels-what-is-pending",
		"8-epochs/worked-trace-of-elections",
	}
}

// buttons returns the playground's buttons; [cases.Button] explains the fields and the placeholders in braces. The fetch
// that a follower sends automatically (ByItself) asks for the offset at which the leader's log ended at that follower's
// previous fetch.
func buttons() []cases.Button {
	return []cases.Button{
		{Label: "append {number}, acks all", Line: "APPEND {number} acks all"},
		{Label: "append {number}, acks 1", Line: "APPEND {number} acks 1"},
		{Label: "CHECK the ISR", Line: "CHECK", ByItself: true},
		{Label: "STATUS: print", Line: "STATUS", ByItself: true},
		{Label: "the controller agrees", Line: "ANSWER OK", ByItself: true},
		{Label: "the controller refuses", Line: "ANSWER INELIGIBLE_REPLICA"},
		{Label: "the controller fails", Line: "ANSWER UNKNOWN_SERVER_ERROR"},
		{Label: "fetch the next", Line: "FETCH {broker}@{broker epoch} offset {lastFetchLeaderLEO} epoch {leader epoch}", ByItself: true},
		{Label: "fetch from the end", Line: "FETCH {broker}@{broker epoch} offset {end} epoch {leader epoch}"},
		{Label: "fetch from 0: it lost its log", Line: "FETCH {broker}@{broker epoch} offset 0 epoch {leader epoch}"},
		{Label: "fetch from {number}", Line: "FETCH {broker}@{broker epoch} offset {number} epoch {leader epoch}"},
		{Label: "metadata: fenced", Line: "BROKER {broker}@{broker epoch} FENCED"},
		{Label: "metadata: alive", Line: "BROKER {broker}@{broker epoch} ALIVE"},
	}
}
