package decision

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// A Record is one element of the decision log, which an output folder stores. It describes one event that concerns one
// student. Records are only appended to the log, and never changed. In a [State], a record without a kind and a stamp
// is the sum of such events.
type Record struct {
	Kind    Kind             `json:"kind"`
	Student students.Student `json:"student"` // only the fields that identify the student are set
	// Adjustment holds the values that the command sets, such as points or a note.
	Adjustment Adjustment `json:"set,omitzero"`
	// Facts is what the reports showed of the student when the instructor made the decision.
	Facts Facts `json:"facts,omitzero"`
	// ScoreSeen is what they showed when the points or the deduction were last set or accepted, and LateSeen is the
	// same for the lateness. Each is nil if that is no different from Facts.
	ScoreSeen *Facts `json:"score_facts,omitempty"`
	LateSeen  *Facts `json:"late_facts,omitempty"`
	// ClearsNote is set if the command removes the student's note. Adjustment cannot express that, because an empty
	// note there means that the old note is kept.
	ClearsNote bool `json:"clears_note,omitempty"`
	// Amends is set if the record changes only the note or the deduction, although Adjustment may repeat other parts.
	Amends bool `json:"amends,omitempty"`
	Stamp
	File string `json:"file,omitempty"` // for the kind Overridden, the configuration file
	From string `json:"from,omitempty"` // if a merge has copied the record, the folder in which it was made
	// FormerID is the student's previous id, if the id has changed. That happens when a submission appears or disappears,
	// because a student has the platform's id with a submission and the roster's id without one.
	FormerID string `json:"former_id,omitempty"`

	// Pending is set if the command chooses a program that no run has graded yet.
	Pending bool `json:"pending,omitempty"`

	// The following fields are set only in a record of the kind Merged.

	// Copied holds the other folder's records that this log lacked. They are added to the student's history.
	Copied []Record `json:"copied,omitempty"`
	// Replaces is set if the merge replaces the student's whole command with Adjustment, or removes it if that is
	// empty.
	Replaces bool `json:"replaces,omitempty"`
	// Conflicts holds all conflicts that the student has after the merge, including those from earlier merges.
	Conflicts []Conflict `json:"conflicts,omitempty"`
}

// A Stamp says when and by whom a record was made. It is zero in the records that were converted from the output folder of a
// release that kept no log.
type Stamp struct {
	Time time.Time `json:"time,omitzero"`
	User string    `json:"user,omitempty"`
}

// Kind is what a [Record] does.
type Kind string

// These kinds record what an instructor does.
const (
	Commanded Kind = "command" // "isrgrade decide" has set the values in Record.Adjustment
	Undone    Kind = "undo"    // "isrgrade decide --undo" has removed the student's whole command
	Merged    Kind = "merged"  // "isrgrade merge" has added the records of another folder
	// Overridden is only in the history of a folder from before release 3.0.0, and has no effect. It says that the
	// student's [Override] became Record.Adjustment, which may be empty.
	Overridden Kind = "override"
)

// These kinds record the updates that isrgrade itself makes to an existing decision during a run.
const (
	Moved        Kind = "moved"         // the id of a student who has a command has changed from Record.FormerID
	CommandFacts Kind = "command facts" // Record.Facts replaces the facts that are stored with the student's command
)

// State holds each student's current decisions, history and merge conflicts, which [Fold] computes by replaying the log. Its
// maps are indexed by student id.
type State struct {
	// Commands holds the sum of each student's calls of "isrgrade decide". It has four parts: the points or a
	// deduction, the lateness, the program to grade, and the note.
	// A call that sets one part leaves the others as they are.
	Commands map[string]Record
	// History holds the records of the instructor's decisions and undos, in the order in which they were added.
	History map[string][]Record
	// Conflicts holds the decisions of other folders that a merge rejected in favor of this folder's. The instructor's next
	// decision about the student clears them.
	Conflicts map[string][]Conflict
}

// Fold replays the records of a log in order, and returns the resulting state.
func Fold(log []Record) State {
	s := State{map[string]Record{}, map[string][]Record{}, map[string][]Conflict{}}
	for _, r := range log {
		s.apply(r)
	}
	return s
}

func (s State) apply(r Record) {
	id := r.Student.ID
	switch r.Kind {
	case Commanded:
		s.Commands[id] = s.Commands[id].with(r)
	case Undone:
		delete(s.Commands, id)
	case Merged:
		s.merge(r)
	case Moved:
		if c, found := s.Commands[r.FormerID]; found && !s.Commands[id].Exists() {
			delete(s.Commands, r.FormerID)
			c.Student.ID = id
			s.Commands[id] = c
		}
	case CommandFacts:
		if c, found := s.Commands[id]; found {
			c.Facts, c.Pending = r.Facts, r.Pending
			c.ScoreSeen = cmp.Or(r.ScoreSeen, c.ScoreSeen)
			c.LateSeen = cmp.Or(r.LateSeen, c.LateSeen)
			s.Commands[id] = c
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

func (s State) merge(r Record) {
	id := r.Student.ID
	s.History[id], s.Conflicts[id] = append(s.History[id], r.Copied...), r.Conflicts
	if r.Replaces {
		delete(s.Commands, id)
	}
	if r.Replaces && r.Adjustment != (Adjustment{}) {
		s.Commands[id] = Record{}.with(r)
	}
}

// IDs returns the ids of the students who have a command in any of the states, in the order of the reports.
func IDs(states ...State) []string {
	all := map[string]Record{}
	for _, s := range states {
		maps.Copy(all, s.Commands)
	}
	return slices.SortedFunc(maps.Keys(all), downloadname.IDOrder())
}

// Programs returns, by student id, the programs that the instructor has chosen with "isrgrade decide --program".
func (s State) Programs() map[string]string {
	all := map[string]string{}
	for id, c := range s.Commands {
		if c.Adjustment.Program != "" {
			all[id] = c.Adjustment.Program
		}
	}
	return all
}

// DescribeHistory returns a line for each earlier version of a student's work and each decision, in order of time.
func (s Store) DescribeHistory(id string, total result.Total) []string {
	var lines []string
	versions := s.Versions[id]
	for _, r := range slices.SortedStableFunc(slices.Values(s.History[id]), func(a, b Record) int { return a.Time.Compare(b.Time) }) {
		for len(versions) > 0 && !versions[0].ReplacedAt.After(r.Time) {
			lines = append(lines, versions[0].historyLine(total))
			versions = versions[1:]
		}
		// A folder that took an override from another one made a record of its own too.
		isRepeated := r.Kind == Overridden && r.From != "" && slices.ContainsFunc(s.History[id], func(own Record) bool {
			return own.Kind == Overridden && own.From == "" && own.Adjustment.Equal(r.Adjustment)
		})
		// An undo without a time was generated by the upgrade of an old folder, and is no action of the instructor.
		if !isRepeated && (r.Kind != Undone || !r.Time.IsZero()) {
			lines = append(lines, r.historyLine(total))
		}
	}
	for _, version := range versions {
		lines = append(lines, version.historyLine(total))
	}
	return lines
}

func timeText(t time.Time) string {
	if t.IsZero() {
		return "at an unknown time"
	}
	return t.UTC().Format(time.DateTime) + " UTC"
}

// historyLine describes a record of [State.History] in one line.
func (r Record) historyLine(total result.Total) string {
	r = r.In(total)
	origin, does := "command", r.Describe()
	switch {
	case r.Kind == Undone:
		does = "undone"
	case r.ClearsNote && r.Adjustment == Adjustment{}:
		does = "note removed"
	case r.Kind == Commanded && r.Adjustment == Adjustment{Note: r.Adjustment.Note}:
		does = "note changed"
	case r.ClearsNote:
		does += ", note removed"
	case r.Adjustment == Adjustment{}:
		origin, does = "override in "+cmp.Or(r.File, "the configuration file"), "removed"
	case r.Kind == Overridden:
		origin, does = "override in "+cmp.Or(r.File, "the configuration file"), r.Adjustment.Describe()
	}
	if r.From != "" {
		origin += " in " + r.From
	}
	line := wording.JoinWith(", ", timeText(r.Time), r.User, origin) + ": " + does + r.Adjustment.quotedNote()
	if r.Facts.Score != "" {
		line += "; the measured score was " + r.Facts.scoreIn(total)
	}
	return line
}
