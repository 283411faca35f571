package class

import (
	"encoding/json"
	"fmt"
	"path/filepath"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/internal/osfile"
)

// A run keeps its state in a subfolder of the output folder that only the owner can read, because the
// state, unlike the reports, contains the hidden cases.
const (
	stateFolder  = "state"
	journalFile  = "journal.jsonl"
	manifestFile = "run.json"
)

const manifestSchema = "isrgrade-run/1"

// manifest describes a run. It has enough information to write the reports from the journal (the file
// of stored results), and to check that several shards (separately graded parts) make up one class.
type manifest struct {
	Schema  string             `json:"schema"`
	Title   string             `json:"title"`
	Site    string             `json:"site,omitempty"`   // the web site that the pages link to
	Date    string             `json:"date,omitempty"`   // the date of the run
	Folder  string             `json:"folder,omitempty"` // the absolute path of the class's folder
	Shard   Shard              `json:"shard"`
	Show    grader.Show        `json:"show"`             // how much the reports reveal of hidden cases
	Key     journal.Key        `json:"key"`              // digests of the run's settings; Content is empty
	Entries []storedEntry      `json:"entries"`          // all submissions of the class, sorted by id
	Roster  *grader.RosterGaps `json:"roster,omitempty"` // where the roster and the submissions disagree
	// FirstSuite is the digest of the cases (Key.Suite) as the first release 1.0.0 computed it.
	FirstSuite string `json:"first_suite,omitempty"`
	// PageShow replaces Show for the pages of individual submissions. It is indexed by submission id.
	PageShow  map[string]grader.Show `json:"page_show,omitempty"`
	Overrides Overrides              `json:"overrides,omitempty"` // the instructor's manual corrections of grades
	// MergedOverrides records the instructor's overrides that the shards had at the last merge into this
	// folder. The next merge uses it to tell which overrides have changed since.
	MergedOverrides Overrides `json:"merged_overrides,omitempty"`
	// Programs holds the programs that commands had asked for when the run began, by id.
	Programs map[string]string `json:"programs,omitempty"`
	// Bases is only read, by upgradeFacts.
	Bases map[string]overrideBasis `json:"override_bases,omitempty"`
	// Gone lists the submissions that an earlier run graded and that are no longer in the class's folder.
	Gone        []storedEntry `json:"gone,omitempty"`
	HiddenCases int           `json:"hidden_cases,omitempty"`

	Settings      []byte                  `json:"settings,omitempty"` // the caller's encoding of the grading options
	Values        map[string]string       `json:"values,omitempty"`   // as in [Stated]
	Named         []string                `json:"named,omitempty"`    // likewise
	Dropped       map[string]string       `json:"dropped,omitempty"`  // see [droppedSettings]
	Config        ConfigFile              `json:"config,omitzero"`
	Warnings      []string                `json:"warnings,omitempty"`       // problems with the cases
	EarlierScores map[string]earlierScore `json:"earlier_scores,omitempty"` // scores before the settings changed, by id
	Rescored      []grader.Person         `json:"rescored,omitempty"`       // students whose score that change affected
	// Ungraded lists the submissions that have no current result because of [Plan.Only].
	Ungraded []string `json:"ungraded,omitempty"`
}

// storedEntry is the stored form of an [Entry], one submission, which documents the fields.
type storedEntry struct {
	ID         string   `json:"id"`
	SharedID   string   `json:"shared_id,omitempty"`
	Name       string   `json:"name,omitempty"`
	Members    []Member `json:"members,omitempty"`
	Program    string   `json:"program"`
	Email      string   `json:"email,omitempty"`
	Keys       []string `json:"keys,omitempty"`
	Aliases    []string `json:"aliases,omitempty"`
	Late       string   `json:"late,omitempty"`
	LeftOut    []string `json:"left_out,omitempty"`
	Choice     string   `json:"choice,omitempty"`
	SingleFile string   `json:"file,omitempty"`    // the file's name, if only one was handed in
	Uploads    []File   `json:"uploads,omitempty"` // set only if there are several uploads
}

// entry returns the Entry without the paths of its files.
func (r storedEntry) entry() Entry {
	return Entry{
		ID: r.ID, sharedID: r.SharedID, Name: r.Name, Members: r.Members, Program: r.Program, Email: r.Email, Keys: r.Keys,
		Aliases: r.Aliases, Late: r.Late, LeftOut: r.LeftOut, Choice: r.Choice, storedFileName: r.SingleFile, Files: r.Uploads,
	}
}

func fromStored(rows []storedEntry) []Entry {
	var entries []Entry
	for _, r := range rows {
		entries = append(entries, r.entry())
	}
	return entries
}

func (r storedEntry) person() grader.Person { return grader.Person{ID: r.ID, Name: r.Name} }

// identity returns what identifies the entry's student, in the form of an entry without a submission.
func (e Entry) identity() storedEntry {
	return storedEntry{ID: e.ID, Name: e.Name, Members: e.Members, Email: e.Email, Keys: e.Keys}
}

func toStored(entries []Entry) []storedEntry {
	rows := make([]storedEntry, len(entries))
	for i, e := range entries {
		rows[i] = storedEntry{
			ID: e.ID, SharedID: e.sharedID, Name: e.Name, Members: e.Members, Program: e.Program, Email: e.Email, Keys: e.Keys,
			Aliases: e.Aliases, Late: e.Late, LeftOut: e.LeftOut, Choice: e.Choice, SingleFile: e.singleFileName(),
		}
		if len(e.Files) > 1 {
			rows[i].Uploads = e.Files
		}
	}
	return rows
}

func journalPath(out string) string  { return filepath.Join(out, stateFolder, journalFile) }
func manifestPath(out string) string { return filepath.Join(out, stateFolder, manifestFile) }

func (m manifest) write(out string) error {
	text, err := json.MarshalIndent(m, "", "  ")
	if err == nil {
		err = osfile.WriteFile(manifestPath(out), append(text, '\n'), 0o600)
	}
	if err != nil {
		return fmt.Errorf("write the run's manifest: %w", err)
	}
	return nil
}

// readManifest reads the manifest of an output folder. The error is fs.ErrNotExist if there is
// none.
func readManifest(out string) (manifest, error) {
	text, err := statefile.Read(manifestPath(out))
	if err != nil {
		return manifest{}, fmt.Errorf("read the run's manifest: %w", err)
	}
	var m manifest
	if err := json.Unmarshal(text, &m); err != nil {
		return manifest{}, fmt.Errorf("read %s: %w", manifestPath(out), err)
	}
	if m.Schema != manifestSchema {
		return manifest{}, fmt.Errorf("read %s: the schema is %q; want %q", manifestPath(out), m.Schema, manifestSchema)
	}
	m.Roster = withDistinctIDs(m.Roster, fromStored(m.Entries)) // releases up to 1.4.0 did not see to that
	return m, nil
}
