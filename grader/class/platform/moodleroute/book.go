// Package moodleroute reads the grades of an assignment from Moodle's web service into a [gradeplan.Assignment], and
// carries a [gradeplan.Plan] out there. Which grades are written is for the plan to say. This package adds what Moodle
// needs: the students' pages, groups, attempts, and a check of its gradebook.
//
// Invariants:
//   - A student is read again just before a write, which is dropped if the work or the grade has changed.
//   - Each write is in the [Log] before it is made, and is repeated only after a read has shown that it did not arrive.
//   - After a write, the student is compared with what was planned. A [Surprise] stops all writes until it is answered.
//   - Comments, the files of colleagues and the state of a marking workflow stay as they are.
package moodleroute

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
)

// A User is a user of Moodle as an output folder knows them.
type User struct {
	// Student has the user's own name and keys, and the id under which the results and decisions are stored. The
	// members of a group share that id.
	students.Student
	Graded string // the [moodle.SubmissionRecord.Version] that was graded; "" if nothing was
}

// An Input is what a [Book] is made from.
type Input struct {
	Client *moodle.Client
	// ReadClass returns the class as Moodle has it now, and who each user id is in the output folder.
	ReadClass  func(context.Context) (*moodle.ClassState, map[int64]User, error)
	IsUnedited func(file []byte) bool // whether it is a page just as isrgrade has written it
	Log        *Log
}

// A Book is the latest that is known of an assignment's grades in Moodle.
type Book struct {
	Input
	Live  *moodle.ClassState
	Pages map[string]pages.Page // by the id of a submission; the caller sets them

	fileLimit int64 // see [moodle.Client.FeedbackFileLimit]
	students  []*student
	failures  []Note // of the writes that were not made

	// Several writes run at a time. Each has its own students, and they share these fields.
	mutex  sync.Mutex
	grades map[int64]moodle.Grade // Moodle's list, by user id
	newest time.Time              // the time of its latest change
}

// Read reads the grades of the class.
func Read(ctx context.Context, in Input) (*Book, error) {
	b := &Book{Input: in}
	err := b.readClass(ctx)
	if err == nil {
		b.fileLimit, err = b.Client.FeedbackFileLimit(ctx, b.Live.Assignment)
	}
	return b, err
}

func (b *Book) readClass(ctx context.Context) error {
	live, people, err := b.ReadClass(ctx)
	if err != nil {
		return err
	}
	grades, err := b.Client.Grades(ctx, live.Assignment)
	if err != nil {
		return err
	}
	b.Live = live
	b.students = nil
	b.grades = map[int64]moodle.Grade{}
	b.addGrades(grades)
	var q moodle.Query
	for _, participant := range live.Students {
		s := &student{Participant: participant, person: people[participant.UserID]}
		b.students = append(b.students, s)
		// Anybody else has no feedback, and asking for the status would create an empty submission.
		_, hasRecord := grades[s.UserID]
		b.ask(&q, s, s.Work.HasWork() || hasRecord || live.TeamSubmission)
	}
	if _, err := b.read(ctx, q, b.students); err != nil {
		return err
	}
	if !slices.ContainsFunc(b.students, func(s *student) bool { return !s.isRefused() }) {
		return b.students[0].Refusal // That is about the teacher, and not about a student.
	}
	return nil
}

// reread reads all about some students again, with one request. On the way, it deletes the page from a used draft, if
// that has an id, and reports whether it has.
func (b *Book) reread(ctx context.Context, all []*student, used draft) (isDeleted bool, err error) {
	q := moodle.Query{UsedDraft: used.id, UsedFile: used.name}
	for _, s := range all {
		b.ask(&q, s, true)
	}
	// A status has the grade, unless Moodle keeps that from the student.
	if b.Live.IsBlind() || b.Live.MarkingWorkflow {
		q.GradesSince = new(b.unseenSince())
	}
	r, err := b.read(ctx, q, all)
	return r.IsFileDeleted, err
}

func (s *student) isRefused() bool { return s.Refusal != nil }

func (b *Book) ask(q *moodle.Query, s *student, withStatus bool) {
	q.Gradebook = append(q.Gradebook, s.UserID)
	if withStatus {
		q.Statuses = append(q.Statuses, s.UserID)
	}
	if !s.Work.HasWork() || s.Work.Lateness(b.Live.DueDate) > 0 || b.Live.GradePenalty != moodle.No {
		q.DueDates = append(q.DueDates, s.UserID)
	}
}

func (b *Book) read(ctx context.Context, q moodle.Query, all []*student) (moodle.Readings, error) {
	r, err := b.Client.Read(ctx, b.Live.Assignment, q)
	if err != nil {
		return r, err
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	b.addGrades(r.Grades)
	for _, s := range all {
		if status, isRead := r.Statuses[s.UserID]; isRead {
			s.Participant = s.With(status)
		}
		s.Refusal = cmp.Or(r.Refusals[s.UserID], s.Refusal)
		s.item = r.Items[s.UserID]
		s.dates, s.isDueKnown = r.DatesOf(s.Participant)
		s.setRecord(s.Status.Newest.Grade, b.grades[s.UserID])
	}
	return r, nil
}

// addGrades takes the changes in Moodle's list of grades. Replies may overtake each other.
func (b *Book) addGrades(grades map[int64]moodle.Grade) {
	for user, grade := range grades {
		if old := b.grades[user]; grade.Attempt != old.Attempt || !grade.TimeModified.Before(old.TimeModified) {
			b.grades[user] = grade
		}
		if grade.TimeModified.After(b.newest) && grade.TimeModified.Before(time.Now()) {
			b.newest = grade.TimeModified
		}
	}
}

// unseenSince returns a time before which Moodle has saved no grade that the book lacks.
func (b *Book) unseenSince() time.Time {
	const savingTime = 5 * time.Second // Moodle dates a grade before it stores it.
	b.mutex.Lock()
	defer b.mutex.Unlock()
	return b.newest.Add(-savingTime)
}
