// Package assessment defines what a class knows about one submission, and its JSON form. It does no grading, and
// writes no report.
package assessment

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// An Assessment is the result of a submission's program, with who handed it in and what the instructor has decided.
type Assessment struct {
	result.Result // what the program earned; a decision changes none of its points
	Origin

	// Doubts lists the open questions for the instructor: the ChoiceDoubts of the result that no decision has settled,
	// and those about the student's other uploads and the decision.
	Doubts []result.Doubt

	Steps      Steps          // what the late rule and the instructor's decision do to the score
	FinalScore *result.Points // the score after those; nil if there is neither a step nor a decision
	// ScoreIfLatest is set if the work may be later than the steps assume, and would then get this lower score.
	ScoreIfLatest *result.Points
	DecidedLate   late.Lateness // what the instructor has set in place of Late, if anything

	DecisionNote string // the note of the decision, or else a short description of it
	Remark       string // the same, but without what the steps say; it is not stored
	PointsSet    bool   // whether the decision sets the score directly, whatever was measured
	Reviewed     bool   // whether the instructor has checked the submission and its measured score
}

// Origin says who handed in a submission, and how.
type Origin struct {
	ID      string   `json:"id,omitempty"`
	Name    string   `json:"name,omitempty"`     // of the student or of the group's members
	Members []string `json:"members,omitempty"`  // the ids of a group's members
	Email   string   `json:"email,omitempty"`    // the student's address on the learning platform
	Keys    []string `json:"keys,omitempty"`     // the student's ids, logins and addresses in the roster
	LeftOut []string `json:"left_out,omitempty"` // older versions of a file, which were not graded
	Commit  string   `json:"commit,omitempty"`   // the commit that a cloned repository had checked out

	Late late.Lateness `json:"lateness,omitzero"` // as the platform tells it
}

// These kinds of doubt say that the facts on which the instructor based a decision have changed. DoubtReview is for a
// decision that only marks the submission as reviewed.
const (
	DoubtOverride = "outdated-override"
	DoubtReview   = "outdated-review"
)

// Score returns the student's grade. It hides Result.Score, so that nobody takes the measured score by mistake.
func (a Assessment) Score() result.Points { return *cmp.Or(a.FinalScore, &a.Result.Score) }

// HasScore reports whether there is a grade. There is none after a judge error, unless the instructor has set one.
func (a Assessment) HasScore() bool { return a.Verdict != result.JudgeError || a.FinalScore != nil }

// Person returns the submission's id and name.
func (a Assessment) Person() students.Person { return students.Person{ID: a.ID, Name: a.Name} }

// DisplayName returns the submission's name, or else its id or its program.
func (a Assessment) DisplayName() string { return cmp.Or(a.Name, a.ID, a.Program) }

// In converts an assessment of 100 points, to which no decision has been applied, to a total.
func (a Assessment) In(total result.Total) Assessment {
	converted := a.Result.In(total)
	a.Doubts = slices.Clone(a.Doubts)
	for i, doubt := range a.Doubts {
		if at := slices.Index(a.ChoiceDoubts, doubt); at >= 0 {
			a.Doubts[i] = converted.ChoiceDoubts[at]
		}
	}
	a.Result = converted
	return a
}

// Conceal returns the assessment without the details of hidden cases that the level show withholds.
func (a Assessment) Conceal(show result.Show) Assessment {
	a.Result = result.Conceal(a.Result, show)
	return a
}

// IsAboutDecision reports whether a doubt has the kind [DoubtOverride] or [DoubtReview].
func IsAboutDecision(doubt result.Doubt) bool {
	return doubt.Kind == DoubtOverride || doubt.Kind == DoubtReview
}
