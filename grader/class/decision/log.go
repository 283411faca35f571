package decision

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"isrgrade/grader/class/students"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// A Record is one element of the decision log, which an output folder stores. It describes one event that concerns one
// student. Records are only appended to the log, and never changed. In a [State], a record without a kind and a stamp
// is the sum of such events.
type Record struct {
	Kind    Kind             `json:"kind"`
	Student students.Student `json:"student"` // only the fields that identify the student are set
	// Adjustment holds the values that the command or override sets, such as points or a note.
	Adjustment Adjustment `json:"set,omitzero"`
	// Facts is what the reports showed of the student when the instructor made the decision.
	Facts Facts `json:"facts,omitzero"`
	// ClearsNote is set if the command removes the student's note. Adjustment cannot express that, because an empty
	// note there means that the old note is kept.
	ClearsNote bool `json:"clears_note,omitempty"`
	// Amends is set if the record changes only the note or the deduction, although Adjustment may repeat other parts.
	Amends bool `json:"amends,omitempty"`
	Stamp
	File string `json:"file,omitempty"` // for an override, the configuration file that contains it
	From string `json:"from,omitempty"` // if a merge has copied the record, the folder in which it was made
	// FormerID is the student's previous id, if the id has changed. That happens when a submission appears or disappears,
	// because a student has the platform's id with a submission and the roster's id without one.
	FormerID string `json:"former_id,omitempty"`

	// AcceptedOverride is the override that the student had when the command was given. The command counts as
	// confirming it, and so settles the warnings about it, until a run finds a different one and sets OverrideChanged.
	AcceptedOverride Adjustment `json:"covers,omitzero"`
	OverrideChanged  bool       `json:"superseded,omitempty"`
	// Pending is set if the command chooses a program that no run has graded yet.
	Pending bool `json:"pending,omitempty"`
	// FromFirstRun is set if the configuration file already had the override when the output folder was first graded.
	// Such an override may be left over from another assignment.
	FromFirstRun bool `json:"inherited,omitempty"`
	// removed is the override from [State.Removed] whose warning a command has ended, so that an undo can restore it.
	removed *Adjustment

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
	Commanded  Kind = "command"  // "isrgrade decide" has set the values in Record.Adjustment
	Undone     Kind = "undo"     // "isrgrade decide --undo" has removed the student's whole command
	Overridden Kind = "override" // the configuration file now has Record.Adjustment, which may be empty
	Merged     Kind = "merged"   // "isrgrade merge" has added the records of another folder
)

// These kinds record the updates that isrgrade itself makes to an existing decision during a run.
const (
	Moved         Kind = "moved"          // the id of a student who has a command has changed from Record.FormerID
	CommandFacts  Kind = "command facts"  // Record.Facts replaces the facts that are stored with the student's command
	OverrideFacts Kind = "override facts" // Record.Facts replaces the facts that are stored with the student's override
	// ScoreRestored says that the override in Record.Adjustment, which had changed a score, was removed from the
	// configuration file. The list "Needs your attention" then warns of the removal. A later record with an empty one
	// ends that warning.
	ScoreRestored Kind = "score restored"
)

// State holds each student's current decisions, history and merge conflicts, which [Fold] computes by replaying the log. Its
// maps are indexed by student id.
type State struct {
	// Commands holds the sum of each student's calls of "isrgrade decide". It has three parts: the points or a
	// deduction, the program to grade, and the note. A call that sets one part leaves the others as they are.
	Commands map[string]Record
	// Overrides holds the overrides of the configuration file, with the facts that the instructor saw when writing
	// them. A student's command and override must not both change the grade.
	Overrides map[string]Record
	// Removed holds the overrides that had changed a score and were then removed from the configuration file. Each stays here
	// as long as the list "Needs your attention" warns of its removal.
	Removed Overrides
	// History holds the records of the instructor's commands, undos and overrides, in the order in which they were added.
	History map[string][]Record
	// Conflicts holds the decisions of other folders that a merge rejected in favor of this folder's. The instructor's next
	// decision about the student clears them.
	Conflicts map[string][]Conflict
}

// Fold replays the records of a log in order, and returns the resulting state.
func Fold(log []Record) State {
	s := State{map[string]Record{}, map[string]Record{}, Overrides{}, map[string][]Record{}, map[string][]Conflict{}}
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
		if r.Adjustment != (Adjustment{}) {
			s.Overrides[id] = Record{Adjustment: r.Adjustment, Facts: r.Facts, FromFirstRun: r.FromFirstRun}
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
		if r.Adjustment != (Adjustment{}) {
			s.Removed[id] = r.Adjustment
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

// command applies the record of a command. The command also ends the warning about the student's removed override, if there is
// one. That override is saved in the command, so that an undo can bring the warning back.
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
	if r.Replaces && r.Adjustment != (Adjustment{}) {
		s.command(r)
	}
}

// Combined returns, by student id, the combined effect of each student's command and override. See
// [Record.CombinedWith].
func (s State) Combined(overrides Overrides) Overrides {
	all := Overrides{}
	maps.Copy(all, overrides)
	for id, c := range s.Commands {
		all[id] = c.CombinedWith(overrides[id])
	}
	return all
}

// Has reports whether a student has a command, an override, or a warning about a removed override.
func (s State) Has(id string) bool {
	_, removed := s.Removed[id]
	_, overridden := s.Overrides[id]
	return removed || overridden || s.Commands[id].Exists()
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

// DescribeHistory returns a line for each decision about a student, the earliest first.
func (s State) DescribeHistory(id string, total result.Total) []string {
	var lines []string
	for _, r := range slices.SortedStableFunc(slices.Values(s.History[id]), func(a, b Record) int { return a.Time.Compare(b.Time) }) {
		// Skip two kinds of records. An undo without a time was generated by the upgrade of an old folder, and is not a
		// recorded action of the instructor. An override that a merge copied from another folder would appear twice, because
		// this folder makes its own record of each override that it adopts.
		if !(r.Kind == Undone && r.Time.IsZero()) && !(r.Kind == Overridden && r.From != "") {
			lines = append(lines, r.historyLine(total))
		}
	}
	return lines
}

// historyLine describes a record of [State.History] in one line.
func (r Record) historyLine(total result.Total) string {
	r = r.In(total)
	when := "at an unknown time"
	if !r.Time.IsZero() {
		when = r.Time.UTC().Format(time.DateTime) + " UTC"
	}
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
	line := wording.JoinWith(", ", when, r.User, origin) + ": " + does + r.Adjustment.quotedNote()
	if r.Facts.Score != "" {
		line += "; the measured score was " + r.Facts.scoreIn(total)
	}
	return line
}
