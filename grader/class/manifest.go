package class

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/grader/report"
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
// of stored results), and to check that several shards together make up one class.
type manifest struct {
	Schema  string             `json:"schema"`
	Title   string             `json:"title"`
	Site    string             `json:"site,omitempty"`
	Date    string             `json:"date,omitempty"`   // the date of the run
	Folder  string             `json:"folder,omitempty"` // the absolute path of the class's folder
	Shard   Shard              `json:"shard"`
	Show    grader.Show        `json:"show"`
	Key     journal.Key        `json:"key"`     // the settings of the run; Content is empty
	Entries []row              `json:"entries"` // all submissions of the class, sorted by id
	Roster  *grader.RosterGaps `json:"roster,omitempty"`
	// FirstSuite is the value that the first release (commit 3f9fb77) would have computed for
	// Key.Suite.
	FirstSuite string `json:"first_suite,omitempty"`
	// PageShow overrides Show, which says how much of the hidden cases is revealed, for the pages of
	// individual submissions. It is indexed by submission id.
	PageShow  map[string]grader.Show `json:"page_show,omitempty"`
	Overrides Overrides              `json:"overrides,omitempty"`
	// MergedOverrides records the instructor's overrides that the shards had at the last merge into this
	// folder. The next merge uses it to tell which overrides have changed since.
	MergedOverrides Overrides `json:"merged_overrides,omitempty"`
	// Bases has an entry for each override, except those of other shards.
	Bases map[string]overrideBasis `json:"override_bases,omitempty"`
	// Gone lists the submissions that an earlier run graded and that are no longer in the class's folder.
	Gone        []row `json:"gone,omitempty"`
	HiddenCases int   `json:"hidden_cases,omitempty"`

	Settings      []byte                  `json:"settings,omitempty"` // see [Plan.Settings]
	Warnings      []string                `json:"warnings,omitempty"` // see [Plan.Warnings]
	EarlierScores map[string]earlierScore `json:"earlier_scores,omitempty"`
	Rescored      []grader.Person         `json:"rescored,omitempty"` // see [report.Notices]
	// Ungraded lists the submissions that have no current result because of [Plan.Only].
	Ungraded []string `json:"ungraded,omitempty"`
}

// row is the stored form of an Entry.
type row struct {
	ID      string   `json:"id"`
	Name    string   `json:"name,omitempty"`
	Members []Member `json:"members,omitempty"`
	Program string   `json:"program"`
	Email   string   `json:"email,omitempty"`
	Keys    []string `json:"keys,omitempty"`
	Late    string   `json:"late,omitempty"`
	LeftOut []string `json:"left_out,omitempty"`
	Choice  string   `json:"choice,omitempty"`
	File    string   `json:"file,omitempty"`    // the file's name, if only one was handed in
	Uploads []File   `json:"uploads,omitempty"` // set only if there are several uploads
}

// entry returns the Entry without the paths of its files.
func (r row) entry() Entry {
	return Entry{ID: r.ID, Name: r.Name, Members: r.Members, Program: r.Program, Email: r.Email, Keys: r.Keys, Late: r.Late, LeftOut: r.LeftOut, Choice: r.Choice, storedFileName: r.File, Files: r.Uploads}
}

func (r row) person() grader.Person { return grader.Person{ID: r.ID, Name: r.Name} }

func rowsOf(entries []Entry) []row {
	rows := make([]row, len(entries))
	for i, entry := range entries {
		rows[i] = row{entry.ID, entry.Name, entry.Members, entry.Program, entry.Email, entry.Keys, entry.Late, entry.LeftOut, entry.Choice, entry.singleFileName(), nil}
		if len(entry.Files) > 1 {
			rows[i].Uploads = entry.Files
		}
	}
	return rows
}

func journalPath(out string) string  { return filepath.Join(out, stateFolder, journalFile) }
func manifestPath(out string) string { return filepath.Join(out, stateFolder, manifestFile) }

// OutputError reports that an output folder cannot be made or written to.
type OutputError struct {
	Out string
	Err error
}

func (e *OutputError) Error() string {
	return fmt.Sprintf("%s cannot be the output folder (%v); give a folder that is writable or can be created", e.Out, e.Err)
}

func (e *OutputError) Unwrap() error { return e.Err }

// openOutput creates an output folder if necessary and opens its journal. Errors are
// *OutputError, *BusyError, or internal.
func openOutput(out string) (*journal.Journal, error) {
	if err := os.MkdirAll(out, 0o755); err != nil {
		return nil, &OutputError{out, err}
	}
	if err := os.MkdirAll(filepath.Join(out, stateFolder), 0o700); err != nil {
		return nil, &OutputError{out, err}
	}
	j, err := journal.Open(journalPath(out))
	if errors.Is(err, fs.ErrPermission) {
		return nil, &OutputError{out, err}
	}
	return j, asBusyError(err, out)
}

func (m manifest) write(out string) error {
	text, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return fmt.Errorf("write the run's manifest: %w", err)
	}
	if err := osfile.WriteFile(manifestPath(out), append(text, '\n'), 0o600); err != nil {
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
	return m, nil
}

// ShardError reports that an output folder belongs to another shard.
type ShardError struct {
	Out        string
	Has, Wants Shard
}

func (e *ShardError) Error() string {
	return fmt.Sprintf("%s holds shard %s, and this is shard %s; give each shard an output folder of its own", e.Out, e.Has, e.Wants)
}

// manifestBefore is like readManifest, but returns the zero manifest and no error for a new output
// folder.
func manifestBefore(out string) (manifest, error) {
	before, err := readManifest(out)
	if errors.Is(err, fs.ErrNotExist) {
		return manifest{}, nil
	}
	return before, err
}

// checkShard keeps shards that are given the same output folder from overwriting
// one another's reports.
func (m manifest) checkShard(out string, wants Shard) error {
	if m.Schema != "" && m.Shard.String() != wants.String() {
		return &ShardError{out, m.Shard, wants}
	}
	return nil
}

// OtherClassError reports that an output folder holds the gradebook of another class, which
// would be lost.
type OtherClassError struct {
	Out        string
	Has, Wants string // the class folders of the earlier run and of this run
	Count      int    // the number of submissions that have results in Out
}

func (e *OtherClassError) Error() string {
	return fmt.Sprintf("%s holds the results of %d submissions from %s, and none of them is in %s; give another output folder, or remove %s if its results are not needed",
		e.Out, e.Count, e.Has, e.Wants, e.Out)
}

// checkClass prevents a gradebook from being replaced by that of another class: at least one
// earlier submission must still be present, even if the folder has moved. It returns the graded
// submissions that are gone.
func (m manifest) checkClass(out, folder string, graded *journal.Journal, entries []Entry) (gone []row, err error) {
	inClass := map[string]bool{}
	for _, entry := range entries {
		inClass[entry.ID] = !entry.isAbsent()
	}
	count, stay := 0, false
	for _, row := range m.Entries {
		stay = stay || inClass[row.ID]
		if _, found := graded.ByID[row.ID]; !found || row.entry().isAbsent() {
			continue
		}
		count++
		if !inClass[row.ID] {
			gone = append(gone, row)
		}
	}
	if count > 0 && !stay {
		return nil, &OtherClassError{out, cmp.Or(m.Folder, "another folder"), folder, count}
	}
	return gone, nil
}

// notices returns what the instructor should know about the run as a whole.
func (m manifest) notices() report.Notices {
	notices := report.Notices{Warnings: m.Warnings, Rescored: m.Rescored}
	notices.UnusedOverrides, notices.Reviewed = m.unusedOverrides()
	for _, one := range m.Entries {
		if slices.Contains(m.Ungraded, one.ID) {
			notices.Ungraded = append(notices.Ungraded, one.person())
		}
	}
	return notices
}
