package folder

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

const (
	manifestFile = "run.json"
	factsFile    = "facts.json"
	rosterFile   = "roster.json"
	reportsFile  = "reports.json"
	sentFile     = "sent.json"
)

func currentSchema() string { return manifest.SchemaPrefix + strconv.Itoa(manifest.SchemaNumber) }

// IsOlder reports whether the folder has the format of an older release, which the first change converts.
func (f Folder) IsOlder() bool {
	m, err := f.readRun()
	return err == nil && m.Schema != currentSchema()
}

// WriteManifest stores the description of a run, with the schema of this release.
func (w *Writer) WriteManifest(m manifest.Manifest) error { return w.writeRun(storedRun{Manifest: m}) }

func (w *Writer) writeRun(m storedRun) error {
	if err := w.Journal.Upgrade(); err != nil { // the schema stands for the journal too
		return err
	}
	m.Manifest = m.Persistent()
	m.Schema = currentSchema()
	text, err := json.MarshalIndent(m, "", "  ")
	if err == nil {
		err = osfile.WriteFile(w.path(manifestFile), append(text, '\n'), osfile.ModeIn(w.path(), 0o600))
	}
	if err != nil {
		return fmt.Errorf("write the run's manifest: %w", err)
	}
	return nil
}

// Manifest reads the description of the last run in today's form, for a caller that needs only its settings or
// students; all others use [Folder.Load]. The error is fs.ErrNotExist if there is none.
func (f Folder) Manifest() (manifest.Manifest, error) {
	m, err := f.readRun()
	return m.Manifest, err
}

func (f Folder) readRun() (storedRun, error) {
	text, err := ReadRegularFile(f.path(manifestFile))
	if err != nil {
		return storedRun{}, fmt.Errorf("read the run's manifest: %w", err)
	}
	var m storedRun
	// Check the schema before err. If a newer release has changed the type of some field, Unmarshal fails but still sets
	// m.Schema, and the user should be told that the folder is newer.
	err = json.Unmarshal(text, &m)
	digits, hasPrefix := strings.CutPrefix(m.Schema, manifest.SchemaPrefix)
	number, _ := strconv.Atoi(digits)
	switch {
	case hasPrefix && number > manifest.SchemaNumber:
		return storedRun{}, &NewerError{string(f), m.Schema}
	case err != nil:
		return storedRun{}, fmt.Errorf("read %s: %w", f.path(manifestFile), err)
	case !hasPrefix || number < 1:
		return storedRun{}, fmt.Errorf("read %s: the schema is %q; want %q",
			f.path(manifestFile), m.Schema, currentSchema())
	}
	m.upgradePossibleLateness(text)
	return upgradeRun(m, number), nil
}

// decisions reads the decision log and the facts that the reports of a run showed, in the current format.
// A folder from before release 1.4.0 has no such file. The result's Shown is then nil, and only [Folder.Load] completes
// it.
func (f Folder) decisions(run storedRun, upgrader Upgrader) (decision.Store, error) {
	var stored storedFacts
	if err := readJSON(f.path(factsFile), &stored); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return decision.Store{}.Clone(), fmt.Errorf("read %s: %w; restore the file, or remove it and lose every decision", f.path(factsFile), err)
	}
	return f.convertOverrides(run, stored, upgrader), nil
}

// WriteDecisions stores the decision log and the facts that the reports show. Both are in one file, so that they are replaced
// atomically. When WriteDecisions returns, the file is on disk.
func (w *Writer) WriteDecisions(store decision.Store) error {
	// If the folder has an older schema, raise it first. Otherwise an older release could still open the folder, and would
	// erase the parts of the decisions that it does not know.
	if m, err := w.readRun(); err == nil && m.Schema != currentSchema() {
		if err := errors.Join(w.writeRun(m), osfile.SyncFolder(w.path())); err != nil {
			return err
		}
	}
	if err := writeJSON(w.path(factsFile), store); err != nil {
		return err
	}
	return osfile.SyncFolder(w.path())
}

// Roster is the copy of the instructor's roster file that an output folder stores.
type Roster struct {
	File    string `json:"file"` // the absolute path of the original
	Content []byte `json:"content"`
}

// Roster reads the copy of the roster. It returns the zero value if there is none.
func (f Folder) Roster() (Roster, error) {
	var roster Roster
	if err := readJSON(f.path(rosterFile), &roster); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return roster, fmt.Errorf("read %s: %w", f.path(rosterFile), err)
	}
	return roster, nil
}

// WriteRoster stores a copy of the roster, or removes the copy if roster is nil.
func (w *Writer) WriteRoster(roster *Roster) error {
	if roster != nil {
		return writeJSON(w.path(rosterFile), roster)
	}
	if err := osfile.RemoveIfExists(w.path(rosterFile)); err != nil {
		return fmt.Errorf("remove the stored roster: %w", err)
	}
	return nil
}

// ReadReports decodes the record that [Writer.WriteReports] has stored.
func (f Folder) ReadReports(record any) error {
	text, err := os.ReadFile(f.path(reportsFile))
	if err != nil {
		return err
	}
	return json.Unmarshal(text, record)
}

// WriteReports stores the record of the inputs from which the reports were made. It does not write the reports themselves.
func (w *Writer) WriteReports(record any) error {
	text, err := json.Marshal(record)
	if err != nil {
		return fmt.Errorf("write the report index: %w", err)
	}
	return writeFile(w.path(reportsFile), append(text, '\n'))
}

// Sources returns the folder's store of students' source code, which their pages show. The code is stored because a merge has
// no access to the submissions. It is kept separate from the results because results.json must not contain it.
func (f Folder) Sources() Sources { return Sources(f.path("sources")) }

// Sources is the path of a folder that holds students' source code, in one file for each submission. Its methods identify a
// submission by content, the digest of its files.
type Sources string

// path returns the file for the submission with the given digest. It hashes the digest again, because the digest comes from the
// journal, which could have been edited to hold an unsafe path.
func (s Sources) path(content string) string {
	return filepath.Join(string(s), journal.HexDigest(content)+".json")
}

// Has reports whether the source code of the submission with the given digest is stored.
func (s Sources) Has(content string) bool {
	_, err := os.Lstat(s.path(content))
	return err == nil
}

// Read returns the source code of the submission with the given digest, or the zero value if it cannot be read.
func (s Sources) Read(content string) result.Source {
	var source result.Source
	if err := readJSON(s.path(content), &source); err != nil {
		return result.Source{}
	}
	return source
}

// Write stores the source code of the submission with the given digest.
func (s Sources) Write(content string, source result.Source) error {
	return writeJSON(s.path(content), source)
}

// CopyFrom copies the source code of the submission with the given digest from other to s. It does nothing if other lacks it.
func (s Sources) CopyFrom(other Sources, content string) error {
	return copyFile(other.path(content), s.path(content))
}
