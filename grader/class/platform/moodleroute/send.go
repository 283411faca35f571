package moodleroute

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"time"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// maxTries is how often a write is made if the connection fails, and a read then shows that it has not arrived.
const maxTries = 3

// Sent counts the students who have got a grade, and those who have got a page.
type Sent struct{ Grades, Pages int }

// Send makes the writes of a plan, and calls progress before the first and after each. The next [Book.Plan] shows what
// has arrived. After an error, the same plan or a new one finishes the job.
func (b *Book) Send(ctx context.Context, r Result, progress func(done, all int)) (sent Sent, err error) {
	for _, note := range r.Unsent {
		if note.Kind == GroupWouldReopen { // A plan that only verifies does not find these.
			b.failures = append(b.failures, note)
		}
	}
	progress(0, len(r.Writes))
	for i, w := range r.Writes {
		if err := b.sendInOrder(ctx, w, &sent); err != nil {
			return sent, err
		}
		progress(i+1, len(r.Writes))
	}
	return sent, nil
}

// sendInOrder makes a write. Moodle 5.3 keeps a grade that a marking workflow has released, but takes the files that
// come with a new one. The page of such a grade therefore follows once the grade has arrived. That opens no attempt:
// either the grade has opened one already, or the same grade opens none now.
func (b *Book) sendInOrder(ctx context.Context, w Write, sent *Sent) error {
	page := w.Page
	if page == nil || w.Grade == nil || !w.students[0].mayBeFrozen(b.Live.Assignment) {
		_, err := b.send(ctx, w, sent)
		return err
	}
	w.Page = nil
	if isDone, err := b.send(ctx, w, sent); !isDone {
		return err
	}
	w.Grade, w.Page = nil, page
	w.Items = slices.Clone(w.Items)
	w.bases = b.basesOf(w.students)
	for i := range w.Items {
		w.Items[i].Write = nil
	}
	_, err := b.send(ctx, w, sent)
	return err
}

// send makes one write, and reports whether it has arrived. Its error ends the command; a refusal that concerns only
// these students is a failure instead.
func (b *Book) send(ctx context.Context, w Write, sent *Sent) (isDone bool, err error) {
	d, err := b.prepare(ctx, w)
	if err != nil || d.isDropped {
		return false, err
	}
	err = b.write(ctx, w, d)
	for try := 1; try < maxTries && errors.As(err, new(lostWrite)); try++ {
		if b.isOutdated(w, d) { // write has just read the students.
			return false, nil
		}
		err = b.write(ctx, w, d)
	}
	if errors.Is(err, moodle.ErrNotSaved) || errors.Is(err, moodle.ErrRefused) {
		b.failToSave(w, err)
		return false, nil
	}
	if err == nil {
		sent.add(w, d)
	}
	return err == nil, err
}

// A lostWrite is a write that has had no answer, and that a later read has not shown.
type lostWrite struct{ error }

func (e lostWrite) Unwrap() error { return e.error }

func (b *Book) failToSave(w Write, err error) {
	if w.students[0].mayBeFrozen(b.Live.Assignment) {
		b.fail(Frozen, w, "")
		return
	}
	b.fail(NotSaved, w, ": "+err.Error())
}

// prepare uploads the page, and then reads the students again. The upload takes longest, so it comes first.
func (b *Book) prepare(ctx context.Context, w Write) (d draft, err error) {
	if w.Page != nil {
		d, err = b.uploadPage(ctx, w)
	}
	// No student sees a draft, so one whose upload was cut off can be made anew.
	for try := 1; try < maxTries && moodle.IsLost(err); try++ {
		d, err = b.uploadPage(ctx, w)
	}
	if err == nil {
		err = b.reread(ctx, w.students)
	}
	if err != nil || b.isOutdated(w, d) {
		return draft{isDropped: true}, err
	}
	if d.isThere {
		return d, b.Log.update(w.students, func(_ int, receipt *Receipt) { receipt.Page = w.Page.Digest })
	}
	return d, nil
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
	due, extension       time.Time
}

func (b *Book) basesOf(all []*student) (bases []basis) {
	for _, s := range all {
		_, grade := s.gradedAttempt(b.Live.Assignment)
		bases = append(bases, basis{
			work: s.Work.Version(), submitted: s.HasSubmitted(), grade: grade, inGradebook: s.inGradebook(),
			isLocked: s.isLocked(), isDueKnown: s.isDueKnown, due: s.due, extension: s.Extension,
		})
	}
	return bases
}

// hasChanged reports whether the students are no longer as the plan has seen them.
func (b *Book) hasChanged(w Write) bool {
	isReopened := func(s *student) bool { return w.Grade != nil && s.Newest.Attempt != w.attempt }
	return !reflect.DeepEqual(b.basesOf(w.students), w.bases) || slices.ContainsFunc(w.students, isReopened)
}

// write saves the form, reads it back, and records both. It returns nil if the write has arrived, even without a reply.
func (b *Book) write(ctx context.Context, w Write, d draft) error {
	form := moodle.GradingForm{UserID: w.students[0].UserID, Attempt: w.attempt, Draft: d.id}
	form.Notify = b.Live.SendStudentNotifications
	form.ApplyToAll = len(w.students) > 1
	if w.Grade != nil {
		form.Grade = w.Grade.String()
		if err := b.Log.update(w.students, w.recordIntent); err != nil {
			return err
		}
	}
	writeErr := b.Client.SubmitGradingForm(ctx, b.Live.Assignment, form)
	if writeErr != nil && !moodle.IsLost(writeErr) {
		return writeErr
	}
	if err := b.reread(ctx, w.students); err != nil {
		return err
	}
	switch {
	case b.hasArrived(w, d):
		return b.Log.update(w.students, func(at int, receipt *Receipt) { w.recordArrival(at, d, receipt) })
	case writeErr != nil:
		return lostWrite{writeErr}
	}
	return moodle.ErrNotSaved
}

// recordIntent notes that the student may have the new grade, or still the old one.
func (w Write) recordIntent(at int, receipt *Receipt) {
	if it := w.Items[at]; it.Write != nil {
		receipt.Base = uploaded.Base{*it.Next.Grade, it.Grade}
	}
}

func (w Write) recordArrival(at int, d draft, receipt *Receipt) {
	if it := w.Items[at]; it.Write != nil {
		receipt.Base = uploaded.Base{*it.Next.Grade}
	}
	receipt.OnlyPageAt = time.Time{}
	if d.id == 0 {
		return
	}
	receipt.Page = w.Page.Digest
	if !d.hasOthers {
		receipt.OnlyPageAt = w.students[at].record.TimeModified
	}
}

// hasArrived reports whether each student now has the grade, and the page as far as Moodle lists the files.
func (b *Book) hasArrived(w Write, d draft) bool {
	for _, s := range w.students {
		_, grade := s.gradedAttempt(b.Live.Assignment)
		if w.Grade != nil && (grade == nil || *grade != *w.Grade || s.isLocked()) {
			return false
		}
		isPage := func(file moodle.File) bool { return file.Name == d.name && file.Size == int64(len(w.Page.HTML)) }
		if d.id != 0 && b.listsFiles(s, w.attempt) && !slices.ContainsFunc(s.feedbackFiles(w.attempt), isPage) {
			return false
		}
	}
	return true
}

func (b *Book) fail(kind NoteKind, w Write, detail string) {
	for _, s := range w.students {
		b.failures = addNote(b.failures, kind, s.label()+detail)
	}
}

func (sent *Sent) add(w Write, d draft) {
	for _, it := range w.Items {
		if it.Write != nil {
			sent.Grades++
		}
		if d.id != 0 {
			sent.Pages++
		}
	}
}
