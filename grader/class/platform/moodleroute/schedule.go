package moodleroute

import (
	"reflect"
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/result"
)

// This file turns a plan into the forms that are saved in Moodle. It does no I/O.

// A Write saves the grading form of one student, or that of a whole group.
type Write struct {
	Items []gradeplan.Item // those of the students who get it
	Grade *result.Points   // nil if the page goes alone
	Page  *pages.Page      // nil if the grade goes alone
	// OpensAttempt is set if Moodle may answer it with a new attempt. UsesEmptyAttempt is set if the student has handed
	// in nothing for the present one, which is then lost. A grade for an earlier attempt would not reach the gradebook.
	OpensAttempt, UsesEmptyAttempt bool

	students []*student
	bases    []basis // what the plan has seen of each
	attempt  int
}

// schedule sets r.Writes, and notes what cannot be written.
func (b *Book) schedule(r *Result) {
	for _, members := range b.units() {
		var all Write
		if r.Plan.Items[members[0]].IsOfUnwritableGroup {
			r.Unsent = addNote(r.Unsent, GroupWouldReopen, b.students[members[0]].groupLabel())
		}
		for _, at := range members {
			if s := b.students[at]; s.isRefused() {
				r.Unsent = addNote(r.Unsent, Unreadable, s.label()+": "+s.Refusal.Error())
				continue
			}
			all.students = append(all.students, b.students[at])
			all.Items = append(all.Items, r.Plan.Items[at])
		}
		b.scheduleUnit(r, all)
	}
	for at, w := range r.Writes {
		r.Writes[at].bases = b.basesOf(w.students)
	}
}

// units returns the indices of the students who share a submission, in the order of their first members.
func (b *Book) units() (all [][]int) {
	indexOf := map[int64]int{}
	for at, s := range b.students {
		unit, isKnown := indexOf[s.GroupID]
		if !isKnown || !b.Live.TeamSubmission {
			unit = len(all)
			indexOf[s.GroupID] = unit
			all = append(all, nil)
		}
		all[unit] = append(all[unit], at)
	}
	return all
}

// markOwnWrites sets [gradeplan.Recipient.NeedsOwnWrite] for the students of the book.
func (b *Book) markOwnWrites(all []gradeplan.Recipient) {
	for _, unit := range b.units() {
		var members []*student
		for _, at := range unit {
			members = append(members, b.students[at])
		}
		needsOwnWrite := slices.ContainsFunc(members, (*student).isRefused) || !b.canWriteOnce(members)
		for _, at := range unit {
			all[at].NeedsOwnWrite = needsOwnWrite
		}
	}
}

func (b *Book) scheduleUnit(r *Result, unit Write) {
	if unit.Grade = gradeplan.CommonGrade(unit.Items); unit.Grade != nil && !unit.Items[0].NeedsOwnWrite {
		r.Writes = append(r.Writes, b.withPage(r, b.forNewestAttempt(unit)))
		return
	}
	for i, s := range unit.students {
		w := Write{Items: unit.Items[i : i+1], Grade: unit.Items[i].Write, students: []*student{s}}
		if w.Grade != nil {
			r.Writes = append(r.Writes, b.withPage(r, b.forNewestAttempt(w)))
		} else if w = b.pageAlone(r, w); w.Page != nil {
			r.Writes = append(r.Writes, w)
		}
	}
}

// canWriteOnce reports whether one form may be saved for all members. Moodle then copies all that the first one has in
// it to the others, also to those whom the teacher cannot see: the comment, files, annotations, outcomes, marker and
// state of the workflow.
func (b *Book) canWriteOnce(members []*student) bool {
	hasMarkers := b.Live.MarkingWorkflow && b.Live.MarkingAllocation
	if b.Live.TeamSubmission && (b.Live.IsPartial || hasMarkers) {
		return false
	}
	first := members[0]
	differs := func(s *student) bool {
		hasOtherState := b.Live.MarkingWorkflow && s.WorkflowState != first.WorkflowState
		return hasOtherState || b.mayHaveUnseenFiles(s, s.Newest.Attempt) || s.Status.Newest.IsAnnotated() ||
			!b.hasSameFeedback(s, first) || !slices.EqualFunc(s.item.Outcomes, first.item.Outcomes, isSameRating)
	}
	return len(members) == 1 || !slices.ContainsFunc(members, differs)
}

func isSameRating(a, b moodle.GradebookItem) bool {
	return a.Grade.IsShown && reflect.DeepEqual(a.Grade, b.Grade)
}

func (b *Book) hasSameFeedback(one, other *student) bool {
	isSame := func(x, y moodle.File) bool {
		isSameUpload := x.TimeModified.Equal(y.TimeModified) || b.Log.isSentPage(one, x) && b.Log.isSentPage(other, y)
		return x.Folder+x.Name == y.Folder+y.Name && x.Size == y.Size && isSameUpload
	}
	x, y := one.Status.Newest, other.Status.Newest
	return x.Comment().Text == y.Comment().Text && slices.EqualFunc(x.FeedbackFiles(), y.FeedbackFiles(), isSame)
}

func (b *Book) forNewestAttempt(w Write) Write {
	newest := w.students[0].Newest
	w.attempt = newest.Attempt
	w.OpensAttempt = attemptRules(b.Live.Assignment).Opens(newest.Attempt, *w.Grade)
	w.UsesEmptyAttempt = w.OpensAttempt && !newest.HasWork()
	return w
}

// pageAlone returns the write of a changed page beside a grade that is the final score. It has no page if there is none
// to send.
func (b *Book) pageAlone(r *Result, w Write) Write {
	it, s := w.Items[0], w.students[0]
	w.attempt, _ = s.gradedAttempt(b.Live.Assignment)
	if !it.HasScore || it.IsLocked || b.hasSentPage(s, w.attempt, b.Pages[it.ID()]) {
		return w
	}
	w = b.withPage(r, w)
	if w.Page != nil && w.attempt == s.Newest.Attempt &&
		attemptRules(b.Live.Assignment).Opens(w.attempt, *it.Grade.Points) {
		r.Unsent = addNote(r.Unsent, PageWouldReopen, s.label())
		w.Page = nil
	}
	return w
}

// withPage adds the students' page to a write, or else notes why it cannot be sent.
func (b *Book) withPage(r *Result, w Write) Write {
	page, hasPage := b.Pages[w.Items[0].ID()]
	if !hasPage || len(w.Items[0].Results) == 0 {
		return w
	}
	isUnseen := func(s *student) bool { return b.mayHaveUnseenFiles(s, w.attempt) }
	var reason NoteKind
	switch {
	case !b.Live.TakesFeedbackFiles():
		reason = NoFeedbackFiles
	case b.Live.IsBlind():
		reason = PageAfterReveal
	case slices.ContainsFunc(w.students, isUnseen):
		reason = PageAfterRelease
	case b.mayLoseFile(w.students[0], w.attempt):
		reason = PageEndangersFile
	default:
		w.Page = &page
		return w
	}
	for _, s := range w.students {
		r.Unsent = addNote(r.Unsent, reason, s.label())
	}
	return w
}
