package result

import (
	"slices"
	"strings"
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
}

// The kinds of Doubt.
const (
	DoubtChoice  = "choice"          // several of the student's programs print replies, and score differently
	DoubtUnused  = "unused"          // a file might have been a program, and was not used
	DoubtAttempt = "earlier-attempt" // the graded program scores 0, and an earlier attempt has another program
	// DoubtOverride means that the facts on which the instructor based an override have changed since it was written.
	// DoubtReview means the same for an override that only marks the submission as reviewed.
	DoubtOverride = "outdated-override"
	DoubtReview   = "outdated-review"
)

// AlsoThere is the text in [Result.Chosen] between the name of the graded program and the comma-separated names of the other
// programs in the submission.
const AlsoThere = "; also there: "

// HasOtherProgram reports whether the submission has a program of that name besides the graded one.
func (r Result) HasOtherProgram(name string) bool {
	if r.OtherPrograms == nil { // releases up to 1.12.0 stored only the sentence
		_, others, _ := strings.Cut(r.Chosen, AlsoThere)
		return strings.Contains(", "+others+", ", ", "+name+", ")
	}
	return slices.Contains(r.OtherPrograms, name)
}
