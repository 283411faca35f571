// Package decision holds the instructor's decisions about students as an append-only log, and computes from a log and
// today's facts the scores and what to list. It reads and prints nothing.
package decision

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/wording"
)

// A Record is one entry of the log. Records are only appended, and output folders store them.
type Record struct {
	Kind       Kind             `json:"kind"`
	Student    students.Student `json:"student"` // only the fields that identify the student are set
	Set        Override         `json:"set,omitzero"`
	Facts      Facts            `json:"facts,omitzero"`        // those that it is about
	ClearsNote bool             `json:"clears_note,omitempty"` // an empty note in Set would keep the old one
	Stamp
	File  string `json:"file,omitempty"`  // the configuration file of an override
	Shard string `json:"shard,omitempty"` // the shard from which a merge took the record
	// FormerID is the id that the student had before, with or without a submission.
	FormerID string `json:"former_id,omitempty"`

	// These are as in [Command] and [Written].
	Covers     Override `json:"covers,omitzero"`
	Superseded bool     `json:"superseded,omitempty"`
	Pending    bool     `json:"pending,omitempty"`
	Inherited  bool     `json:"inherited,omitempty"`
}

// A Stamp says when and by whom a record was made. It is zero for a decision of a release without a log.
type Stamp struct {
	Time time.Time `json:"time,omitzero"`
	User string    `json:"user,omitempty"`
}

// Kind is what a [Record] does.
type Kind string

// The first three kinds are what an instructor does. The others are what a run finds out about a decision.
const (
	Commanded  Kind = "command"  // "isrgrade decide" sets the parts in Set
	Undone     Kind = "undo"     // it removes all parts
	Overridden Kind = "override" // the configuration file has the override Set, or none

	Moved         Kind = "moved"          // the command's student has another id now
	CommandFacts  Kind = "command facts"  // the command is also about these facts
	OverrideFacts Kind = "override facts" // the override is
	ScoreRestored Kind = "score restored" // the override Set had changed a score, and is gone; without Set, that is settled
)

// Present is what follows from a log. Its maps are indexed by student id.
type Present struct {
	Commands  map[string]Command
	Overrides map[string]Written
	Removed   Overrides           // overrides that had changed a score, until that is settled
	History   map[string][]Record // what the instructor did, the earliest first
}

// Written is an override with the facts that it was written for.
type Written struct {
	Override  Override `json:"override"`
	Facts     Facts    `json:"facts"`
	Inherited bool     `json:"inherited,omitempty"` // the folder's first run already had it
}

// Fold returns the present decisions of a log.
func Fold(log []Record) Present {
	p := Present{map[string]Command{}, map[string]Written{}, Overrides{}, map[string][]Record{}}
	for _, r := range log {
		p.apply(r)
	}
	return p
}

func (p Present) apply(r Record) {
	id := r.Student.ID
	switch r.Kind {
	case Commanded:
		p.command(r)
	case Undone:
		p.undo(r)
	case Overridden, OverrideFacts:
		delete(p.Overrides, cmp.Or(r.FormerID, id))
		if r.Set != (Override{}) {
			p.Overrides[id] = Written{r.Set, r.Facts, r.Inherited}
		}
	case Moved:
		if c, found := p.Commands[r.FormerID]; found && !p.Commands[id].Exists() {
			delete(p.Commands, r.FormerID)
			c.Student.ID = id
			p.Commands[id] = c
		}
	case CommandFacts:
		if c, found := p.Commands[id]; found && (r.Shard == "" || !c.isOwn) {
			c.Facts, c.Superseded, c.Pending = r.Facts, r.Superseded, r.Pending
			p.Commands[id] = c
		}
	case ScoreRestored:
		delete(p.Removed, id)
		if r.Set != (Override{}) {
			p.Removed[id] = r.Set
		}
	}
	if r.FormerID != "" && r.FormerID != id {
		p.History[id] = slices.Concat(p.History[r.FormerID], p.History[id])
		delete(p.History, r.FormerID)
	}
	if r.Kind == Commanded || r.Kind == Overridden || r.Kind == Undone && !r.Time.IsZero() { // an upgrade makes up the others
		p.History[id] = append(p.History[id], r)
	}
}

// command applies a command. It also settles a removed override, until it is undone.
func (p Present) command(r Record) {
	id := r.Student.ID
	c := p.Commands[id]
	if r.Shard == "" {
		c = c.with(r)
	} else {
		c = c.withShards(r)
	}
	if removed, found := p.Removed[id]; found {
		c.removed = &removed
	}
	delete(p.Removed, id)
	p.Commands[id] = c
}

func (p Present) undo(r Record) {
	id := r.Student.ID
	c := p.Commands[id]
	if r.Shard != "" && c.isOwn {
		p.Commands[id] = c.withoutShards()
		return
	}
	delete(p.Commands, id)
	if c.removed != nil && !r.Covers.ChangesGrade() {
		p.Removed[id] = *c.removed
	}
}

// Joint returns the joint effects of the commands and the given overrides.
func (p Present) Joint(overrides Overrides) Overrides {
	all := Overrides{}
	maps.Copy(all, overrides)
	for id, c := range p.Commands {
		all[id] = c.Over(overrides[id])
	}
	return all
}

// Has reports whether a student has a decision, or had an override that is still listed.
func (p Present) Has(id string) bool {
	_, removed := p.Removed[id]
	_, overridden := p.Overrides[id]
	return removed || overridden || p.Commands[id].Exists()
}

// Programs returns the programs that the commands ask for, by id.
func (p Present) Programs() map[string]string {
	all := map[string]string{}
	for id, c := range p.Commands {
		if c.Override.Program != "" {
			all[id] = c.Override.Program
		}
	}
	return all
}

// String describes a record of [Present.History] in one line.
func (r Record) String() string {
	when := "at an unknown time"
	if !r.Time.IsZero() {
		when = r.Time.UTC().Format(time.DateTime) + " UTC"
	}
	origin, does := "command", Command{Student: r.Student, Override: r.Set}.Describe()
	switch {
	case r.Kind == Undone:
		does = "undone"
	case r.ClearsNote && r.Set == Override{}:
		does = "note removed"
	case r.ClearsNote:
		does += ", note removed"
	case r.Kind == Overridden && r.Set == Override{}:
		origin, does = "override in "+cmp.Or(r.File, "the configuration file"), "removed"
	case r.Kind == Overridden:
		origin, does = "override in "+cmp.Or(r.File, "the configuration file"), r.Set.Describe()
	}
	if r.Shard != "" {
		origin += " in shard " + r.Shard
	}
	line := wording.JoinWith(", ", when, r.User, origin) + ": " + does + r.Set.quotedNote()
	if r.Facts.Score != "" {
		line += "; the measured score was " + r.Facts.Score
	}
	return line
}
