package moodleroute

import (
	"context"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// This file orders the writes of a plan, and stops them. write.go makes one.

// maxWriters is the number of students or groups that are written at a time.
const maxWriters = 4

// Sent counts the students who have got a grade, and those who have got a page.
type Sent struct{ Grades, Pages int }

// A sender is one call of [Book.Send].
type sender struct {
	*Book
	hasWritten atomic.Bool // a write has arrived as planned
	isStopped  atomic.Bool // an error or a surprise forbids further writes
	// Moodle refuses the teacher's own uploads for a while after 50 new draft areas, so empty ones are used again.
	emptyDrafts chan int64

	// The book's mutex guards these.
	sent      Sent
	done, all int
	progress  func(done, all int)
}

// Send makes the writes of a plan, and calls progress before the first and after each. It then reads the class again,
// so that the next [Book.Plan] shows what has arrived, and any [Surprise]. After an error, a new plan finishes the job.
func (b *Book) Send(ctx context.Context, r Result, progress func(done, all int)) (Sent, error) {
	if err := b.recordAnswers(r); err != nil || r.Surprises != nil || r.Writes == nil {
		return Sent{}, err
	}
	s := &sender{Book: b, emptyDrafts: make(chan int64, maxWriters), all: len(r.Writes), progress: progress}
	progress(0, s.all)
	var writers errgroup.Group
	writers.SetLimit(maxWriters)
	for _, writes := range b.bySubmission(r.Writes) {
		writers.Go(func() error { return s.sendEach(ctx, writes) })
		if !s.hasWritten.Load() { // A setting that spoils every write must spoil only one.
			_ = writers.Wait() // The last call returns the error too.
		}
	}
	if err := writers.Wait(); err != nil || s.isStopped.Load() {
		return s.sent, err
	}
	return s.sent, b.readClass(ctx)
}

// bySubmission keeps the writes for the members of a group together, since they change the same rows in Moodle.
func (b *Book) bySubmission(writes []Write) (all [][]Write) {
	for i, w := range writes {
		if i == 0 || !b.Live.TeamSubmission || w.students[0].GroupID != writes[i-1].students[0].GroupID {
			all = append(all, nil)
		}
		all[len(all)-1] = append(all[len(all)-1], w)
	}
	return all
}

func (s *sender) sendEach(ctx context.Context, writes []Write) error {
	for _, w := range writes {
		if s.isStopped.Load() {
			return nil
		}
		if err := s.sendInOrder(ctx, w); err != nil {
			s.isStopped.Store(true)
			return err
		}
		s.mutex.Lock()
		s.done++
		s.progress(s.done, s.all)
		s.mutex.Unlock()
	}
	return nil
}

// sendInOrder makes a write. Moodle 5.3 keeps a grade that a marking workflow has released, but takes the files that
// come with a new one. The page of such a grade therefore follows once the grade has arrived. That opens no attempt:
// either the grade has opened one already, or the same grade opens none now.
func (s *sender) sendInOrder(ctx context.Context, w Write) error {
	page := w.Page
	if page == nil || w.Grade == nil || !w.students[0].mayBeFrozen(s.Live.Assignment) {
		_, err := s.send(ctx, w)
		return err
	}
	w.Page = nil
	if isDone, err := s.send(ctx, w); !isDone {
		return err
	}
	w.Grade = nil
	w.Page = page
	w.OpensAttempt = false
	w.bases = s.basesOf(w.students)
	w.Items = slices.Clone(w.Items)
	for i := range w.Items {
		w.Items[i].Write = nil
	}
	_, err := s.send(ctx, w)
	return err
}

// count adds a write that has arrived to the totals.
func (s *sender) count(w Write, hasPage bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for _, it := range w.Items {
		if it.Write != nil {
			s.sent.Grades++
		}
		if hasPage {
			s.sent.Pages++
		}
	}
}

// fail notes why the students of a write do not get all of it.
func (b *Book) fail(kind NoteKind, w Write, detail string) {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	for _, s := range w.students {
		b.failures = addNote(b.failures, kind, s.label()+detail)
	}
}
