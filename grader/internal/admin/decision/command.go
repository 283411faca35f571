package decision

import (
	"cmp"
	"reflect"
	"slices"

	"isrgrade/grader/internal/admin/students"
)

// A Command is the sum of what "isrgrade decide" has set for a student. It has three parts, which keep each other: the
// points or a deduction, the program, and the note. The student may also have an override in the configuration file,
// but only one of the two may change the grade.
type Command struct {
	Student    students.Student
	Override   Override // its parts
	Facts      Facts    // those that it was last given for
	Covers     Override // the student's override at that time, which the command accepts
	Superseded bool     // a run has had another override since
	Pending    bool     // no run has graded the program that the command asks for
	// Overruled holds the parts that a shard has set differently than the merged folder, until the next command.
	Overruled Override

	isOwn   bool      // a command was given in this folder, and not only in shards
	own     Override  // the parts that were set in this folder
	removed *Override // the removed override whose entry it has settled
}

// Exists reports whether c is not the zero value.
func (c Command) Exists() bool { return c.Student.ID != "" }

// with returns o with the parts that next sets.
func (o Override) with(next Override) Override {
	if next.setsScore() {
		o.Points, o.Deduct = next.Points, next.Deduct
	}
	o.Program, o.Note = cmp.Or(next.Program, o.Program), cmp.Or(next.Note, o.Note)
	return o
}

func (o Override) setsScore() bool { return o.Points != nil || o.Deduct != nil }

// with applies a command that was given in this folder.
func (c Command) with(r Record) Command {
	c = c.about(r)
	c.Override, c.own, c.Overruled, c.isOwn = c.Override.with(r.Set), c.own.with(r.Set), Override{}, true
	if r.ClearsNote {
		c.Override.Note, c.own.Note = "", ""
	}
	return c
}

func (c Command) about(r Record) Command {
	c.Student, c.Facts, c.Covers, c.Superseded, c.Pending = r.Student, r.Facts, r.Covers, r.Superseded, r.Pending
	c.Override.Reviewed = r.Set.Reviewed
	return c
}

// withShards applies a command that was given in a shard. It cannot change a part that was set in this folder.
func (c Command) withShards(r Record) Command {
	set := r.Set
	if c.own.setsScore() && set.setsScore() {
		c.Overruled.Points, c.Overruled.Deduct = nil, nil
		if !equalPoints(set.Points, c.own.Points) || !equalPoints(set.Deduct, c.own.Deduct) {
			c.Overruled.Points, c.Overruled.Deduct = set.Points, set.Deduct
		}
		set.Points, set.Deduct = nil, nil
	}
	if c.own.Program != "" && set.Program != "" {
		if c.Overruled.Program = set.Program; set.Program == c.own.Program {
			c.Overruled.Program = ""
		}
		set.Program = ""
	}
	if !set.ChangesGrade() && (r.Set.ChangesGrade() || c.own.Note != "") { // the note explains what does not apply
		set.Note = ""
	}
	switch sameWork := c.Facts.Files == r.Facts.Files && c.Facts.Score == r.Facts.Score; {
	case c.isOwn && sameWork: // each command settles the entries that its folder showed
		c.Facts.Entries = appendNew(slices.Clone(c.Facts.Entries), r.Facts.Entries...)
		c.Override.Reviewed = c.Override.Reviewed && !set.ChangesGrade()
	case !c.own.ChangesGrade():
		c = c.about(r)
	}
	c.Override = c.Override.with(set)
	return c
}

// withoutShards returns the command with only the parts that were set in this folder.
func (c Command) withoutShards() Command {
	reviewed := c.Override.Reviewed
	c.Override, c.Overruled = c.own, Override{}
	c.Override.Reviewed = reviewed
	return c
}

// WithoutNote returns the record that removes the command's note, and leaves the rest as it is.
func (c Command) WithoutNote(stamp Stamp) Record {
	return Record{
		Kind: Commanded, Student: c.Student, Set: Override{Reviewed: c.Override.Reviewed}, ClearsNote: true, Facts: c.Facts, Stamp: stamp,
		Covers: c.Covers, Superseded: c.Superseded, Pending: c.Pending,
	}
}

// Accepts reports whether the command exists, and is newer than the student's override, if any.
func (c Command) Accepts(override Override) bool {
	return c.Exists() && (override == Override{} || !c.Superseded && reflect.DeepEqual(c.Covers, override))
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
		return c.Override.effects("program ", c.Override.unit()+" deducted") // it may not be graded yet
	}
	return "accepted"
}

// Conflict describes the parts that a shard has set differently, or returns "".
func (c Command) Conflict() string {
	if !c.Overruled.ChangesGrade() {
		return ""
	}
	return c.Describe() + " here, but " + Command{Student: c.Student, Override: c.Overruled}.Describe() + " in a shard"
}

func appendNew(list []string, values ...string) []string {
	for _, value := range values {
		if !slices.Contains(list, value) {
			list = append(list, value)
		}
	}
	return list
}
