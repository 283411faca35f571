package decision

import (
	"cmp"
	"path"

	"isrgrade/grader/class/record/students"
)

// This file has the methods of a record in [State.Commands], which stands for all of a student's calls of
// "isrgrade decide".

// Exists reports whether the student has a command.
func (r Record) Exists() bool { return r.Student.ID != "" }

// With returns a updated with the values that next sets: the points or deduction, the lateness, the program, and the
// note. A value that next leaves empty is kept from a.
func (a Adjustment) With(next Adjustment) Adjustment {
	if next.SetsScore() {
		a.Points, a.Deduct = next.Points, next.Deduct
		a.OutOf = next.OutOf
	}
	if next.RemovesDeduction() {
		a.Deduct = nil
	}
	a.Late = cmp.Or(next.Late, a.Late)
	a.Program, a.Note = cmp.Or(next.Program, a.Program), cmp.Or(next.Note, a.Note)
	return a
}

// SetsScore reports whether a has points or a deduction.
func (a Adjustment) SetsScore() bool { return a.Points != nil || a.Deduct != nil }

// RemovesDeduction reports whether a has a deduction of 0.
func (a Adjustment) RemovesDeduction() bool { return a.Deduct != nil && *a.Deduct == 0 }

// with returns r updated by the record of one "isrgrade decide" call. The values that the call does not set are kept,
// each with the facts that it was set for, unless the call accepts them.
func (r Record) with(next Record) Record {
	if r.Exists() && r.Facts.ChangesTo(next.Facts).Any() {
		r.ScoreSeen = cmp.Or(r.ScoreSeen, new(r.Facts))
		r.LateSeen = cmp.Or(r.LateSeen, new(r.Facts))
	}
	if set := next.Adjustment; set.Reviewed || set.SetsScore() || !r.Exists() {
		r.ScoreSeen = next.ScoreSeen
	}
	if set := next.Adjustment; set.Reviewed || set.Late != nil || r.Adjustment.Late == nil {
		r.LateSeen = next.LateSeen
	}
	r.Student = next.Student
	r.Facts = next.Facts
	r.Pending = next.Pending
	r.Adjustment = r.Adjustment.With(next.Adjustment)
	r.Adjustment.Reviewed = next.Adjustment.Reviewed
	if next.ClearsNote {
		r.Adjustment.Note = ""
	}
	return r
}

// withFacts returns the record with each of its sets of facts updated.
func (r Record) withFacts(update func(Facts) Facts) Record {
	r.Facts = update(r.Facts)
	if r.ScoreSeen != nil {
		r.ScoreSeen = new(update(*r.ScoreSeen))
	}
	if r.LateSeen != nil {
		r.LateSeen = new(update(*r.LateSeen))
	}
	return r
}

// factsRecord returns the record that stores the facts of a current command in the log.
func (r Record) factsRecord(stamp Stamp) Record {
	return Record{
		Kind: CommandFacts, Student: students.Student{ID: r.Student.ID}, Pending: r.Pending, Stamp: stamp,
		Facts: r.Facts, ScoreSeen: r.ScoreSeen, LateSeen: r.LateSeen,
	}
}

// As returns the record that stores a current command in the log.
func (r Record) As(kind Kind, stamp Stamp) Record {
	r.Kind = kind
	r.Stamp = stamp
	return r
}

// WithNote returns the record that replaces or removes the command's note, and leaves the rest as it is.
func (r Record) WithNote(note string, stamp Stamp) Record {
	next := r.As(Commanded, stamp)
	next.Adjustment, next.ClearsNote = Adjustment{Note: note, Reviewed: r.Adjustment.Reviewed}, note == ""
	next.Amends = true
	return next
}

// Describe returns what the command does, or "" for the zero value.
func (r Record) Describe() string {
	switch {
	case !r.Exists():
		return ""
	case r.Adjustment.ChangesGrade():
		// The text says "program X" instead of "graded X", because the chosen program may not have been graded yet.
		return r.Adjustment.effects("program ", r.Adjustment.unit()+" deducted")
	}
	return "accepted"
}

// NamesFile reports whether the program that a command chooses is the given file of the submission.
func NamesFile(program, file string) bool { return program != "" && path.Clean(program) == file }
