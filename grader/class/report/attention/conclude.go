package attention

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/result"
)

// A Question is something that the instructor should check about one student.
type Question struct {
	AttentionEntry
	// key distinguishes the question from the student's others, and a decision records the keys that it settles. No
	// decision can settle an empty key. Output folders store keys, so their text must not change.
	key string
	// isUnlisted is set for a question that holds the student, but that another entry of the list already covers.
	isUnlisted bool
}

// Questions returns those about a student that no decision has settled, the most urgent first.
func Questions(record hold.Record) (all []Question) {
	if record.DisplacedBy != "" {
		return nil
	}
	r := StudentRecord{record}
	settled, isHeld := r.Outcome().Settled, false
	var asked []string
	for _, q := range ask(r, r.Hold(), allTopics()) {
		holds := q.WhyHeld != ""
		if !holds && q.key != "" && (slices.Contains(asked, q.key) || slices.Contains(settled, q.key)) {
			continue
		}
		asked = append(asked, q.key) // the members of a group, or a roster and a sheet, may raise the same question
		isHeld = isHeld || holds
		q.IsOfHeld = isHeld // the topics about a missing submission follow all that hold
		q.CanZero = q.CanZero && !isHeld
		if !q.isUnlisted {
			all = append(all, q)
		}
	}
	return all
}

// ask returns the questions of some topics. Those that hold the score come from the given reasons.
func ask(r StudentRecord, reasons []hold.Reason, topics []topic) (all []Question) {
	for _, t := range topics {
		for _, reason := range reasons {
			if Kind(reason.Kind) == t.kind {
				all = append(all, t.explain(reason))
			}
		}
		if t.ask == nil {
			continue
		}
		for _, q := range t.ask(r) {
			all = append(all, r.withChoices(q, t))
		}
	}
	return all
}

// explain returns the question that a reason of the topic raises.
func (t topic) explain(reason hold.Reason) Question {
	r := StudentRecord{*reason.Record}
	q := t.say(r, reason)
	q.key = reason.Key
	q = r.withChoices(q, t)
	q.WhyHeld = cmp.Or(t.lead+q.Reason, t.title)
	q.NeedsDownload = t.needsDownload && q.Score != "" && !r.Result.PointsSet
	return q
}

// withChoices adds to a question what the instructor can do about it.
func (r StudentRecord) withChoices(q Question, t topic) Question {
	q.Kind = t.kind
	isAboutDecision := q.Kind == outdated || q.Kind == missingProgram || q.Kind == unusedDecision
	q.ID = r.ID
	q.NotDismissible = q.key == ""
	q.Text = q.Line()
	if r.Result != nil && r.Result.HasScore() {
		q.Score = r.Result.Score.String()
	}
	q.Reason = result.WithAdvice(q.Problem, q.Advice)
	q.CanUndo = isAboutDecision && r.Decision != nil && r.Decision.CanUndo
	if q.CanUndo {
		q.ScoreIfUndone = r.scoreWithoutDecision()
	}
	if t.needsBatch {
		q.Folder = r.Notices.Folder
	}
	q.ConfigFile = r.Notices.ConfigFile
	q.IsFromMoodle = r.Notices.IsFromMoodle
	q.CanDeduct = q.Kind == lateWork && r.Result.Score > 0 && r.Result.GradedScore == nil
	q.CanZero = q.CanZero || q.Kind == missing && r.Missing.Note == "" && r.WithoutZero == nil &&
		r.Result == nil && GradeOnPlatform(r.Record) == nil && !r.isHandedIn()
	return q
}

// GradeOnPlatform returns the points that were last written or seen in the cell of a single student, or nil.
func GradeOnPlatform(r hold.Record) *result.Points {
	if len(r.Rows) != 1 || r.Rows[0].Grade == nil {
		return nil
	}
	return r.Rows[0].Grade.Points
}
