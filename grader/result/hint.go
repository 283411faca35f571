package result

import (
	"slices"
	"unicode"
)

// A Hint describes a fault in how a program reads, prints or exits, or another cause of failure that is not a rule of
// the exercise. Code decides by its fields, and only a report joins them into a sentence.
type Hint struct {
	Kind  string `json:"kind"`            // such as [DebugPrint], or "" if unknown
	Title string `json:"title,omitempty"` // the kind in a few words
	// Case names the visible case that shows the fault. If a hidden case shows it, InHiddenCase is set instead.
	Case         string `json:"case,omitempty"`
	InHiddenCase bool   `json:"in_hidden_case,omitempty"`
	Problem      string `json:"problem"`          // what the program was seen to do
	Advice       string `json:"advice,omitempty"` // a clause, or sentences that begin with a capital letter
	Quote        string `json:"quote,omitempty"`  // the program's own error message, if Problem only repeats it
	// IsHeading is set if Problem is a short clause that can head the finding, in place of Title.
	IsHeading bool `json:"is_heading,omitempty"`
	// FailsFrom is the stage of the first visible case that shows the fault, or "" if that is not known.
	FailsFrom string `json:"fails_from,omitempty"`
	// FailsMost is set if more than half of the visible cases show the fault.
	FailsMost bool `json:"fails_most,omitempty"`
	// FixFirst marks the one hint that the student should follow before working on the rules.
	FixFirst bool `json:"fix_first,omitempty"`
}

// The kinds of [Hint] that reports treat specially, besides [DebugPrint].
const (
	HintChosen          = "chosen" // it only says which of several programs was graded
	HintRepeatedBroker  = "repeated-broker"
	HintNoOutput        = "no-output"
	HintPrompt          = "prompt"
	HintFormat          = "format"
	HintEmptyEntry      = "empty-entry"
	HintNoLineEnds      = "no-line-ends"
	HintUnaskedReply    = "unasked-reply"
	HintRepeatedReply   = "last-command-twice"
	HintRepliesOnStderr = "replies-on-stderr"
	HintExitCode        = "exit-code"
	HintInexactFormat   = "inexact-format"
	HintMalformedReply  = "malformed-reply"
	HintMissingField    = "missing-field"
	HintNotAValue       = "not-a-value"
	HintExtraFirstLine  = "extra-first-line"
	HintExtraReply      = "extra-reply"
	HintOutOfOrder      = "out-of-order"
	HintReadsPastEnd    = "reads-past-end"
	HintCannotStart     = "cannot-start"
	HintCrash           = "crash"
)

// HiddenCaseLabel takes the place of a hidden case's name in a message.
const HiddenCaseLabel = "a hidden case"

// Text returns the hint for a report that shows its visible case beside it.
func (h Hint) Text() string {
	text := WithAdvice(h.Problem, h.Advice)
	if h.InHiddenCase {
		return HiddenCaseLabel + ": " + text
	}
	return text
}

// String returns the hint with the name of its case.
func (h Hint) String() string {
	if h.Case == "" {
		return h.Text()
	}
	return h.Case + ": " + h.Text()
}

// IsAboutOutput reports whether the hint is about the form of the output, or about the exit status.
func (h Hint) IsAboutOutput() bool {
	return h.isOverlookable() || slices.Contains([]string{
		HintInexactFormat, HintMalformedReply, HintMissingField, HintNotAValue, HintExtraFirstLine, HintReadsPastEnd,
		HintExtraReply, HintOutOfOrder,
	}, h.Kind)
}

// IsAboutEnding reports whether the hint, if its case crashed or reached a limit, explains why.
func (h Hint) IsAboutEnding() bool {
	return h.Kind == HintExitCode || h.Kind == HintReadsPastEnd || !h.IsAboutOutput()
}

func (h Hint) isOverlookable() bool {
	return slices.Contains([]string{
		DebugPrint, HintPrompt, HintFormat, HintEmptyEntry, HintNoLineEnds, HintUnaskedReply, HintRepliesOnStderr,
		HintRepeatedReply, HintExitCode,
	}, h.Kind)
}

// IsAbout reports whether the hint was seen in the given case.
func (h Hint) IsAbout(c CaseResult) bool { return h.Case != "" && h.Case == c.Name }

// WithAdvice joins a problem and the advice on it, either of which may be empty.
func WithAdvice(problem, advice string) string {
	switch {
	case problem == "" || advice == "":
		return problem + advice
	case unicode.IsUpper(rune(advice[0])):
		return problem + ". " + advice
	}
	return problem + "; " + advice
}

// HintList holds a program's hints, the most important first.
type HintList []Hint

// ToFixFirst returns the hint that has FixFirst set, if there is one.
func (l HintList) ToFixFirst() (Hint, bool) {
	at := slices.IndexFunc(l, func(h Hint) bool { return h.FixFirst })
	if at < 0 {
		return Hint{}, false
	}
	return l[at], true
}

// Quoting returns the last hint that quotes the error with which a visible case ended, if there is one.
func (l HintList) Quoting() (Hint, bool) {
	for _, hint := range slices.Backward(l) {
		if hint.Quote != "" {
			return hint, true
		}
	}
	return Hint{}, false
}

// Strings returns each hint with the name of its case.
func (l HintList) Strings() (texts []string) {
	for _, hint := range l {
		texts = append(texts, hint.String())
	}
	return texts
}

// WithCause returns a copy of the list in which the given hint is inserted at an index, as the one to fix first.
func (l HintList) WithCause(at int, cause Hint) HintList {
	l = slices.Clone(l)
	for i := range l {
		l[i].FixFirst = false
	}
	cause.FixFirst = true
	return slices.Insert(l, at, cause)
}

// Overlookable returns the hints about the faults of output that leave the replies readable. The diagnosis and the
// search for a line overlook these while they look for another fault.
func (l HintList) Overlookable() (found HintList) {
	for _, hint := range l {
		if hint.isOverlookable() {
			found = append(found, hint)
		}
	}
	return found
}

// OverlookedBy returns the faults of output that remain after the edit at a location, whatever else it achieves.
func (l HintList) OverlookedBy(location Location) HintList {
	if (Hint{Kind: location.Fault}).isOverlookable() {
		return nil
	}
	return l.Overlookable()
}
