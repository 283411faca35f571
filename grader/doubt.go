package grader

// A Doubt is something uncertain about which of a student's files should count. The instructor
// decides, by naming another program in grading.yaml.
type Doubt struct {
	Kind string `json:"kind"` // one of the constants below
	Text string `json:"text"` // one line; untrusted, since it contains the student's file names
	// Program is the file that could be graded instead, in the form that overrides accept, or "".
	Program string `json:"program,omitempty"`
}

// The kinds of Doubt.
const (
	DoubtChoice  = "choice"          // several programs answer the exercise, with different scores
	DoubtUnused  = "unused"          // a file might have been a program, and was not used
	DoubtAttempt = "earlier-attempt" // the graded program gets no points, and an earlier attempt has another
)
