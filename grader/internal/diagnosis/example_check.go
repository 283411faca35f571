package diagnosis

import (
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
)

// This file decides whether a run shows a mistake. Several analyses name mistakes and choose examples, each by its own
// evidence, and [subject.checkExamples] holds them all to this one test.

// A clarity says how well a reply shows a mistake. The values are ordered from worst to best.
type clarity int

const (
	// unrelated means that the reply is not what the mistake predicts.
	unrelated clarity = iota
	// afterSameField means that an earlier reply is wrong in the same field. The program is then in another state than
	// the reference, so the mistake may not have happened at all.
	afterSameField
	// afterOtherField means that earlier replies are wrong, but only in other fields. The report has to say so.
	afterOtherField
	// firstWrongReply means that all earlier replies are right.
	firstWrongReply
)

// A mark is the place in a run that an example is about.
type mark struct {
	reply int    // the index of the reply
	label string // the field, as the handout names it, or "" for the whole line
}

// An exampleCheck tests runs for one named mistake.
type exampleCheck struct {
	*subject
	// forms are the mutations that must all predict the reply. There are none if only its effect defines the mistake.
	forms  []mistakesearch.Mutation
	effect *gen.Effect // nil unless the mistake has one
	// withheld has the kinds of replies whose absence says nothing; see [subject.withheldByAnotherFault].
	withheld map[string]bool
}

// outputs holds the replies to one trace, in the handout's format.
type outputs struct {
	right, printed []string
	predicted      [][]string // for each of [exampleCheck.forms]
	effectReply    int        // the index of the first reply that has the mistake's effect, or -1
}

func (c exampleCheck) outputsOf(run trial.Run) outputs {
	o := outputs{right: c.Engine().Lines(nil, run.Trace), printed: repliesOf(run), effectReply: -1}
	for _, form := range c.forms {
		o.predicted = append(o.predicted, c.Engine().Lines(mistakesearch.Hypothesis{form}, run.Trace))
	}
	switch {
	case c.effect == nil:
	case c.effect.Evident != nil:
		o.effectReply = c.effect.Evident(run.Trace, run.Lines)
	default:
		o.effectReply = c.effect.Reply(run.Trace, run.Lines)
	}
	return o
}

// repliesOf returns the replies of a run. It reads them tolerantly only if some line is no valid reply, because that
// drops a repeated reply, which may be just what a mistake prints.
func repliesOf(run trial.Run) []string {
	if len(run.Replies) == len(run.NormalizedLines) {
		return run.Replies
	}
	// Unlike the replies as they were read, the normalized ones have their lists in the reference's order.
	if normalized := run.AsRead().Replies; len(normalized) == len(run.ReadReplies()) {
		return normalized
	}
	return run.ReadReplies()
}

// valueIn returns the marked part of some replies, or "" if they lack it.
func (m mark) valueIn(replies []string) string {
	switch {
	case m.reply >= len(replies):
		return ""
	case m.label == "":
		return replies[m.reply]
	}
	return trial.FieldValues(replies[m.reply])[m.label]
}

// firstWrong returns the index of the first reply that is wrong in a field, or in any way if label is "". It returns
// the number of replies if there is none.
func (o outputs) firstWrong(label string) int {
	m := mark{label: label}
	for m.reply < max(len(o.right), len(o.printed)) && m.valueIn(o.printed) == m.valueIn(o.right) {
		m.reply++
	}
	return m.reply
}

// clarityAt returns how well the marked reply shows the mistake.
func (c exampleCheck) clarityAt(o outputs, m mark) clarity {
	switch {
	case !c.isPredicted(o, m) || c.onlyOmits(o, m) || c.isShifted(o, m):
		return unrelated
	case o.firstWrong("") == m.reply:
		return firstWrongReply
	case o.firstWrong(m.label) == m.reply:
		return afterOtherField
	}
	return afterSameField
}

// isPredicted reports whether the marked value is wrong in just the way that the mistake makes it wrong.
func (c exampleCheck) isPredicted(o outputs, m mark) bool {
	printed := m.valueIn(o.printed)
	differs := func(predicted []string) bool { return m.valueIn(predicted) != printed }
	switch {
	case printed == m.valueIn(o.right):
		return false
	case o.effectReply == m.reply && m.label == c.effect.Field:
		return true
	}
	return o.predicted != nil && !slices.ContainsFunc(o.predicted, differs)
}

// onlyOmits reports whether the marked reply is of a kind that the program never prints, although a program with just
// this mistake does. Its absence then says nothing about the mistake.
func (c exampleCheck) onlyOmits(o outputs, m mark) bool {
	if m.reply >= len(o.right) || c.forms == nil {
		return false
	}
	kind := trial.KindOfReply(c.exercise.Model, o.right[m.reply])
	predictsKind := func(r trial.Run) bool { return c.hasKind(c.Engine().Lines(c.forms[:1], r.Trace), kind) }
	return !c.hasKind(o.printed, kind) && c.neverPrints(kind) && slices.ContainsFunc(c.runs, predictsKind)
}

// isShifted reports whether another fault withholds the marked reply, or an earlier one. The replies from there on are
// out of place, so they match a prediction only by chance.
func (c exampleCheck) isShifted(o outputs, m mark) bool {
	for reply := o.firstWrong(""); reply <= m.reply && reply < len(o.right); reply++ {
		if c.withheld[trial.KindOfReply(c.exercise.Model, o.right[reply])] && c.withholds(o.printed, o.right, reply) {
			return true
		}
	}
	return false
}

// markOf returns the place that an example is about.
func (c exampleCheck) markOf(example *result.Counterexample, o outputs) mark {
	m := mark{reply: example.Line - 1}
	for _, label := range o.wrongFields(m.reply) {
		if c.exercise.Word(label) == example.Field {
			m.label = label
		}
	}
	return m
}

// wrongFields returns the labels of the fields of a reply that the program prints with a wrong value.
func (o outputs) wrongFields(reply int) []string {
	if reply >= min(len(o.right), len(o.printed)) {
		return nil
	}
	return slices.DeleteFunc(trial.FieldNames(o.right[reply]), func(label string) bool {
		m := mark{reply, label}
		return m.valueIn(o.printed) == "" || m.valueIn(o.printed) == m.valueIn(o.right)
	})
}
