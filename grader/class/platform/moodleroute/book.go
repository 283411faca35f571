// Package moodleroute reads the grades of an assignment from Moodle's web service into a [gradeplan.Assignment], and
// carries a [gradeplan.Plan] out there. Which grades are written is for the plan to say. This package adds what Moodle
// needs: the students' pages, groups, attempts, and a check of its gradebook.
//
// Invariants:
//   - A student is read again just before a write, which is dropped if the work or the grade has changed.
//   - Each write is in the [Log] before it is made, and is repeated only after a read has shown that it did not arrive.
//   - Comments, the files of colleagues and the state of a marking workflow stay as they are.
package moodleroute

import (
	"context"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/internal/lists"
)

// A Person is a user of Moodle as an output folder knows them.
type Person struct {
	// Student has the user's own name and keys, and the id under which the results and decisions are stored. The
	// members of a group share that id.
	students.Student
	Graded string // the [moodle.SubmissionRecord.Version] that was graded; "" if nothing was
}

// An Input is what a [Book] is made from.
type Input struct {
	Client *moodle.Client
	Live   *moodle.ClassState
	People map[int64]Person      // by user id
	Pages  map[string]pages.Page // by the id of a submission
	Log    *Log
}

// A Book is the latest that is known of an assignment's grades in Moodle.
type Book struct {
	Input
	students []*student
	failures []Note // of the writes that were not made
}

// Read reads the grades of the class.
func Read(ctx context.Context, in Input) (*Book, error) {
	b := &Book{Input: in}
	for _, participant := range in.Live.Students {
		b.students = append(b.students, &student{Student: participant, person: in.People[participant.UserID]})
	}
	// The list of grades lacks some members of groups, and whether a group can be written once depends on its feedback.
	isUnread := func(s *student) bool { return in.Live.TeamSubmission && s.Status.GradingStatus == "" }
	if err := b.readStatuses(ctx, lists.Filter(b.students, isUnread)); err != nil {
		return nil, err
	}
	return b, b.readGrades(ctx, b.students)
}

// reread reads all about some students again.
func (b *Book) reread(ctx context.Context, all []*student) error {
	if err := b.readStatuses(ctx, all); err != nil {
		return err
	}
	if err := b.readGrades(ctx, all); err != nil {
		return err
	}
	if b.Live.MaxAttempts == 1 && !b.Live.TeamSubmission {
		return nil
	}
	// The list of grades lacks one that has reopened its attempt since the statuses were read, and some of groups.
	if err := b.readStatuses(ctx, all); err != nil {
		return err
	}
	for _, s := range all {
		s.setRecord(s.Status.Newest.Grade, s.record)
	}
	return nil
}

func (b *Book) readStatuses(ctx context.Context, all []*student) error {
	statuses, err := b.Client.Statuses(ctx, b.Live.Assignment, userIDs(all)...)
	if err != nil {
		return err
	}
	for _, s := range all {
		s.Student = s.With(statuses[s.UserID])
	}
	return nil
}

func (b *Book) readGrades(ctx context.Context, all []*student) error {
	if err := b.readDueDates(ctx, all); err != nil {
		return err
	}
	items, err := b.Client.Gradebook(ctx, b.Live.Assignment, userIDs(all)...)
	if err != nil {
		return err
	}
	// These come last, so that little time passes between reading a grade and writing it.
	grades, err := b.Client.Grades(ctx, b.Live.Assignment)
	if err != nil {
		return err
	}
	for _, s := range all {
		s.item, s.hasItem = items[s.UserID]
		s.setRecord(grades[s.UserID], s.Status.Newest.Grade)
	}
	return nil
}

func userIDs(all []*student) (users []int64) {
	for _, s := range all {
		users = append(users, s.UserID)
	}
	return users
}
