package decision

import (
	"cmp"
	"reflect"

	"isrgrade/grader/internal/admin/students"
)

// A Command is the sum of what "isrgrade decide" has set for a student. It has three parts: the points or a deduction, the
// program, and the note. Setting one part leaves the others as they are. The student may also have an override in the
// configuration file, but only one of the two may change the grade.
type Command struct {
	Student  students.Student
	Override Override // holds the three parts
	Facts    Facts    // what the instructor saw when the last part was set
	// AcceptedOverride is the override that the student had at that time. The command settles the entries about it,
	// until a run has another override and sets OverrideChanged.
	AcceptedOverride Override
	OverrideChanged  bool
	Pending          bool // no run has graded the program that the command asks for

	// removed is the removed override whose entry the command has settled. An undo lists that entry again.
	removed *Override
}

// Exists reports whether c is not the zero value.
func (c Command) Exists() bool { return c.Student.ID != "" }

// With returns o with the parts that next sets.
func (o Override) With(next Override) Override {
	if next.SetsScore() {
		o.Points, o.Deduct = next.Points, next.Deduct
	}
	o.Program, o.Note = cmp.Or(next.Program, o.Program), cmp.Or(next.Note, o.Note)
	return o
}

// SetsScore reports whether o has points or a deduction.
func (o Override) SetsScore() bool { return o.Points != nil || o.Deduct != nil }

// with returns the command after a record has set some of its parts.
func (c Command) with(r Record) Command {
	c.Student, c.Facts, c.AcceptedOverride, c.OverrideChanged, c.Pending = r.Student, r.Facts, r.AcceptedOverride, r.OverrideChanged, r.Pending
	c.Override = c.Override.With(r.Set)
	c.Override.Reviewed = r.Set.Reviewed
	if r.ClearsNote {
		c.Override.Note = ""
	}
	return c
}

// Record returns a record of the given kind that has all that the command says.
func (c Command) Record(kind Kind, stamp Stamp) Record {
	return Record{
		Kind: kind, Student: c.Student, Set: c.Override, Facts: c.Facts, Stamp: stamp,
		AcceptedOverride: c.AcceptedOverride, OverrideChanged: c.OverrideChanged, Pending: c.Pending,
	}
}

// WithNote returns the record that replaces or removes the command's note, and leaves the rest as it is.
func (c Command) WithNote(note string, stamp Stamp) Record {
	r := c.Record(Commanded, stamp)
	r.Set, r.ClearsNote = Override{Note: note, Reviewed: c.Override.Reviewed}, note == ""
	return r
}

// Accepts reports whether the command exists, and is newer than the student's override, if any.
func (c Command) Accepts(override Override) bool {
	return c.Exists() && (override == Override{} || !c.OverrideChanged && reflect.DeepEqual(c.AcceptedOverride, override))
}

// Over returns the joint effect of the command, which may be the zero value, and the student's override.
func (c Command) Over(override Override) Override {
	joint := override
	if c.Override.ChangesGrade() {
		joint.Points, joint.Deduct, joint.Program = c.Override.Points, c.Override.Deduct, c.Override.Program
	}
	joint.Note = cmp.Or(c.Override.Note, override.Note)
	joint.Reviewed = override.Reviewed || c.Override.Reviewed && c.Accepts(override)
	return joint
}

// Describe returns what the command does, or "" for the zero value.
func (c Command) Describe() string {
	switch {
	case !c.Exists():
		return ""
	case c.Override.ChangesGrade():
		return c.Override.effects("program ", c.Override.unit()+" deducted") // the program may not be graded yet
	}
	return "accepted"
}
