package decision

import (
	"cmp"
	"path"
	"reflect"

	"isrgrade/grader/class/students"
)

// A Command is the accumulated effect of all "isrgrade decide" calls for one student. It has three parts: the points or a
// deduction, the program to grade, and the note. A call that sets one part leaves the others as they are. The student may also
// have an override in the configuration file, but the command and the override must not both change the grade.
type Command struct {
	Student    students.Student
	Adjustment Adjustment // the points or deduction, the program and the note
	Facts      Facts      // what the reports showed of the student at the latest "isrgrade decide"
	// AcceptedOverride is the override that the student had in the configuration file when the command was given. The command
	// counts as confirming that override, and so settles the warnings about it. This ends when a later run finds a different
	// override and sets OverrideChanged.
	AcceptedOverride Adjustment
	OverrideChanged  bool
	Pending          bool // whether the command chooses a program that no run has graded yet

	// removed is set if the command ended a warning that an override had been removed from the configuration file. It holds
	// that override, so that undoing the command can bring the warning back.
	removed *Adjustment
}

// Exists reports whether c is not the zero value.
func (c Command) Exists() bool { return c.Student.ID != "" }

// With returns a updated with the values that next sets: the points or deduction, the program, and the note. A value
// that next leaves empty is kept from a.
func (a Adjustment) With(next Adjustment) Adjustment {
	if next.SetsScore() {
		a.Points, a.Deduct = next.Points, next.Deduct
	}
	a.Program, a.Note = cmp.Or(next.Program, a.Program), cmp.Or(next.Note, a.Note)
	return a
}

// SetsScore reports whether a has points or a deduction.
func (a Adjustment) SetsScore() bool { return a.Points != nil || a.Deduct != nil }

// with returns c updated by the record of one "isrgrade decide" call. The values that the call does not set are kept.
func (c Command) with(r Record) Command {
	c.Student, c.Facts, c.AcceptedOverride, c.OverrideChanged, c.Pending = r.Student, r.Facts, r.AcceptedOverride, r.OverrideChanged, r.Pending
	c.Adjustment = c.Adjustment.With(r.Set)
	c.Adjustment.Reviewed = r.Set.Reviewed
	if r.ClearsNote {
		c.Adjustment.Note = ""
	}
	return c
}

// Record returns a log record of the given kind that holds the command's student, values and facts.
func (c Command) Record(kind Kind, stamp Stamp) Record {
	return Record{
		Kind: kind, Student: c.Student, Set: c.Adjustment, Facts: c.Facts, Stamp: stamp,
		AcceptedOverride: c.AcceptedOverride, OverrideChanged: c.OverrideChanged, Pending: c.Pending,
	}
}

// WithNote returns the record that replaces or removes the command's note, and leaves the rest as it is.
func (c Command) WithNote(note string, stamp Stamp) Record {
	r := c.Record(Commanded, stamp)
	r.Set, r.ClearsNote = Adjustment{Note: note, Reviewed: c.Adjustment.Reviewed}, note == ""
	return r
}

// Accepts reports whether the command exists and confirms the given override from the configuration file. That is the case if
// the override is empty, or if it has not changed since the command was given.
func (c Command) Accepts(override Adjustment) bool {
	return c.Exists() &&
		(override == Adjustment{} || !c.OverrideChanged && reflect.DeepEqual(c.AcceptedOverride, override))
}

// CombinedWith combines the command, which may be the zero value, with the student's override from the configuration file, and returns
// the override to apply to the result. The command takes precedence where it changes the grade or has a note.
func (c Command) CombinedWith(override Adjustment) Adjustment {
	joint := override
	if c.Adjustment.ChangesGrade() {
		joint.Points = c.Adjustment.Points
		joint.Deduct = c.Adjustment.Deduct
		joint.Program = c.Adjustment.Program
	}
	joint.Note = cmp.Or(c.Adjustment.Note, override.Note)
	joint.Reviewed = override.Reviewed || c.Adjustment.Reviewed && c.Accepts(override)
	return joint
}

// Describe returns what the command does, or "" for the zero value.
func (c Command) Describe() string {
	switch {
	case !c.Exists():
		return ""
	case c.Adjustment.ChangesGrade():
		// The text says "program X" instead of "graded X", because the chosen program may not have been graded yet.
		return c.Adjustment.effects("program ", c.Adjustment.unit()+" deducted")
	}
	return "accepted"
}

// NamesFile reports whether the program that a command chooses is the given file of the submission.
func NamesFile(program, file string) bool { return program != "" && path.Clean(program) == file }
