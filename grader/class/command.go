package class

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"isrgrade/grader/report"
)

// command is a decision that [Decide] has stored. A student may also have an override in the configuration file, but
// only one of the two may change the grade.
type command struct {
	decision
	Student    storedEntry `json:"student"`              // only the fields that identify the student are set
	Covers     Override    `json:"covers,omitzero"`      // the student's override at that time, which the command accepts
	Removed    *Override   `json:"removed,omitempty"`    // the removed override whose entry it has settled
	Superseded bool        `json:"superseded,omitempty"` // a run has had another override since
	// Pending is set until a run has graded the program that the command asks for.
	Pending bool `json:"pending,omitempty"`
}

// covers reports whether the command exists, and is newer than the student's override, if any.
func (c command) covers(override Override) bool {
	return c.Student.ID != "" && (override == Override{} || !c.Superseded && reflect.DeepEqual(c.Covers, override))
}

// over returns the joint effect of the command, which may be the zero value, and the student's override.
func (c command) over(override Override) Override {
	joint := override
	if c.Override.changesGrade() {
		joint.Points, joint.Deduct, joint.Program = c.Override.Points, c.Override.Deduct, c.Override.Program
	}
	joint.Note = cmp.Or(c.Override.Note, override.Note)
	joint.Reviewed = override.Reviewed || c.Override.Reviewed && c.covers(override)
	return joint
}

// joint returns the joint effects of the commands and the given overrides.
func (f factStore) joint(overrides Overrides) Overrides {
	all := Overrides{}
	maps.Copy(all, overrides)
	for id, c := range f.Commands {
		all[id] = c.over(overrides[id])
	}
	return all
}

// describe returns what the command does, or "" for the zero value.
func (c command) describe() string {
	switch {
	case c.Student.ID == "":
		return ""
	case c.Override.changesGrade():
		return c.Override.effects("program ", " points deducted") // it may not be graded yet
	}
	return "accepted"
}

// afterRun returns the command with what a run adds to its facts. The argument graded is the program that the run
// was asked to grade.
func (c command) afterRun(now report.Facts, override Override, graded string) command {
	c.Superseded = c.Superseded || !reflect.DeepEqual(c.Covers, override)
	if c.Pending && c.Override.Program == graded {
		c.Facts, c.Pending = c.Facts.WithProgram(now), false
	}
	c.Facts = c.Facts.Learn(now.Status)
	return c
}

// ConflictError reports that an override would change a grade that a command has changed.
type ConflictError struct {
	Out, ID  string
	Key      string // the name under which the override was written
	Decision string // what the command does
}

func (e *ConflictError) Error() string {
	return fmt.Sprintf("the override of %q conflicts with an earlier decision (%s); remove the override, or run: isrgrade decide %s %s --undo",
		e.Key, report.Visible(e.Decision), report.ShellWord(e.Out), report.ShellWord(report.Visible(e.ID)))
}

// adoptCommands moves the stored commands to the ids that their students have in this run, and checks them against
// the overrides.
func (s *session) adoptCommands() error {
	present := s.plan.students()
	for _, id := range slices.Sorted(maps.Keys(s.facts.Commands)) {
		c := s.facts.Commands[id]
		if next := currentID(c.Student.entry(), present); s.facts.Commands[next].Student.ID == "" {
			delete(s.facts.Commands, id)
			id, c.Student.ID = next, next
			s.facts.Commands[id] = c
		}
		if override := s.plan.Overrides[id]; override.changesGrade() && c.Override.changesGrade() {
			return &ConflictError{s.plan.Out, id, cmp.Or(override.Key, id), c.describe()}
		}
	}
	return nil
}

// choosePrograms sets [Entry.Choice] as the commands say. A program that is gone must not stop the class.
func (s *session) choosePrograms() {
	s.plan.Entries = slices.Clone(s.plan.Entries)
	for i, entry := range s.plan.Entries {
		if entry.Choice = s.facts.Commands[entry.ID].Override.Program; entry.Choice != "" && entry.CheckChoice() == nil {
			s.plan.Entries[i] = entry
		}
	}
}

// programs returns the programs that the commands ask for, by id.
func (f factStore) programs() map[string]string {
	all := map[string]string{}
	for id, c := range f.Commands {
		if c.Override.Program != "" {
			all[id] = c.Override.Program
		}
	}
	return all
}

// mergeCommands takes over the commands that were given, or undone, in the shards since the last merge, unless the
// student has a command that was given in this folder.
func (f *factStore) mergeCommands(shards map[string]command) {
	for _, id := range slices.Concat(slices.Collect(maps.Keys(f.MergedCommands)), slices.Collect(maps.Keys(shards))) {
		last, here := f.MergedCommands[id], f.Commands[id]
		isOwn := here.Student.ID != "" && !here.Override.equal(last.Override)
		if isOwn || reflect.DeepEqual(shards[id], last) {
			continue
		}
		delete(f.Commands, id)
		if c, found := shards[id]; found {
			f.Commands[id] = c
		}
	}
	f.MergedCommands = shards
}

// currentID returns the id of a student among those of a run. A student has the platform's id with a submission, and
// the roster's id without one.
func currentID(student Entry, present []Entry) string {
	at := indexOfID(present, student.ID)
	takenByGroup := at >= 0 && len(present[at].Members) > 0 && len(student.Members) == 0 && len(student.Keys) > 0
	if at >= 0 && !takenByGroup {
		return student.ID
	}
	same := slices.DeleteFunc(slices.Clone(present), func(other Entry) bool { return !isSameStudent(student, other) })
	if len(same) != 1 {
		return student.ID
	}
	return same[0].ID
}

// isSameStudent reports whether two entries share an id, login or address. A number counts only as the first of
// the roster's ids, since the numbers of different columns can coincide.
func isSameStudent(a, b Entry) bool {
	if len(a.Members) > 1 || len(b.Members) > 1 {
		return false
	}
	if len(a.Keys) > 0 && len(b.Keys) > 0 && a.Keys[0] == b.Keys[0] {
		return true
	}
	others := append([]string{b.ID, b.Email}, b.Keys...)
	return slices.ContainsFunc(append([]string{a.ID, a.Email}, a.Keys...), func(key string) bool {
		return strings.Trim(key, "0123456789") != "" && slices.ContainsFunc(others, func(other string) bool { return strings.EqualFold(key, other) })
	})
}
