package gen

import "isrgrade/cases"

// A Judge checks a program's replies rule by rule, as a checker of histories does. It judges each step from the
// state that the program itself printed before it, so that one fault does not hide the next.
type Judge struct {
	Rules []Rule
	// Traces returns short traces that are aimed at the rules. In them, each command is followed by a reply.
	Traces func(track *cases.Track) []*cases.Trace
	// Steps judges the lines that a program printed for such a trace. It ignores the lines that are no replies, and
	// reads a reply whose form is wrong if its values are clear.
	Steps func(trace *cases.Trace, lines []string) []Step
}

// A Rule is one rule of an exercise that replies can be judged by.
type Rule struct {
	ID    string
	Text  string // a statement in lower case, such as "the leader is never removed"
	Field string // the label of the reply's field that it is about
	Stage string // the stage that introduces it
	// QuotesPrevious is set if the sentence on a broken step makes sense only with the reply before it.
	QuotesPrevious bool
}

// A Step is a reply that tests a rule, or breaks it.
type Step struct {
	Rule  string
	Reply int    // the index of the expected reply
	Line  int    // the index of the printed line
	Stage string // if it breaks the rule, the first stage in which that can be seen
	// Broken is a sentence on what the program did, or "" if it kept the rule.
	Broken string
	// Differs reports whether the rule's field also differs from that of a right program.
	Differs bool
	// Needs lists the rules without which the step shows nothing, because their faults would have the same effect.
	Needs []string
}
