package attention

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/result"
)

// A Conclusion is what follows from a [StudentRecord].
type Conclusion struct {
	Score *result.Points // the final score; nil if there is none
	// Stale says why the score may not be that of the student's newest submission, or is "". It stops "grades verify".
	// IsHeld is set if the score is known to come from other files. It must then not be uploaded.
	Stale  string
	IsHeld bool
	// Obstacle is the entry from which Stale comes.
	Obstacle AttentionEntry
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
}

// Conclude returns a student's final score, whether it may be uploaded, and the open questions.
func Conclude(r StudentRecord) Conclusion {
	c := Conclusion{Ungraded: r.ungradedCommits() + r.SupersededBy}
	if r.Result != nil && r.Result.hasScore() {
		c.Score = new(r.Result.Score)
	}
	closed := r.outcome().Settled
	for _, q := range ask(r, allTopics()) {
		if q.key != "" && slices.Contains(closed, q.key) {
			continue
		}
		closed = append(closed, q.key) // the members of a group, or a roster and a sheet, may raise the same question
		q = r.withChoices(q)
		stops := q.topic.passes == nil || !q.topic.passes(r)
		if stops && c.Stale == "" {
			c.Stale = cmp.Or(q.topic.lead+q.Reason, q.topic.title)
			c.Obstacle = q.AttentionEntry
		}
		q.IsHeld = stops && q.topic.holds && c.Score != nil && !r.Result.PointsSet
		c.IsHeld = c.IsHeld || q.IsHeld
		c.Questions = append(c.Questions, q)
	}
	return c
}

func (r StudentRecord) outcome() decision.Outcome {
	if r.Decision == nil {
		return decision.Outcome{}
	}
	return r.Decision.Evaluate()
}

func (r StudentRecord) isRolledBack() bool {
	return slices.ContainsFunc(r.Entries, func(e decision.Entry) bool { return e.Kind == decision.KindRollback && !e.IsReverted })
}

// isOverridden reports whether the settings file, and not a command, changes the student's grade.
func (r StudentRecord) isOverridden() bool {
	d := r.Decision
	return d != nil && !d.CanUndo && (d.Points != nil || d.Deduct != nil || d.ChoosesProgram)
}

// withChoices adds to a question what the instructor can do about it.
func (r StudentRecord) withChoices(q Question) Question {
	isAboutDecision := q.Kind == outdated || q.Kind == missingProgram || q.Kind == unusedOverride
	q.ID = r.ID
	q.Stays = q.key == ""
	q.Text = q.Line()
	if r.Result != nil && r.Result.hasScore() {
		q.Score = r.Result.Score.String()
	}
	q.Reason = result.WithAdvice(q.Problem, q.Advice)
	q.CanUndo = (isAboutDecision || q.HidesWork) && r.Decision != nil && r.Decision.CanUndo
	q.ConfigFile = r.configFile
	q.IsOverridden = r.isOverridden()
	q.CanDeduct = q.key == decision.KeyLate && r.Result.Score > 0 && r.Result.GradedScore == nil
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
