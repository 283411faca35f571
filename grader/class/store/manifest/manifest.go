// Package manifest defines the manifest of an output folder, which describes the folder's last run: its settings and
// students. The package does no I/O; package folder reads and writes the manifest.
package manifest

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/result"
)

// Manifest.Schema, the version of an output folder's format, consists of SchemaPrefix and a number. Every release
// refuses a folder whose number is higher than its own SchemaNumber. Raise SchemaNumber whenever an older release would
// lose something that this one stores.
const (
	SchemaPrefix = "isrgrade-run/"
	SchemaNumber = 18
)

// Manifest describes a run. It has enough information to write the reports from the journal (the file
// of stored results), and to check that several shards (separately graded parts) make up one class.
type Manifest struct {
	Schema      string               `json:"schema"`
	Title       string               `json:"title"`
	Total       result.Total         `json:"points,omitzero"`  // of the reports; the stored results are of 100
	Late        *late.Rule           `json:"late,omitempty"`   // nil if lateness costs nothing
	Site        string               `json:"site,omitempty"`   // the web site that the pages link to
	Date        string               `json:"date,omitempty"`   // the date of the run
	Time        time.Time            `json:"time,omitzero"`    // when the last batch began; a merge keeps the latest
	Folder      string               `json:"folder,omitempty"` // the absolute path of the folder of submissions
	Shard       Shard                `json:"shard"`
	Show        result.Show          `json:"show"`             // how much the reports reveal of hidden cases
	Key         journal.Key          `json:"key"`              // digests of the run's settings; Key.Content is empty
	Submissions []students.Student   `json:"entries"`          // all submissions of the class, sorted by id
	Roster      *students.RosterGaps `json:"roster,omitempty"` // where the roster and the submissions disagree
	// UnreadLateColumns has the headings of the roster that seem to be about lateness, and are not read.
	UnreadLateColumns []string `json:"unread_late_columns,omitempty"`
	// Moodle is the address of the assignment that the folder belongs to, once a run has read it from Moodle's web
	// service. IsFromMoodle is set if this run has.
	Moodle       string `json:"moodle,omitempty"`
	IsFromMoodle bool   `json:"from_moodle,omitempty"`
	// Out is the real path of the output folder at the time of the run, by which a copy is recognized.
	Out string `json:"out,omitempty"`
	// PersistentShow takes the place of a Show that holds for only one run; see [Manifest.Persistent].
	PersistentShow result.Show `json:"-"`
	// Outdated has the [journal.Key.SettingsID] of results whose cases or options the instructor has changed since.
	// They are graded again even if another build of isrgrade has stored them.
	Outdated []string `json:"outdated,omitempty"`
	// AcceptedTrack is the other exercise that most programs were for when the instructor insisted on the track.
	AcceptedTrack string `json:"accepted_track,omitempty"`
	// Versions has all tools of the machine, for the results that were graded while a version could not be read.
	Versions journal.Versions `json:"versions,omitempty"`
	// Contents holds, by id, the digest of every readable submission of the class, so that a merge can notice a stale shard.
	Contents map[string]string `json:"contents,omitempty"`
	// Feedback is the learning platform for which the students' pages are also packed into feedback.zip, or "" for none.
	Feedback string `json:"feedback,omitempty"`
	// PageShow holds, by submission id, the exceptions to Show for single students' pages. They come from running batch with
	// both --only and --show.
	PageShow map[string]result.Show `json:"page_show,omitempty"`
	// Programs holds, by student id, the programs that the instructor had chosen with "decide --program" when the run began. A
	// choice that differs from this one has not been graded yet.
	Programs map[string]string `json:"programs,omitempty"`
	// Gone lists the submissions that an earlier run graded and that are no longer in the class's folder.
	Gone []students.Student `json:"gone,omitempty"`
	// Rollbacks holds, by id, the submissions that have gone back to older files.
	Rollbacks map[string]Rollback `json:"returns,omitempty"`
	// LostByFileTime holds, by id, the digest of the files that a merge has rejected only because their times are the
	// earlier ones. They may be a resubmission all the same. The next batch clears it.
	LostByFileTime map[string]string `json:"lost_by_file_time,omitempty"`
	// Newest holds, by id, the newest version that any run has seen.
	Newest      map[string]Seen `json:"newest,omitempty"`
	HiddenCases int             `json:"hidden_cases,omitempty"`
	// Edition is that of the run's cases; see [result.Identity.Edition].
	Edition int `json:"edition,omitempty"`
	// OtherEdition is a warning that the settings file has another one; see [Stated].
	OtherEdition string `json:"other_edition,omitempty"`

	Settings      []byte                  `json:"settings,omitempty"`       // the grading options, in an encoding that the caller chooses
	Values        map[string]string       `json:"values,omitempty"`         // the value of each setting; see [Stated]
	Named         []string                `json:"named,omitempty"`          // the settings that were set explicitly; see [Stated]
	PublicDigests map[string]string       `json:"public_digests,omitempty"` // see [result.FolderSettings]
	Dropped       map[string]string       `json:"dropped,omitempty"`        // earlier values of settings; see [DroppedSettings]
	Config        ConfigFile              `json:"config,omitzero"`
	Warnings      []string                `json:"warnings,omitempty"`       // problems with the cases
	EarlierScores map[string]EarlierScore `json:"earlier_scores,omitempty"` // scores before the settings changed, by id
	Rescored      []students.Person       `json:"rescored,omitempty"`       // students whose score changed with the settings
	// Ungraded lists the submissions that have no current result because of --only.
	Ungraded []string `json:"ungraded,omitempty"`
}

// Persistent returns the run as it is stored. That lacks the flags that revealed hidden cases, so that no later command
// writes them into a page.
func (m Manifest) Persistent() Manifest {
	if m.Show.RevealsInput() {
		m.Show = cmp.Or(m.PersistentShow, m.Show)
	}
	m.PersistentShow = ""
	m.PageShow = maps.Clone(m.PageShow)
	maps.DeleteFunc(m.PageShow, func(_ string, show result.Show) bool { return show.RevealsInput() })
	return m
}

// EarlierScore is the score of an unchanged submission before the settings changed.
type EarlierScore struct {
	Content string        `json:"content"` // the digest of the submission
	Score   result.Points `json:"score"`
	Changed []string      `json:"changed"` // the settings that changed, under the names that messages use
}

// Known returns all students whom the output folder knows, in the order in which they are searched for a name: students with a
// submission, students of the roster without one, students whose submission is gone, and students who occur only in a decision
// or a grade sheet. A student may occur more than once.
//
// The run stores only the id and name of a student without a submission. A caller that has the roster can pass these students
// as missing, with their logins and email addresses. Otherwise missing is nil.
func (m Manifest) Known(store decision.Store, missing []students.Student) []students.Student {
	var known []students.Student
	inSheets := store.Rows.StudentsByID()
	for _, student := range m.Submissions {
		known = append(known, student.WithSheet(inSheets[student.ID]))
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
	return append(known, store.Students()...)
}

// Directory returns the students of [Manifest.Known], for looking up their names.
func (m Manifest) Directory(store decision.Store) students.Directory {
	return students.NewDirectory(m.Known(store, nil))
}

// FormerID returns the id that a student without a submission had in the run m, given the submissions of a later run.
// A student has the platform's id with a submission, and the roster's id otherwise. If it finds no other id, FormerID
// returns id.
func (m Manifest) FormerID(id string, submissions []students.Student) string {
	if students.Index(m.Submissions, id) >= 0 {
		return id
	}
	for _, student := range m.Submissions {
		if slices.Contains(student.Keys, id) && students.Index(submissions, student.ID) < 0 {
			return student.ID
		}
	}
	return id
}
