package moodleroute

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// This file makes one write: it reads the students, saves the form, and reads them again.

// maxTries is how often a request is made if the connection fails, and a read then shows that it has not arrived.
// maxBusyTries is how often a form is sent to a site that turns it away for a while.
const maxTries, maxBusyTries = 3, 20

// A lostWrite is a write that has had no answer, and that a later read has not shown.
type lostWrite struct{ error }

func (e lostWrite) Unwrap() error { return e.error }

// send makes one write, and reports whether it has arrived. Its error ends the command; a refusal that concerns only
// these students is a failure instead.
func (s *sender) send(ctx context.Context, w Write) (isDone bool, err error) {
	d, err := s.prepare(ctx, w) // This takes longest, so it comes before the last read.
	if err != nil || d.id == 0 && w.Grade == nil {
		return false, err
	}
	if _, err := s.reread(ctx, w.students, draft{}); err != nil {
		return false, err
	}
	for try := 1; !s.isStopped.Load() && !s.isOutdated(w, d); try++ { // write reads the students too.
		isDone, err = s.write(ctx, w, d)
		switch {
		case errors.As(err, new(lostWrite)) && try < maxTries, errors.Is(err, moodle.ErrBusy) && try < maxBusyTries:
			continue
		case errors.Is(err, moodle.ErrNotSaved) && w.students[0].mayBeFrozen(s.Live.Assignment):
			s.fail(Frozen, w, "")
			return false, nil
		case errors.Is(err, moodle.ErrNotSaved):
			s.fail(NotSaved, w, ": "+err.Error())
			return false, nil
		}
		return isDone, err
	}
	return false, nil
}

// isOutdated reports whether a write must be dropped because of what was last read, and notes that as a failure.
func (b *Book) isOutdated(w Write, d draft) bool {
	hasParted := len(w.students) > 1 && !b.canWriteOnce(w.students)
	if b.hasChanged(w) || hasParted || d.id != 0 && b.hasOtherFiles(w, d) {
		b.fail(ChangedMeanwhile, w, "")
		return true
	}
	return false
}

// A basis is what Moodle says about a student, as far as a plan depends on it.
type basis struct {
	work                 string
	submitted            moodle.Flag
	grade, inGradebook   *result.Points
	isLocked, isDueKnown bool
	dates                moodle.Dates
	extension            time.Time
}

func (b *Book) basesOf(all []*student) (bases []basis) {
	for _, s := range all {
		_, grade := s.gradedAttempt(b.Live.Assignment)
		bases = append(bases, basis{
			work: s.Work.Version(), submitted: s.HasSubmitted(), grade: grade, inGradebook: s.inGradebook(),
			isLocked: s.isLocked(), isDueKnown: s.isDueKnown, dates: s.dates, extension: s.Extension,
		})
	}
	return bases
}

// hasChanged reports whether the students are no longer as the plan has seen them.
func (b *Book) hasChanged(w Write) bool {
	isReopened := func(s *student) bool { return w.Grade != nil && s.Newest.Attempt != w.attempt }
	return !reflect.DeepEqual(b.basesOf(w.students), w.bases) || slices.ContainsFunc(w.students, isReopened) ||
		slices.ContainsFunc(w.students, (*student).isRefused)
}

// write saves the form, reads it back, and records both. It reports whether the write has arrived as planned, even
// without a reply.
func (s *sender) write(ctx context.Context, w Write, d draft) (isDone bool, err error) {
	var before []student
	for _, member := range w.students {
		before = append(before, *member)
	}
	if w.Grade != nil {
		if err := s.Log.update(w.students, w.recordIntent); err != nil {
			return false, err
		}
	}
	writeErr := s.Client.SubmitGradingForm(ctx, s.Live.Assignment, s.formOf(w, d))
	var used draft
	if writeErr == nil && d.others == nil { // A form without an answer may yet be saved, and must find its draft whole.
		used = d
	}
	isEmptied, err := s.reread(ctx, w.students, used)
	if err != nil {
		return false, err
	}
	if isEmptied {
		s.emptyDrafts <- d.id
	}
	if s.hasNoEffect(before, w, d) {
		return false, whyNotSaved(writeErr)
	}
	isSurprise, err := s.stopAtSurprise(before, w, d)
	if d.id != 0 && !s.hasPage(w, d) {
		s.fail(PageRefused, w, ": Moodle has not saved it")
		d = draft{}
	}
	s.count(w, d.id != 0)
	if !isSurprise {
		s.hasWritten.Store(true)
	}
	if s.hasArrived(w, d) {
		record := func(at int, receipt *Receipt) { w.recordArrival(at, d, receipt) }
		err = errors.Join(err, s.Log.update(w.students, record))
	}
	return !isSurprise, err
}

func (b *Book) formOf(w Write, d draft) moodle.GradingForm {
	first := w.students[0]
	form := moodle.GradingForm{UserID: first.UserID, Attempt: w.attempt, Draft: d.id}
	form.Notify = b.Live.SendStudentNotifications
	form.ApplyToAll = len(w.students) > 1
	if w.Grade != nil {
		form.Grade = w.Grade.String()
	}
	comment := first.Status.Attempt(w.attempt).Comment()
	if comment.Text != "" || b.Live.CopiesTextToComment() && !b.mayHaveUnseenFiles(first, w.attempt) {
		form.Comment = &comment
	}
	return form
}

// whyNotSaved returns the error of a write that has changed nothing, given Moodle's answer to it.
func whyNotSaved(answer error) error {
	switch {
	case moodle.IsLost(answer):
		return lostWrite{answer}
	case moodle.IsRefusal(answer):
		return fmt.Errorf("%w: %v", moodle.ErrNotSaved, answer)
	}
	return cmp.Or[error](answer, moodle.ErrNotSaved)
}

// recordIntent notes that the student may have the new grade, or still the old one.
func (w Write) recordIntent(at int, receipt *Receipt) {
	if it := w.Items[at]; it.Write != nil {
		receipt.Base = uploaded.Base{it.Next.Base[0], it.Grade}
	}
}

func (w Write) recordArrival(at int, d draft, receipt *Receipt) {
	if it := w.Items[at]; it.Write != nil {
		receipt.Base = uploaded.Base{it.Next.Base[0]}
	}
	receipt.OnlyPageAt = time.Time{}
	if d.id == 0 {
		return
	}
	receipt.Page, receipt.PageName = w.Page.Digest, d.name
	receipt.PageTime = w.students[at].feedbackFile(w.attempt, d.name).TimeModified
	if d.others == nil {
		receipt.OnlyPageAt = w.students[at].record.TimeModified
	}
}

// hasArrived reports whether each student now has the grade and the page.
func (b *Book) hasArrived(w Write, d draft) bool {
	lacksGrade := func(s *student) bool {
		_, grade := s.gradedAttempt(b.Live.Assignment)
		return w.Grade != nil && (grade == nil || *grade != *w.Grade || s.isLocked())
	}
	return !slices.ContainsFunc(w.students, lacksGrade) && (d.id == 0 || b.hasPage(w, d))
}

// hasPage reports whether each student now has the page, as far as Moodle lists the files.
func (b *Book) hasPage(w Write, d draft) bool {
	return !slices.ContainsFunc(w.students, func(s *student) bool {
		return b.listsFiles(s, w.attempt) && s.feedbackFile(w.attempt, d.name).Size != int64(len(w.Page.HTML))
	})
}
