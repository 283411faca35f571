package moodleroute

import (
	"fmt"
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/assessment"
)

// A Note says something about some students that the plan does not.
type Note struct {
	Kind     NoteKind
	Students []string // their names and ids, perhaps with a detail
}

// A NoteKind is what a [Note] says.
type NoteKind int

// The kinds of [Note].
const (
	// These are for [Result.Unsent].

	NoFeedbackFiles  NoteKind = iota // the assignment takes no page
	PageAfterReveal                  // blind marking would not keep the page from the student
	PageAfterRelease                 // the page might replace a file that a marking workflow hides
	PageWouldReopen
	PageRefused
	PageEndangersFile // saving it might drop a colleague's file
	EditedPage        // an earlier page stays beside the new one
	Unreadable
	GroupWouldReopen // its members need several writes, and the first would open the next attempt
	ChangedMeanwhile
	NotSaved
	Frozen // not saved, and in a state of the marking workflow in which Moodle 5.3 saves none

	// These are for [Result.Arrival].

	LockedAtScore
	Unrevealed
	Unreleased
	Stranded // kept back in an attempt that has been reopened since, so that no release passes it on
	Penalized
	Raised // by a curve that the instructor has accepted
	GradebookDiffers
	GradebookUnseen
	GradebookRefused
	Hidden
)

// IsProblem reports whether something has not arrived that should have.
func (k NoteKind) IsProblem() bool {
	problems := []NoteKind{PageRefused, Unreadable, GroupWouldReopen, ChangedMeanwhile, NotSaved, Frozen,
		Stranded, GradebookDiffers}
	return slices.Contains(problems, k)
}

func addNote(notes []Note, kind NoteKind, student string) []Note {
	at := slices.IndexFunc(notes, func(note Note) bool { return note.Kind == kind })
	if at < 0 {
		return append(notes, Note{kind, []string{student}})
	}
	notes[at].Students = append(notes[at].Students, student)
	return notes
}

// checkArrival compares the gradebook with each grade that is the final score.
func (b *Book) checkArrival(r *Result) {
	hasCurve := b.hasCurve(r.Plan)
	for at, it := range r.Plan.Items {
		if !it.HasScore && (it.Missing == nil || !it.Has(0)) || it.Outcome != gradeplan.Agrees || it.IsAccepted {
			continue
		}
		s := b.students[at]
		kind, isNoted := b.arrivalOf(s, it)
		if !isNoted || s.isRefused() {
			continue
		}
		if kind == GradebookDiffers && hasCurve && b.isOnlyRaised(s) {
			kind = Raised
		}
		label := s.label()
		if kind == Penalized || kind == GradebookDiffers {
			label += fmt.Sprintf(": %s in the assignment, and %s in the gradebook", it.Grade.Points, s.gradebookText())
		}
		r.Arrival = addNote(r.Arrival, kind, label)
	}
}

func (b *Book) arrivalOf(s *student, it gradeplan.Item) (kind NoteKind, isNoted bool) {
	final := s.inGradebook()
	isLate := slices.ContainsFunc(it.Results, func(graded assessment.Assessment) bool { return graded.Late.IsLate() })
	isLate = isLate || !s.Work.HasWork() // Moodle then counts from the time at which it made the empty submission.
	attempt, _ := s.gradedAttempt(b.Live.Assignment)
	switch {
	case it.IsLocked:
		return LockedAtScore, true
	case s.IsUnreleased(b.Live.Assignment) && attempt < s.Newest.Attempt: // Revealing passes on every attempt.
		return Stranded, true
	case b.Live.IsBlind():
		return Unrevealed, true
	case s.IsUnreleased(b.Live.Assignment):
		return Unreleased, true
	case s.item.IsRefused:
		return GradebookRefused, true
	case !s.item.Grade.IsShown:
		return GradebookUnseen, true
	case final != nil && *final < *it.Grade.Points && b.Live.GradePenalty == moodle.Yes && isLate:
		return Penalized, true
	case final == nil || *final != *it.Grade.Points:
		return GradebookDiffers, true
	}
	return Hidden, s.item.IsHidden == moodle.Yes
}

func (s *student) gradebookText() string {
	if final := s.inGradebook(); final != nil {
		return final.String()
	}
	return "nothing"
}

// explainRefusals keeps the report from advising to send a score that cannot be written.
func (b *Book) explainRefusals(r *Result) {
	for i := range r.Differences {
		d := &r.Differences[i]
		isRefused := func(s *student) bool { return s.isRefused() && s.person.Keys[0] == d.Key }
		if slices.ContainsFunc(b.students, isRefused) {
			d.Why, d.Remedies = "Moodle refuses to show the student", gradeplan.Remedies{}
		}
	}
}
