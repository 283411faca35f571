package gen

import "isrgrade/cases"

// A Judge checks a program's replies against one rule at a time. Each reply is judged from the program's own previous reply,
// and not from the correct one, so that one error does not hide the next.
type Judge struct {
	Rules []Rule
	// Traces returns short traces that are aimed at the rules. In them, each command is followed by a reply.
	Traces func(track *cases.Track) []*cases.Trace
	// Steps judges the lines that a program printed for such a trace. It ignores lines that are not replies.
	// A badly formatted reply is still judged, provided that its values can be read.
	Steps func(trace *cases.Trace, lines []string) []Step
}

// A Rule is one rule of an exercise that replies can be judged by.
type Rule struct {
	ID    string
	Text  string // a statement in lower case, such as "the leader is never removed"
	Field string // the label of the reply's field that it is about
	Stage string // the stage that introduces it
	// QuotesPrevious is set if the message in Step.Broken refers to the previous reply. When the grader reduces the trace that
	// shows the broken rule, it then keeps that reply.
	QuotesPrevious bool
}

// A Step is the result of checking one reply against one rule. There is a Step only if the reply breaks the rule, or if a
// wrong program could have broken it there.
type Step struct {
	Rule  string
	Reply int    // the index of the expected reply
	Line  int    // the index of the printed line
	Stage string // the earliest stage whose cases can show this violation; used only if Broken is set
	// Broken is a sentence on what the program did, or "" if it kept the rule.
	Broken string
	// Differs reports whether the program printed another value for Rule.Field than a right program does in this reply.
	Differs bool
	// Needs lists other rules whose violation could cause the same reply. The step counts only if those rules were tested and held.
	Needs []string
}
