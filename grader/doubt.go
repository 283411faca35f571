package grader

// A Doubt is an open question about a grade, such as which of a student's files should count. The
// instructor decides, with an override in grading.yaml.
type Doubt struct {
	Kind string `json:"kind"` // one of the constants below
	Text string `json:"text"` // one line; untrusted, since it contains the student's file names
	// Program is the file that could be graded instead, written as an override in grading.yaml would name
	// it. It may be empty.
	Program string `json:"program,omitempty"`
	// Upload is the number of the student's upload that a DoubtAttempt is about, counting from 1.
	Upload int `json:"upload,omitempty"`
}

// The kinds of Doubt.
const (
	DoubtChoice  = "choice"          // several of the student's programs print replies, and score differently
	DoubtUnused  = "unused"          // a file might have been a program, and was not used
	DoubtAttempt = "earlier-attempt" // the graded program scores 0, and an earlier attempt has another program
	// DoubtOverride means that the submission or its score has changed since an override set its points
	// or program, and DoubtReview that either has changed since an override marked it as reviewed.
	DoubtOverride = "outdated-override"
	DoubtReview   = "outdated-review"
)
