package findings

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// A Kind says what sort of fault a finding is. Some formats print it.
type Kind string

// The kinds of findings.
const (
	Build       Kind = "build"       // there is no program to run
	JudgeError  Kind = "judge-error" // the grader itself failed
	Flaky       Kind = "flaky"       // the output differs from run to run
	Output      Kind = "output"      // a fault in the form of the output, or in the exit status
	Hint        Kind = "hint"        // another fault outside the rules, such as in reading the input
	Crash       Kind = "crash"       // the program crashes, or reaches a limit
	NextStage   Kind = "next-stage"  // the program is unfinished
	Unwritten   Kind = "unwritten"   // later stages are not written; only a short report has this kind
	Mistake     Kind = "mistake"     // a mistake of the catalogue
	Behavior    Kind = "behavior"    // a wrong rule that has a description, but no name
	Rule        Kind = "rule"        // a broken rule whose cause is not known
	Analysis    Kind = "finding"     // what an analysis has described in its own words, such as a limit on size
	Unexplained Kind = "unexplained" // a wrong reply of which nothing more is known
)

// A Finding is one fault of a program.
type Finding struct {
	Kind Kind
	// ID is the id of the mistake, rule, hint or analysis. For a Behavior it is that of the rule that is wrong.
	ID string
	// Key is the value of [result.Location.Fault] for the lines that were found with Example.
	Key       string
	Stage     string // the stage that the fault belongs to, or ""
	Example   *Example
	Locations []result.Location
	// Rules has the ids of the rules that the fault was seen to break.
	Rules []string
	// Covers is the id of the mistake or behavior that shows in the example of a NextStage, or "".
	Covers string
	// Covered is the finding of that mistake, or nil.
	Covered *Finding

	// Title says what the program was seen to do. It begins in lower case.
	Title string
	// Name follows the title. It is the id of a mistake or rule, which "isrgrade mistakes" explains.
	Name   string
	Likely bool // the mistake in Name is neither certain nor proven
	// IsMinor is set if the fault is only a symptom of another.
	IsMinor bool
	// HasLesson is set if Text has the whole rule of the stage to write next.
	HasLesson bool

	Lines  []wording.LocationNote // Locations in words
	Places []Place                // a short form of Lines, for where there is no room to quote the source
	Quotes []Quote
	Text   []Paragraph
	Items  []string // other faults that would give the same output; see [wording.OtherCausesIntro]
	// SeenIn is the case from which Example was derived, or nil.
	SeenIn *result.CaseResult

	Description
	// Cause says in one line why the example fails, if that is not a matter of the rules. It quotes no hidden case.
	Cause string

	details []Paragraph // what a detailed report adds before Text
	notes   []string    // what the finding adds to [Note]
	short   string      // replaces Title in the summary, if it is set
	rank    rank
	// failsFrom is the stage of the first case that the fault is known to fail, or "".
	failsFrom string
	failsMost bool // see [result.Hint.FailsMost]
	// isUnwritten is set for a stub, and for a missing rule of a stage that is not begun.
	isUnwritten bool
	// isClassic and isByEffect are those of the [result.Claim] of a mistake.
	isClassic, isByEffect bool
	// recheck is the trace on which the next check judges Rules[0]. Unlike Example, it has a reply after every command.
	recheck string
}

// A Description describes a fault in the rules without its example, for the formats that other programs read.
type Description struct {
	Label        string   // the fault in the same words for every program; a fault of output has one too
	Does, Should string   // what the program does, and what is right
	Advice       string   // the hint of a mistake
	Causes       []string // other faults that would give the same output
	Explains, Of int      // how many of the failed cases trigger a mistake
}

// A Paragraph is a text with a label.
type Paragraph struct {
	Label Label
	Text  string
}

// A Label says what a paragraph is. The constants are in the order in which a terminal shows them.
type Label int

// The labels of paragraphs.
const (
	NoteLabel Label = iota // what was seen, or anything else
	RuleLabel
	HintLabel
)

func (l Label) String() string { return [...]string{"note", "rule", "hint"}[l] }

// of returns a paragraph with this label for each text that is not empty.
func (l Label) of(texts ...string) (all []Paragraph) {
	for _, text := range wording.NonEmpty(texts...) {
		all = append(all, Paragraph{l, asSentence(text)})
	}
	return all
}

// String returns the paragraph for a format that has no column of labels.
func (p Paragraph) String() string {
	if p.Label == NoteLabel {
		return p.Text
	}
	return wording.Capitalized(p.Label.String()) + ": " + p.Text
}

// A Quote is text that a program or a compiler printed.
type Quote struct {
	Label string // one word
	Title string
	Lines []string
}

// Is reports whether the finding has one of the kinds.
func (f Finding) Is(kinds ...Kind) bool { return slices.Contains(kinds, f.Kind) }

// IsUnfinishedStage reports whether the finding only says that its stage is missing or not working yet.
func (f Finding) IsUnfinishedStage() bool {
	return f.Is(NextStage, Unwritten) || f.Kind == Crash && f.isUnwritten
}

// HasWrongState reports whether the finding has a visible example on which a variable of the program goes wrong.
func (f Finding) HasWrongState() bool {
	isVisible := f.Example != nil && (f.Example.Case == nil || !f.Example.Case.Hidden)
	return isVisible && f.Is(Flaky, NextStage, Mistake, Behavior, Rule, Analysis, Unexplained)
}

// Alarm reports whether a format should highlight the finding.
func (f Finding) Alarm() bool { return f.Is(JudgeError, Flaky) || f.Kind == Build && f.Quotes != nil }

// Heading returns the title, followed by the name.
func (f Finding) Heading() string { return f.withName(wording.Capitalized(f.Title)) }

// Brief returns the finding in a few words.
func (f Finding) Brief() string {
	const maxBytes = 120
	if f.Kind == NextStage {
		return f.withName(f.Stage + " is missing or not working")
	}
	return f.withName(wording.Shortened(cmp.Or(f.short, f.Title), maxBytes))
}

func (f Finding) withName(title string) string {
	switch {
	case f.Likely:
		return title + " (" + f.Name + ", likely)"
	case f.Kind == Rule: // the id says what is right, and the title what is wrong
		return title + " (breaks the rule " + f.Name + ")"
	case f.Name != "":
		return title + " (" + f.Name + ")"
	}
	return title
}

// asSentence adds a capital letter and a period. A text that may end with a command or a path gets no period.
func asSentence(text string) string {
	last := text[strings.LastIndexByte(text, ' ')+1:]
	if strings.ContainsAny(last, ".?!:/=") || strings.Contains(text, "isrgrade ") || strings.Contains(text, " --") {
		return wording.Capitalized(text)
	}
	return wording.Capitalized(text) + "."
}
