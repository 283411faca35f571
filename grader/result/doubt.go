package result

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
