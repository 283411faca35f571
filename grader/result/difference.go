package result

// Difference is the first place at which a program's output differs from the right one, after the two were aligned.
// One missing line shifts all later ones, so a comparison by position would blame a right line.
type Difference struct {
	Kind string `json:"kind"` // one of the Difference constants
	// Text says what happened and at which command. It begins in lower case, and has no period.
	Text string `json:"text"`
	Step int    `json:"step"` // the position of the command in the trace, from 1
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

// The kinds of difference.
const (
	DifferenceMissing = "missing"
	DifferenceExtra   = "extra"
	DifferenceOrder   = "order"
	DifferenceValue   = "value" // a field has the wrong value, or the line has the wrong form
)
