package gradeplan

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/uploaded"
)

// This file treats a grade that differs from the final score in the manner of a three-way merge. It compares both the
// score ("ours") and the platform's grade ("theirs") with their base: the grade that isrgrade last wrote, or last saw
// while it agreed with the score. See [uploaded.Base].

// A State records whether the final score, the platform's grade or both have changed since they last agreed.
type State int

// The states.
const (
	NeitherChanged State = iota // the grade equals the final score
	NoBase                      // the grade has no points, and nothing is known of an earlier one
	External                    // the grade did not come from one that isrgrade wrote
	OursChanged                 // the grade is empty or unchanged on the platform, but differs from the score
	Reverted                    // the score was written a second time, but the old grade is still there
	TheirsChanged               // the score still equals the base, but the grade was changed on the platform
	BothChanged                 // the grade was changed on the platform, and the present score was never written
)

// A remedy is what the user is advised to do about a grade that differs from the final score.
type remedy int

const (
	writeIt remedy = iota
	acceptOrReplace
	replaceIt // accepting the grade is not offered, because that would lose a score that was never written
)

// A rule records whether a grade may be overwritten, and what to tell the user.
type rule struct {
	isProtected bool // the grade is overwritten only if [Choices.Replace] names the student
	remedy      remedy
	reason      Reason
}

func (s State) rule() rule {
	return [...]rule{
		NeitherChanged: {},
		NoBase:         {false, writeIt, NotWritten},
		External:       {true, acceptOrReplace, ExternalGrade},
		OursChanged:    {false, writeIt, NotWritten},
		Reverted:       {false, acceptOrReplace, UndoneTwice},
		TheirsChanged:  {true, acceptOrReplace, ChangedOnPlatform},
		BothChanged:    {true, replaceIt, Conflict},
	}[s]
}

// IsProtected reports whether somebody has set the grade on the platform, so that it is replaced only on request.
func (s State) IsProtected() bool { return s.rule().isProtected }

// stateIfDifferent returns the state of a grade that is not the final score.
func (it *Item) stateIfDifferent() State {
	base, grade := it.Known.Base, it.Grade
	if grade.Points != nil && !base.HasWritten() {
		return External
	}
	if len(base) == 0 {
		return NoBase
	}
	ours := len(it.Scored) == 1 && !it.scoreIs(base)
	theirs := grade.Points != nil && !base.MayReplace(grade) || grade.Text != ""
	switch {
	case ours && theirs:
		return BothChanged
	case theirs:
		return TheirsChanged
	case !ours && it.Known.IsRepeated && base.HasSurvived(grade):
		return Reverted
	}
	return OursChanged
}

func (it *Item) scoreIs(base uploaded.Base) bool {
	return len(it.Scored) == 1 && len(base) > 0 && base[0].Agrees(it.Scored[0].Score(), it.Scored[0].MaxScore)
}

// gradeAfter returns the student's grade once the plan is carried out.
func (it *Item) gradeAfter() uploaded.Grade {
	if it.Write == nil {
		return it.Grade
	}
	return uploaded.Grade{Points: it.Write, Max: it.Grade.Max, Step: it.Grade.Step}
}

// nextRow returns the value of [Item.Next].
func (p *planner) nextRow(it *Item) uploaded.Row {
	row, grade := it.Ref, it.gradeAfter()
	if it.hasScoreInEarlierAttempt() && !it.IsAccepted {
		grade = *it.gradeOfEarlierAttempt()
	}
	row.Grade = &grade
	row.Base = p.nextBase(it)
	if len(row.Base) > 0 {
		row.Base = slices.Clone(row.Base)
		row.Base[0].IsOfDraft = it.Status.Work == Draft && (it.Write != nil || it.Known.Base.IsOfDraft(row.Base[0]))
	}
	row.IsRepeated = it.isRepeated()
	row.HasRosterZero = p.Features.IsRoster && len(it.Results) == 0 && it.Write != nil
	if it.IsAccepted {
		row.Accepted = new(p.acceptance(it))
	} else if it.Known.LastAccepted.IsAbout(grade) {
		row.LastAccepted = it.Known.LastAccepted
	}
	switch {
	case !p.Features.HasNoDates || it.IsReplaced:
	case it.IsAccepted || it.State.IsProtected() || it.Grade.IsExcused():
		row.Manual = new(it.Grade)
	case it.MayBeOld:
		row.Manual = it.Known.Manual
	}
	return row
}

// nextBase returns the base with which the student's grade will be compared next time. In general, the base changes
// only when the score is written, or when the grade is seen to agree with the score.
func (p *planner) nextBase(it *Item) uploaded.Base {
	base, grade, written := it.Known.Base, it.Grade, it.gradeAfter()
	earlier := it.gradeOfEarlierAttempt()
	if it.Write != nil && it.Known.Submission.IsReopened {
		written.Attempt = it.Version
		return uploaded.Base{written, *cmp.Or(earlier, &grade)}
	}
	if earlier != nil && base[0].Attempt != it.Version && (it.IsAccepted || !it.isArrivalUnknown()) {
		arrived := *earlier
		arrived.Attempt = ""
		return uploaded.Base{arrived}
	}
	if earlier != nil {
		return base
	}
	if it.Write != nil && p.history.WasWritten && !it.IsReplaced && !base.Has(grade) {
		// A newer grade has been seen since this assignment was read. The user may well discard what is written from
		// it, so add the written grade to the base instead of replacing the base.
		return append(slices.Clip(base), written)
	}
	if it.Write != nil {
		return uploaded.Base{written, grade}
	}
	// Unless it is verified, the assignment may be out of date. Its grade therefore becomes the new base only if there
	// is no base yet, or if the base lacks that grade. A grade that the platform has converted to a new maximum is news
	// too: its old number would now look as if somebody had typed it.
	isNews := p.choices.Verify || len(base) == 0 || base.IsChanged(grade) || grade.HasOtherMaximum(base[0])
	switch {
	case it.State == NeitherChanged && isNews && grade.Text == "":
		return base.Seen(grade)
	case it.State != NeitherChanged && it.IsAccepted, len(base) == 0:
		return base.Protected(grade)
	}
	return base
}

// isRepeated reports whether the latest write was a second attempt to get the score onto the platform, because the
// grade there survived the first one or was changed afterwards. If that grade appears again, its state is [Reverted].
func (it *Item) isRepeated() bool {
	hasSurvived := it.Known.Base.HasSurvived(it.Grade)
	if it.Write == nil {
		return hasSurvived && it.Known.IsRepeated
	}
	return hasSurvived || it.IsReplaced && it.scoreIs(it.Known.Base)
}
