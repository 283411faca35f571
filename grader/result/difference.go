package result

// Difference is the first place at which a program's output differs from the right one, after the two were aligned.
// One missing line shifts all later ones, so a comparison by position would blame a right line.
type Difference struct {
	Kind string `json:"kind"` // one of the Difference constants
	// Text says what happened and at which command. It begins in lower case, and has no period.
	Text string `json:"text"`
	// Title says the same without the values and the command, as in "the program prints a wrong ISR". It may be "".
	Title string `json:"title,omitempty"`
	// IsNeverPrinted is set for a missing line if no run has a line of its kind. Title then says so.
	IsNeverPrinted bool `json:"never_printed,omitempty"`
	// EarlierLine is set in the example of a mistake if another fault spoils an earlier reply. It is the number of the
	// first such line, from 1.
	EarlierLine int `json:"earlier_line,omitempty"`
	// Field names the wrong value that Text is about, as the handout does. It is "" unless both lines are replies.
	Field string `json:"-"`
	Step  int    `json:"step"` // the position of the command in the trace, from 1
	// Expected and Actual hold the lines that Text is about. Either may be empty.
	Expected []string `json:"expected"`
	Actual   []string `json:"actual"`
	// Before and After give context. They hold up to three lines that the same command prints before and after the difference,
	// as far as the program printed them correctly.
	Before []string `json:"before,omitempty"`
	After  []string `json:"after,omitempty"`
	// Rule says in which order the lines must come. It is set only for DifferenceOrder.
	Rule string `json:"rule,omitempty"`
}

// A Note is the reference's explanation of one thing that a command does.
type Note struct {
	Step int // the position of the command in the trace, from 1
	Text string
	// IsDeciding marks the notes on the command at which a named fault acts, and on the last earlier command that leads
	// to the wrong value. A short report always shows them.
	IsDeciding bool
	// IsReason marks the notes on the last command that changes the state before the wrong value, and the last note
	// on that value. A short report always shows them too.
	IsReason bool `json:",omitempty"`
}

// The kinds of difference.
const (
	DifferenceMissing = "missing"
	DifferenceExtra   = "extra"
	DifferenceOrder   = "order"
	DifferenceValue   = "value" // a field has the wrong value, or the line has the wrong form
)
