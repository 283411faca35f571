package failover

import "isrgrade/cases"

// playgroundExamples names the built-in cases that the playground offers as examples. The first two
// are the scenarios of KIP-101, the Kafka proposal that introduced truncation by leader epoch.
func playgroundExamples() []string {
	return []string{
		"5-loss/a-restart-before-the-leader-dies",
		"5-loss/a-power-cut-on-both",
		"5-loss/acks-all-is-only-as-strong-as-the-isr",
		"6-operator/unclean-leader-election",
		"4-truncation/an-epoch-of-ones-own",
		"8-elr/the-last-replica-standing",
	}
}

// shortcuts returns both versions of each scenario of KIP-101.
func shortcuts() []cases.Shortcut {
	var all []cases.Shortcut
	scenes := playgroundExamples()
	for i, group := range []string{"KIP-101, a restart", "KIP-101, a power cut"} {
		all = append(all,
			cases.Shortcut{Group: group, Label: "with leader epochs", Scene: scenes[i]},
			cases.Shortcut{Group: group, Label: "without: truncate-to-hw", Scene: scenes[i], Mistake: "truncate-to-hw"})
	}
	return all
}

// buttons returns the playground's buttons. The words in braces are filled in from the current state.
func buttons() []cases.Button {
	return []cases.Button{
		{Label: "produce a record", Line: "PRODUCE m{unused}"},
		{Label: "STATUS: print", Line: "STATUS", ByItself: true},
		{Label: "elect the preferred leader", Line: "ELECT preferred"},
		{Label: "elect uncleanly", Line: "ELECT unclean"},
		{Label: "fetch", Line: "FETCH {broker}", ByItself: true},
		{Label: "crash", Line: "CRASH {broker} lost 0"},
		{Label: "crash and lose {number}", Line: "CRASH {broker} lost {number}"},
		{Label: "stop in good order", Line: "STOP {broker}"},
		{Label: "start", Line: "START {broker}"},
		{Label: "restart", Line: "RESTART {broker} lost 0"},
		{Label: "restart and lose {number}", Line: "RESTART {broker} lost {number}"},
	}
}
