package decision

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/internal/lists"
)

// A Store is the log of an output folder, and the facts that its reports last showed. The next decision is about those
// facts. The maps are indexed by student id.
type Store struct {
	Shown   map[string]Facts `json:"shown"` // an interrupted run shows nothing, and so leaves it unchanged
	Arrived Arrivals         `json:"arrived,omitempty"`
	Log     []Record         `json:"log,omitempty"`
	// State is the fold of Log.
	State `json:"-"`

	Sheets
}

// Arrivals says when each student's present files were downloaded, or when a run found that they were gone. A merge uses that to
// tell which of two submissions is the newer one.
type Arrivals map[string]time.Time

// Clone returns a store to which records can be added without a change to s.
func (s Store) Clone() Store {
	s.Log, s.State = slices.Clip(s.Log), Fold(s.Log)
	return s
}

// Add appends a record to the log.
func (s *Store) Add(r Record) {
	s.Log = append(s.Log, r)
	s.apply(r)
}

// Students returns the students whom a command or a grade sheet names.
func (s Store) Students() []students.Student {
	var all []students.Student
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		all = append(all, s.Commands[id].Student)
	}
	return append(all, s.Rows.Students()...)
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

// CommandFacts returns the facts that a new command is about: those that the reports show of the student, and what the
// grade sheets have shown.
//
// Two entries mean that the platform may get a wrong grade or none, so only a command that accepts settles them: a
// resubmission, and a student whom the last sheet lacks. The second must also be the student's only open entry, or accepting the
// late work of another section's student would end the reminder to upload that student's grade.
func (s Store) CommandFacts(id string, shown Facts, accepts bool) Facts {
	old, facts := s.Commands[id].Facts, s.WithSheet(id, shown)
	isOther := func(key string) bool {
		return !strings.HasPrefix(key, KeyNotInSheet) && !slices.Contains(old.Entries, key) && !slices.Contains(old.SheetEntries, key)
	}
	if !accepts || facts.Late != old.Late || slices.ContainsFunc(slices.Concat(facts.Entries, facts.SheetEntries), isOther) {
		facts.SheetEntries = withoutKey(facts.SheetEntries, KeyNotInSheet)
	}
	if !accepts {
		old.SheetEntries = withoutKey(old.SheetEntries, KeyNotInSheet)
	}
	facts.SheetEntries = lists.AppendNew(facts.SheetEntries, old.SheetEntries...) // a later sheet may show them again
	for _, row := range s.Rows {
		if accepts && row.ID == id && row.Submission.IsNewer {
			facts.SheetEntries = lists.AppendNew(facts.SheetEntries, ResubmissionKey(row))
		}
	}
	return facts
}

func withoutKey(keys []string, key string) []string {
	return slices.DeleteFunc(slices.Clone(keys), func(other string) bool { return other == key })
}

// Follow moves each command to the id that its student has in a new run. The argument present holds that run's students.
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
	return Record{Kind: kind, Student: students.Student{ID: id}, Set: w.Override, Facts: w.Facts, FromFirstRun: w.FromFirstRun, Stamp: stamp}
}

func (c Command) factsRecord(stamp Stamp) Record {
	return Record{Kind: CommandFacts, Student: students.Student{ID: c.Student.ID}, Facts: c.Facts, OverrideChanged: c.OverrideChanged, Pending: c.Pending, Stamp: stamp}
}

// encoded returns a value as it is stored, so that a nil list equals an empty one.
func encoded(value any) string {
	text, _ := json.Marshal(value) // cannot fail for the types of this package
	return string(text)
}
