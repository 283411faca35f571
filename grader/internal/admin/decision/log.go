package decision

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/wording"
)

// A Record is one entry of the log. Output folders store records, and only ever append to them.
type Record struct {
	Kind       Kind             `json:"kind"`
	Student    students.Student `json:"student"` // only the fields that identify the student are set
	Set        Override         `json:"set,omitzero"`
	Facts      Facts            `json:"facts,omitzero"`        // what the instructor could see
	ClearsNote bool             `json:"clears_note,omitempty"` // an empty note in Set would keep the old one
	Stamp
	File string `json:"file,omitempty"` // the configuration file of an override
	From string `json:"from,omitempty"` // the folder in which it was made, if a merge has copied it
	// FormerID is the id that the student had before, with or without a submission.
	FormerID string `json:"former_id,omitempty"`

	// These fields are explained in [Command] and [Written].
	AcceptedOverride Override `json:"covers,omitzero"`
	OverrideChanged  bool     `json:"superseded,omitempty"`
	Pending          bool     `json:"pending,omitempty"`
	FromFirstRun     bool     `json:"inherited,omitempty"`

	// Only the record of a merge has these fields.
	Copied    []Record   `json:"copied,omitempty"`    // the other folder's records, which join the history
	Replaces  bool       `json:"replaces,omitempty"`  // Set, which may be empty, takes the place of the student's command
	Conflicts []Conflict `json:"conflicts,omitempty"` // all that the student has after the merge
}

// A Stamp says when and by whom a record was made. It is zero for a decision of a release without a log.
type Stamp struct {
	Time time.Time `json:"time,omitzero"`
	User string    `json:"user,omitempty"`
}

// Kind is what a [Record] does.
type Kind string

// These kinds record what an instructor does.
const (
	Commanded  Kind = "command"  // "isrgrade decide" has set the parts in Set
	Undone     Kind = "undo"     // "isrgrade decide --undo" has removed all parts
	Overridden Kind = "override" // the configuration file now has the override in Set, or none if Set is empty
	Merged     Kind = "merged"   // "isrgrade merge" has added the records of another folder
)

// These kinds record what a run finds out about a decision.
const (
	Moved         Kind = "moved"          // the command's student now has another id
	CommandFacts  Kind = "command facts"  // the command is now about the facts in Facts
	OverrideFacts Kind = "override facts" // the override is now about the facts in Facts
	// ScoreRestored says that the override in Set had changed a score and was removed, which is listed. If Set is empty,
	// it says that this is no longer listed.
	ScoreRestored Kind = "score restored"
)

// State is what follows from a log. Its maps are indexed by student id.
type State struct {
	Commands  map[string]Command
	Overrides map[string]Written
	Removed   Overrides             // removed overrides that had changed a score, while they are listed
	History   map[string][]Record   // what the instructor did, the earliest first
	Conflicts map[string][]Conflict // what merges did not take, until the student's next decision
}

// Written is an override with the facts that it was written for.
type Written struct {
	Override     Override `json:"override"`
	Facts        Facts    `json:"facts"`
	FromFirstRun bool     `json:"inherited,omitempty"` // the folder's first run already had it, so it may be of another assignment
}

// Fold returns the present decisions of a log.
func Fold(log []Record) State {
	s := State{map[string]Command{}, map[string]Written{}, Overrides{}, map[string][]Record{}, map[string][]Conflict{}}
	for _, r := range log {
		s.apply(r)
	}
	return s
}

func (s State) apply(r Record) {
	id := r.Student.ID
	switch r.Kind {
	case Commanded:
		s.command(r)
	case Undone:
		s.undo(r)
	case Merged:
		s.merge(r)
	case Overridden, OverrideFacts:
		delete(s.Overrides, cmp.Or(r.FormerID, id))
		if r.Set != (Override{}) {
			s.Overrides[id] = Written{r.Set, r.Facts, r.FromFirstRun}
		}
	case Moved:
		if c, found := s.Commands[r.FormerID]; found && !s.Commands[id].Exists() {
			delete(s.Commands, r.FormerID)
			c.Student.ID = id
			s.Commands[id] = c
		}
	case CommandFacts:
		if c, found := s.Commands[id]; found {
			c.Facts, c.OverrideChanged, c.Pending = r.Facts, r.OverrideChanged, r.Pending
			s.Commands[id] = c
		}
	case ScoreRestored:
		delete(s.Removed, id)
		if r.Set != (Override{}) {
			s.Removed[id] = r.Set
		}
	}
	if r.FormerID != "" && r.FormerID != id {
		s.History[id] = slices.Concat(s.History[r.FormerID], s.History[id])
		s.Conflicts[id] = slices.Concat(s.Conflicts[r.FormerID], s.Conflicts[id])
		delete(s.History, r.FormerID)
		delete(s.Conflicts, r.FormerID)
	}
	if r.Kind == Commanded || r.Kind == Overridden || r.Kind == Undone {
		s.History[id] = append(s.History[id], r)
		delete(s.Conflicts, id)
	}
}

// command applies a command. That also settles the entry about a removed override, until the command is undone.
func (s State) command(r Record) {
	id := r.Student.ID
	c := s.Commands[id].with(r)
	if removed, found := s.Removed[id]; found {
		c.removed = &removed
	}
	delete(s.Removed, id)
	s.Commands[id] = c
}

func (s State) undo(r Record) {
	id := r.Student.ID
	c := s.Commands[id]
	delete(s.Commands, id)
	if c.removed != nil && !r.AcceptedOverride.ChangesGrade() {
		s.Removed[id] = *c.removed
	}
}

func (s State) merge(r Record) {
	id := r.Student.ID
	s.History[id], s.Conflicts[id] = append(s.History[id], r.Copied...), r.Conflicts
	if r.Replaces {
		s.undo(r)
	}
	if r.Replaces && r.Set != (Override{}) {
		s.command(r)
	}
}

// Joint returns the joint effects of the commands and the given overrides.
func (s State) Joint(overrides Overrides) Overrides {
	all := Overrides{}
	maps.Copy(all, overrides)
	for id, c := range s.Commands {
		all[id] = c.Over(overrides[id])
	}
	return all
}

// Has reports whether a student has a decision, or had an override that is still listed.
func (s State) Has(id string) bool {
	_, removed := s.Removed[id]
	_, overridden := s.Overrides[id]
	return removed || overridden || s.Commands[id].Exists()
}

// Programs returns the programs that the commands ask for, by id.
func (s State) Programs() map[string]string {
	all := map[string]string{}
	for id, c := range s.Commands {
		if c.Override.Program != "" {
			all[id] = c.Override.Program
		}
	}
	return all
}

// DescribeHistory returns a line for each decision about a student, the earliest first.
func (s State) DescribeHistory(id string) []string {
	var lines []string
	for _, r := range slices.SortedStableFunc(slices.Values(s.History[id]), func(a, b Record) int { return a.Time.Compare(b.Time) }) {
		// An undo without a time was made up by an upgrade, and the merged folder records an override once more itself.
		if !(r.Kind == Undone && r.Time.IsZero()) && !(r.Kind == Overridden && r.From != "") {
			lines = append(lines, r.String())
		}
	}
	return lines
}

// String describes a record of [State.History] in one line.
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
	case r.Kind == Commanded && r.Set == Override{Note: r.Set.Note}:
		does = "note changed"
	case r.ClearsNote:
		does += ", note removed"
	case r.Kind == Overridden && r.Set == Override{}:
		origin, does = "override in "+cmp.Or(r.File, "the configuration file"), "removed"
	case r.Kind == Overridden:
		origin, does = "override in "+cmp.Or(r.File, "the configuration file"), r.Set.Describe()
	}
	if r.From != "" {
		origin += " in " + r.From
	}
	line := wording.JoinWith(", ", when, r.User, origin) + ": " + does + r.Set.quotedNote()
	if r.Facts.Score != "" {
		line += "; the measured score was " + r.Facts.Score
	}
	return line
}
