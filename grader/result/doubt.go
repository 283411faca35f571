package result

import (
	"fmt"
	"slices"
)

// A Doubt is an open question about a grade, such as which of a student's files should count. The
// instructor decides.
type Doubt struct {
	Kind string `json:"kind"` // one of the constants below
	Text string `json:"text"` // one line; untrusted, since it contains the student's file names
	// Program is the file that could be graded instead, as "decide --program" takes it. It may be empty.
	Program string `json:"program,omitempty"`
	// Upload is the number of the student's upload that a DoubtAttempt is about, counting from 1.
	Upload int `json:"upload,omitempty"`
	// Problem and Advice are the two parts of Text, if it has advice; see [NewDoubt].
	Problem string `json:"problem,omitempty"`
	Advice  string `json:"advice,omitempty"`
	// Compared has the numbers in the Text of a DoubtChoice.
	Compared Comparison `json:"compared,omitzero"`
	// Key identifies a doubt whose Text has been converted to the assignment's points. It is the Text of 100 points, so
	// that a decision about the doubt outlasts a change of the total.
	Key string `json:"key,omitempty"`
}

// A Comparison holds the points of the graded program and of another one.
type Comparison struct {
	Graded   string `json:"graded"`
	Score    Points `json:"score"`
	Other    Points `json:"other_score"`
	AllCases bool   `json:"all_cases,omitempty"` // whether the hidden cases count too
}

// Doubt returns the doubt whether the other program, which has the given name, should have been graded.
func (c Comparison) Doubt(other string) Doubt {
	cases := "the visible cases"
	if c.AllCases {
		cases = "all cases"
	}
	text := fmt.Sprintf("graded %s, with %s points on %s; %s has %s", c.Graded, c.Score, cases, other, c.Other)
	return Doubt{Kind: DoubtChoice, Program: other, Text: text, Compared: c}
}

// doubts converts the points in doubts from 100 to the total.
func (t Total) doubts(all []Doubt) []Doubt {
	all = slices.Clone(all)
	for i, doubt := range all {
		if c := doubt.Compared; c != (Comparison{}) {
			c.Score, c.Other = t.Of(c.Score), t.Of(c.Other)
			all[i] = c.Doubt(doubt.Program)
			all[i].Key = doubt.Text
		} else if doubt.Kind == DoubtChoice && doubt.Program != "" { // An earlier release has stored only the text.
			all[i].Text, all[i].Key = doubt.Text+" (of 100)", doubt.Text
		}
	}
	return all
}

// NewDoubt returns a doubt that has advice.
func NewDoubt(kind, problem, advice string) Doubt {
	return Doubt{Kind: kind, Text: WithAdvice(problem, advice), Problem: problem, Advice: advice}
}

// The kinds of Doubt.
const (
	DoubtChoice  = "choice"          // several of the student's programs print replies, and score differently
	DoubtUnused  = "unused"          // a file might have been a program, and was not used
	DoubtAttempt = "earlier-attempt" // the graded program scores 0, and an earlier attempt has another program
)

// AlsoThere is the text in [Identity.Chosen] between the name of the graded program and the comma-separated names of
// the other programs in the submission.
const AlsoThere = "; also there: "

// ChosenNote returns [Identity.Chosen] as a sentence.
func (r Result) ChosenNote() string { return "There are several programs: " + r.Chosen + "." }
