package gen

import "isrgrade/cases"

// A Judge checks a program's replies against one rule at a time, so that a report can tell the student which rules the
// program keeps. Each reply is checked against what should follow from the program's own previous reply, rather than from
// the correct previous reply. An earlier error therefore does not affect the verdict on later replies.
type Judge struct {
	Rules []Rule
	// EditedRules describes the values of [reference.Edit.Rule], which reports print. Programs are not judged by them.
	EditedRules []Rule
	// Traces returns the short traces on which a program is judged. They are written to test the rules, and make the program
	// print its state after every command.
	Traces func(track *cases.Track) []*cases.Trace
	// Steps checks the lines that a program printed for a trace like those of Traces. It ignores lines that are not replies.
	// A badly formatted reply is still judged, provided that its values can be read.
	Steps func(trace *cases.Trace, lines []string) []Step
	// Mistakes tests some mistakes of the catalogue directly, for a program whose other faults hide them from the search.
	Mistakes []MistakeTest
	// Effects recognizes the mistakes that are defined by what a program prints, however it is written.
	Effects []Effect
}

// An Effect recognizes a mistake in every form, from the replies alone.
type Effect struct {
	ID    string   // the id of one of [reference.Model.Names]
	Field string   // the label of the field that shows the mistake
	Rules []string // the ids of the rules that the mistake breaks
	// EditedRule is the [reference.Edit.Rule] of the edits that are forms of the mistake. An edit of another rule may
	// have the same effect, but the effect is then only its symptom.
	EditedRule string
	// Traces returns short traces on which most forms of the mistake show, the clearest first.
	Traces func(track *cases.Track) []*cases.Trace
	// Reply returns the index of the first reply that shows the mistake in the lines printed for any trace, or -1.
	Reply func(trace *cases.Trace, lines []string) int
	// Evident, unless it is nil, is like Reply, but asks less. It suffices for an example once the mistake is named.
	Evident func(trace *cases.Trace, lines []string) int
	// Precondition, unless it is nil, must hold for at least one run of the program.
	Precondition func(trace *cases.Trace, lines []string) bool
	// Refutation, unless it is nil, is like Reply, but finds a reply which shows that the effect has another cause.
	Refutation func(trace *cases.Trace, lines []string) int
}

// A MistakeTest decides whether a program makes one mistake, whatever else is wrong with it. It runs a trigger, which
// is a trace on which the mistake shows, and controls, which are nearly the same traces on which it must not show.
type MistakeTest struct {
	ID string
	// Test calls run for the lines that the program prints for a trace. If the trigger and all controls turn out as the
	// mistake predicts, it returns the trigger, and the label of the field that shows the mistake in the last reply.
	// Otherwise the trigger is nil.
	Test func(track *cases.Track, run func(*cases.Trace) []string) (trigger *cases.Trace, field string)
}

// A Rule is one rule of an exercise, against which a [Judge] checks a program's replies.
type Rule struct {
	ID    string
	Text  string // a statement in lower case, such as "the leader is never removed"
	Field string // the label of the field of a reply that the rule determines, such as "HW"
	Stage string // the id of the stage that introduces the rule
	// QuotesPrevious is set if the message in Step.Broken refers to the previous reply. When the grader reduces the trace that
	// shows the broken rule, it then keeps that reply.
	QuotesPrevious bool
	// Violation says what a program does that breaks the rule, such as "removes the leader".
	Violation string
}

// A Step is the result of checking one reply against one rule. There is a Step only if the reply breaks the rule, or if a
// wrong program could have broken it there.
type Step struct {
	Rule  string
	Reply int    // the index of the expected reply
	Line  int    // the index of the printed line
	Stage string // the earliest stage whose cases can show this violation; used only if Broken is set
	// Broken is a sentence for the student that says how the program broke the rule, or "" if it kept the rule.
	Broken string
	// Differs reports whether, in this reply, the program's value for Rule.Field differs from a correct program's. It is set
	// only if Broken is.
	Differs bool
	// Needs lists the ids of other rules whose violation could cause the same reply. The grader ignores this Step unless
	// each of those rules was tested and never broken.
	Needs []string
	// IsSymptom is set if another fault on the same trace may be the cause. Such a Step cannot show that the rule is
	// broken, but keeps it from being reported as held.
	IsSymptom bool
}
