// Package manifest describes the run that an output folder holds: its settings, students and overrides. It reads and
// writes nothing.
package manifest

import (
	"slices"
	"time"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/result"
)

// The schema of a run is SchemaPrefix and a number. Every release refuses a folder whose number is higher than its own.
// Raise SchemaNumber whenever an older release would lose something that this one stores.
const (
	SchemaPrefix = "isrgrade-run/"
	SchemaNumber = 5
)

// Run describes a run. It has enough information to write the reports from the journal (the file
// of stored results), and to check that several shards (separately graded parts) make up one class.
type Run struct {
	Schema  string             `json:"schema"`
	Title   string             `json:"title"`
	Site    string             `json:"site,omitempty"`   // the web site that the pages link to
	Date    string             `json:"date,omitempty"`   // the date of the run
	Time    time.Time          `json:"time,omitzero"`    // when the last batch began; a merge keeps the latest
	Folder  string             `json:"folder,omitempty"` // the absolute path of the class's folder
	Shard   Shard              `json:"shard"`
	Show    result.Show        `json:"show"`             // how much the reports reveal of hidden cases
	Key     journal.Key        `json:"key"`              // digests of the run's settings; Content is empty
	Entries []students.Student `json:"entries"`          // all submissions of the class, sorted by id
	Roster  *result.RosterGaps `json:"roster,omitempty"` // where the roster and the submissions disagree
	// Feedback is the platform for which the pages are also written into a zip file, or "".
	Feedback string `json:"feedback,omitempty"`
	// FirstSuite is the digest of the cases (Key.Suite) as the first release 1.0.0 computed it.
	FirstSuite string `json:"first_suite,omitempty"`
	// PageShow replaces Show for the pages of individual submissions. It is indexed by submission id.
	PageShow  map[string]result.Show `json:"page_show,omitempty"`
	Overrides decision.Overrides     `json:"overrides,omitempty"` // the instructor's manual corrections of grades
	// MergedOverrides holds the overrides that the other folders had at the last merge into this one. The next merge
	// uses it to tell which overrides a new folder has changed.
	MergedOverrides decision.Overrides `json:"merged_overrides,omitempty"`
	// Programs holds the programs that commands had asked for when the run began, by id.
	Programs map[string]string `json:"programs,omitempty"`
	// Bases is no longer written. It is read to upgrade a folder of release 1.2.0 or 1.3.0.
	Bases map[string]OverrideBasis `json:"override_bases,omitempty"`
	// Gone lists the submissions that an earlier run graded and that are no longer in the class's folder.
	Gone        []students.Student  `json:"gone,omitempty"`
	Rollbacks   map[string]Rollback `json:"returns,omitempty"` // by id
	HiddenCases int                 `json:"hidden_cases,omitempty"`

	Settings      []byte                  `json:"settings,omitempty"` // the caller's encoding of the grading options
	Values        map[string]string       `json:"values,omitempty"`   // as in [Stated]
	Named         []string                `json:"named,omitempty"`    // as in [Stated]
	Dropped       map[string]string       `json:"dropped,omitempty"`  // see [DroppedSettings]
	Config        ConfigFile              `json:"config,omitzero"`
	UnreadConfig  string                  `json:"unread_config,omitempty"`  // see [Stated.Unread]
	Warnings      []string                `json:"warnings,omitempty"`       // problems with the cases
	EarlierScores map[string]EarlierScore `json:"earlier_scores,omitempty"` // scores before the settings changed, by id
	Rescored      []result.Person         `json:"rescored,omitempty"`       // students whose score that change affected
	// Ungraded lists the submissions that have no current result because of --only.
	Ungraded []string `json:"ungraded,omitempty"`
}

// EarlierScore is the score of an unchanged submission before the settings changed.
type EarlierScore struct {
	Content string        `json:"content"` // the digest of the submission
	Score   result.Points `json:"score"`
	Changed []string      `json:"changed"` // the settings, as messages name them
}

// OverrideBasis is what releases 1.2.0 and 1.3.0 stored of the facts that an override was written for.
type OverrideBasis struct {
	Content string `json:"content"`            // the digest of the submission at that time
	Changed bool   `json:"changed,omitempty"`  // the submission has another digest now
	Score   string `json:"measured,omitempty"` // as in decision.Facts; "" if unknown
	Absent  bool   `json:"absent,omitempty"`   // the student had no submission
}

// Known returns all students whom the output folder knows, in the order in which a name is looked up: those with a submission,
// those without one, those whose submission is gone, and those whom only a decision or a sheet names. If missing is not nil, it
// is used for the students without a submission, since the roster knows more of their names than the run does.
func (m Run) Known(facts decision.Store, missing []students.Student) []students.Student {
	var known []students.Student
	inSheets := facts.Rows.Students()
	for _, entry := range m.Entries {
		known = append(known, entry.WithSheet(inSheets))
	}
	if missing == nil && m.Roster != nil {
		for _, person := range m.Roster.Missing {
			missing = append(missing, students.Student{ID: person.ID, Name: person.Name})
		}
	}
	known = append(known, missing...)
	for _, gone := range m.Gone {
		known = append(known, gone.Identity())
	}
	known = append(known, facts.Students()...)
	for _, id := range decision.IDs(m.Overrides, facts.Removed) {
		known = append(known, students.Student{ID: id})
	}
	return known
}

// Person returns a student, who may have no submission, with a note.
func (m Run) Person(id string, facts decision.Store, note string) result.Person {
	person := result.Person{ID: id, Note: note}
	known := m.Entries
	if students.Index(known, id) < 0 {
		known = m.Known(facts, nil)
	}
	if at := students.Index(known, id); at >= 0 {
		person.Name = known[at].Name
	}
	return person
}

// A student has the platform's id with a submission, and the roster's id without one.

// OverrideID returns the id under which the run stored the override of a submission's author. It
// is one of the roster's ids (entry.Keys) instead of entry.ID if the author had no submission then.
func (m Run) OverrideID(entry students.Student) string {
	if _, found := m.Overrides[entry.ID]; found {
		return entry.ID
	}
	for _, key := range entry.Keys {
		_, overridden := m.Overrides[key]
		if at := students.Index(m.Entries, key); overridden && (at < 0 || m.Entries[at].IsAbsent()) {
			return key
		}
	}
	return entry.ID
}

// FormerID returns the id that a student of a later run, which has the given entries, had in the run that m describes.
func (m Run) FormerID(id string, entries []students.Student) string {
	if at := students.Index(entries, id); at >= 0 && !entries[at].IsAbsent() {
		return m.OverrideID(entries[at])
	}
	if _, found := m.Overrides[id]; found || students.Index(m.Entries, id) >= 0 {
		return id
	}
	for _, entry := range slices.Concat(m.Entries, m.Gone) {
		_, overridden := m.Overrides[entry.ID]
		if slices.Contains(entry.Keys, id) && students.Index(entries, entry.ID) < 0 && (overridden || students.Index(m.Entries, entry.ID) >= 0) {
			return entry.ID
		}
	}
	return id
}
