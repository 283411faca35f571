package attention

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// A Conclusion is what follows from a [StudentRecord].
type Conclusion struct {
	Score *result.Points // the final score; nil if there is none
	Hold  Hold           // nil if the score may be uploaded
	// Displaces has the ids of all of the student's submissions, if the instructor has chosen this one among them.
	Displaces []string
	// Ungraded identifies the later work that was fetched or downloaded, but not graded.
	Ungraded string
	// Questions are those that no decision has settled, the most urgent first.
	Questions []Question
}

// A Question is something that the instructor should check about one student.
type Question struct {
	AttentionEntry
	topic topic
	// key distinguishes the question from the student's others, and a decision records the keys that it settles. No
	// decision can settle an empty key. Output folders store keys, so their text must not change.
	key string
	// isUnlisted is set for a question that holds the student, but that another entry of the list already covers.
	isUnlisted bool
}

// Conclude returns a student's final score, whether it is held, and the open questions.
func Conclude(r StudentRecord) Conclusion {
	c := Conclusion{Ungraded: r.ungradedWork(), Displaces: r.displaces}
	if r.Result != nil && r.Result.HasScore() {
		c.Score = new(r.Result.Score)
	}
	if r.displacedBy != "" {
		return c
	}
	outcome := r.outcome()
	var asked []string
	for _, q := range ask(r, allTopics()) {
		holds := q.topic.holds != nil && q.topic.holds(r)
		if q.key != "" && (slices.Contains(asked, q.key) || isClosed(q.key, holds, outcome)) {
			continue
		}
		asked = append(asked, q.key) // the members of a group, or a roster and a sheet, may raise the same question
		q = r.withChoices(q)
		if holds {
			q.WhyHeld = cmp.Or(q.topic.lead+q.Reason, q.topic.title)
			q.NeedsDownload = q.topic.needsDownload && c.Score != nil && !r.Result.PointsSet
			c.Hold = append(c.Hold, q.AttentionEntry)
		}
		q.IsOfHeld = c.Hold != nil // the topics about a missing submission follow all that hold
		q.CanZero = q.CanZero && !q.IsOfHeld
		if !q.isUnlisted {
			c.Questions = append(c.Questions, q)
		}
	}
	return c
}

// isClosed reports whether a decision with the given outcome ends a question. One that holds needs an answer.
func isClosed(key string, holds bool, outcome decision.Outcome) bool {
	switch {
	case decision.KindOf(key) == decision.KindSeveral:
		return false // it depends on the decisions about all of the submissions, so [Records] has settled that
	case key == decision.KeyStaleDeduction:
		return false // it is asked only while the decision has no answer to it
	case holds:
		return slices.Contains(outcome.Answered, key)
	}
	return slices.Contains(outcome.Settled, key)
}

// ConcludeWith returns the conclusion about each student, by id, once a new sheet is read. The entries are all that the
// sheet and the folders of submissions show of its students' other work. The sheet's lateness is given by id.
func (class Index) ConcludeWith(
	sheet []uploaded.Row, entries []decision.Entry, lateness map[string]late.Lateness,
) Conclusions {
	inSheet := map[string]bool{}
	for _, row := range sheet {
		inSheet[row.ID] = true
	}
	known := &class.Notices.Sheets
	known.Rows = known.Rows.With(sheet)
	for i, row := range known.Rows {
		if inSheet[row.ID] { // only the caller can tell whether an acceptance still covers the cell
			known.Rows[i].Accepted = nil
		}
	}
	earlier := slices.DeleteFunc(slices.Clone(known.SheetEntries), func(e decision.Entry) bool { return inSheet[e.ID] })
	known.SheetEntries = append(earlier, entries...)
	class.Notices.Refused = nil
	all := Conclusions{}
	for _, r := range Records(class) {
		if shown := lateness[r.ID]; shown.IsKnown {
			r.see(decision.Status{Late: shown, Draft: r.Status.Draft})
		}
		all[r.ID] = Conclude(*r)
	}
	return all
}

// decision returns the student's decision, or the zero value.
func (r StudentRecord) decision() decision.Decision {
	return *cmp.Or(r.Decision, new(decision.Decision))
}

func (r StudentRecord) outcome() decision.Outcome {
	if r.Decision == nil {
		return decision.Outcome{}
	}
	return r.Decision.Evaluate()
}

// withChoices adds to a question what the instructor can do about it.
func (r StudentRecord) withChoices(q Question) Question {
	isAboutDecision := q.Kind == outdated || q.Kind == missingProgram || q.Kind == unusedDecision
	q.ID = r.ID
	q.NotDismissible = q.key == ""
	q.Text = q.Line()
	if r.Result != nil && r.Result.HasScore() {
		q.Score = r.Result.Score.String()
	}
	q.Reason = result.WithAdvice(q.Problem, q.Advice)
	q.CanUndo = isAboutDecision && r.Decision != nil && r.Decision.CanUndo
	if q.topic.needsBatch {
		q.Folder = r.folder
	}
	q.ConfigFile = r.configFile
	q.IsFromMoodle = r.isFromMoodle
	q.CanDeduct = q.Kind == lateWork && r.Result.Score > 0 && r.Result.GradedScore == nil
	q.CanZero = q.CanZero || q.Kind == missing && r.Missing.Note == "" && r.WithoutZero == nil &&
		r.Result == nil && r.GradeOnPlatform() == nil && !r.isHandedIn()
	return q
}

// GradeOnPlatform returns the points that were last written or seen in the cell of a single student, or nil.
func (r StudentRecord) GradeOnPlatform() *result.Points {
	if len(r.Rows) != 1 || r.Rows[0].Grade == nil {
		return nil
	}
	return r.Rows[0].Grade.Points
}
