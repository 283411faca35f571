package decision

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/students"
)

// A Store is the log of an output folder, and the facts that its reports last showed. A decision is about the facts
// that the instructor could see, and [Decision.Evaluate] says what follows from them. The maps are indexed by student id.
type Store struct {
	Shown map[string]Facts `json:"shown"` // an interrupted run shows nothing, and so leaves it unchanged
	Log   []Record         `json:"log,omitempty"`
	// Present is the fold of Log.
	Present `json:"-"`

	// What "grades fill" showed: statuses, entries, and students. A member of a group has the group's id.
	Sheet         map[string]Status  `json:"sheet,omitempty"`
	SheetEntries  []Entry            `json:"sheet_entries,omitempty"`
	SheetStudents []students.Student `json:"sheet_students,omitempty"`
	Filled        []FilledSheet      `json:"filled,omitempty"` // the files that it has written
}

// Clone returns a store to which records can be added without a change to s.
func (s Store) Clone() Store {
	s.Log, s.Present = slices.Clip(s.Log), Fold(s.Log)
	return s
}

// Add appends a record to the log.
func (s *Store) Add(r Record) {
	s.Log = append(s.Log, r)
	s.apply(r)
}

// Students returns those whom a command or the last sheet names.
func (s Store) Students() []students.Student {
	var all []students.Student
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		all = append(all, s.Commands[id].Student)
	}
	return append(all, s.SheetStudents...)
}

// Describe returns a student's command and override with their notes. The override is in the given file.
func (s Store) Describe(id string, overrides Overrides, file string) string {
	var parts []string
	if c, found := s.Commands[id]; found {
		parts = append(parts, c.Describe()+c.Override.quotedNote())
	}
	if override, found := overrides[id]; found {
		parts = append(parts, override.Describe()+override.quotedNote()+", in "+file)
	}
	return strings.Join(parts, "; ")
}

// WithSheet adds what the last sheet showed to a student's facts.
func (s Store) WithSheet(id string, facts Facts) Facts {
	if status, found := s.Sheet[id]; found {
		facts.InSheet = &status
	}
	for _, entry := range s.SheetEntries {
		if entry.ID == id && !entry.Stays {
			facts.SheetEntries = appendNew(facts.SheetEntries, entry.Key(), string(entry.Kind)) // also without its detail
		}
	}
	return facts
}

// CommandFacts returns the facts of a new command for a student, of whom the reports show the given ones.
func (s Store) CommandFacts(id string, shown Facts) Facts {
	facts := s.WithSheet(id, shown)
	facts.SheetEntries = appendNew(facts.SheetEntries, s.Commands[id].Facts.SheetEntries...) // they may be of another section's sheet
	return facts
}

// Follow moves the commands to the ids that their students have among those of a run.
func (s *Store) Follow(present []students.Student, stamp Stamp) {
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		if next := students.CurrentID(s.Commands[id].Student, present); !s.Commands[next].Exists() {
			s.Add(Record{Kind: Moved, Student: students.Student{ID: next}, FormerID: id, Stamp: stamp})
		}
	}
}

// RenameFiles records that a student's files are the same as before, but have another digest. The digest also depends
// on the release, and on the program that a decision chooses.
func (s *Store) RenameFiles(id, digest string, stamp Stamp) {
	shown := s.Shown[id]
	old := shown.Files
	shown.Files = digest
	s.Shown[id] = shown
	if written, found := s.Overrides[id]; found && written.Facts.Files == old {
		written.Facts.Files = digest
		s.Add(written.record(OverrideFacts, id, stamp))
	}
	if c, found := s.Commands[id]; found && c.Facts.Files == old {
		c.Facts.Files = digest
		s.Add(c.factsRecord(stamp))
	}
}

func (w Written) record(kind Kind, id string, stamp Stamp) Record {
	return Record{Kind: kind, Student: students.Student{ID: id}, Set: w.Override, Facts: w.Facts, Inherited: w.Inherited, Stamp: stamp}
}

func (c Command) factsRecord(stamp Stamp) Record {
	return Record{Kind: CommandFacts, Student: students.Student{ID: c.Student.ID}, Facts: c.Facts, Superseded: c.Superseded, Pending: c.Pending, Stamp: stamp}
}

// Merge makes the log the union of itself and the commands of the shards, which are given by name.
func (s *Store) Merge(shards map[string]Store, stamp Stamp) {
	known := map[string]bool{}
	for _, r := range s.Log {
		known[r.identity()] = true
	}
	for _, name := range slices.Sorted(maps.Keys(shards)) {
		for _, r := range shards[name].Log {
			if slices.Contains([]Kind{Commanded, Undone, Moved, CommandFacts}, r.Kind) && !known[r.identity()] {
				r.Shard = name
				s.Add(r)
			}
		}
	}
	if len(s.Shown) > 0 { // a folder with a history finds the removed overrides itself
		return
	}
	for _, name := range slices.Sorted(maps.Keys(shards)) {
		for _, id := range IDs(shards[name].Removed) {
			s.Add(Record{Kind: ScoreRestored, Student: students.Student{ID: id}, Set: shards[name].Removed[id], Stamp: stamp})
		}
	}
}

// identity is the same for a record and its copy in a merged folder.
func (r Record) identity() string { return encoded([]any{r.Kind, r.Student.ID, r.Time, r.Set}) }

// encoded returns a value as it is stored, so that a nil list equals an empty one.
func encoded(value any) string {
	text, _ := json.Marshal(value) // cannot fail for the types of this package
	return string(text)
}
