package moodle

import (
	"context"
	"time"
)

// A Query says what [Client.Read] is to read. The lists have user ids.
type Query struct {
	DueDates, Gradebook, Statuses []int64
	// GradesSince asks for those of [Client.Grades] that were saved at this time or later.
	GradesSince *time.Time
	// UsedDraft is a draft from which the file UsedFile is to be deleted on the way, or 0.
	UsedDraft int64
	UsedFile  string
}

// Readings answer a [Query]. The keys are user ids, and a map lacks what Moodle does not tell.
type Readings struct {
	Overrides map[int64]Dates // without extensions
	Items     map[int64]GradebookItem
	Statuses  map[int64]SubmissionStatus
	Grades    map[int64]Grade
	// Refusals says why a status or an item is missing, and DueRefusals why a due date is.
	Refusals, DueRefusals map[int64]error
	IsFileDeleted         bool
}

// Read answers a query, with one request for 100 calls. After an error, it returns what it has read so far.
func (c *Client) Read(ctx context.Context, a Assignment, q Query) (Readings, error) {
	r := Readings{
		Overrides: map[int64]Dates{}, Items: map[int64]GradebookItem{}, Statuses: map[int64]SubmissionStatus{},
		Refusals: map[int64]error{}, DueRefusals: map[int64]error{},
	}
	var calls []bundledCall
	for _, user := range q.DueDates {
		calls = append(calls, c.dueDateCall(a, user, &r))
	}
	for _, user := range q.Gradebook {
		calls = append(calls, c.gradebookCall(a, user, &r))
	}
	if q.GradesSince != nil {
		calls = append(calls, c.gradesCall(a, *q.GradesSince, &r))
	}
	// The statuses follow the list of grades, which lacks a grade that has just reopened its attempt.
	for _, user := range q.Statuses {
		calls = append(calls, c.statusCall(a, user, &r))
	}
	if q.UsedDraft != 0 {
		calls = append(calls, c.deletionCall(q.UsedDraft, q.UsedFile, &r))
	}
	err := c.bundle(ctx, calls)
	return r, err
}
