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

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/pages"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
)

const (
	manifestFile = "run.json"
	factsFile    = "facts.json"
	rosterFile   = "roster.json"
	reportsFile  = "reports.json"
)

func currentSchema() string { return manifest.SchemaPrefix + strconv.Itoa(manifest.SchemaNumber) }

// WriteManifest stores the description of a run, with the schema of this release.
func (w *Writer) WriteManifest(m manifest.Run) error {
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

// Manifest reads the description of the last run. The error is fs.ErrNotExist if there is
// none.
func (f Folder) Manifest() (manifest.Run, error) {
	text, err := ReadRegularFile(f.path(manifestFile))
	if err != nil {
		return manifest.Run{}, fmt.Errorf("read the run's manifest: %w", err)
	}
	var m manifest.Run
	err = json.Unmarshal(text, &m) // it sets the schema even if a newer release has changed the type of another field
	digits, hasPrefix := strings.CutPrefix(m.Schema, manifest.SchemaPrefix)
	switch number, _ := strconv.Atoi(digits); {
	case hasPrefix && number > manifest.SchemaNumber:
		return manifest.Run{}, &NewerError{string(f), m.Schema}
	case err != nil:
		return manifest.Run{}, fmt.Errorf("read %s: %w", f.path(manifestFile), err)
	case !hasPrefix || number < 1:
		return manifest.Run{}, fmt.Errorf("read %s: the schema is %q; want %q", f.path(manifestFile), m.Schema, currentSchema())
	}
	m.Roster = students.WithDistinctIDs(m.Roster, m.Entries) // releases up to 1.4.0 could give two students one id
	return m, nil
}

// Decisions reads the log and the facts, in the present format. If they are older than release 1.4.0, the result's Shown
// is nil, and [UpgradeFacts] completes it.
func (f Folder) Decisions() (decision.Store, error) {
	var stored storedFacts
	if err := readJSON(f.path(factsFile), &stored); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return decision.Store{}.Clone(), fmt.Errorf("read %s: %w; restore the file, or remove it and lose every decision that is not an override", f.path(factsFile), err)
	}
	return stored.upgraded(), nil
}

// WriteDecisions stores the log and the facts. They share a file, so that they change together. When it returns, they
// are on disk.
func (w *Writer) WriteDecisions(store decision.Store) error {
	// An older release would erase what it does not know, so it must refuse the folder before anything is stored.
	if m, err := w.Manifest(); err == nil && m.Schema != currentSchema() {
		if err := errors.Join(w.WriteManifest(m), osfile.SyncFolder(w.path())); err != nil {
			return err
		}
	}
	if err := writeJSON(w.path(factsFile), store); err != nil {
		return err
	}
	return osfile.SyncFolder(w.path())
}

// Roster is the copy of a roster.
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

// Reports returns what the reports were made from, or the zero value if that cannot be read.
func (f Folder) Reports() pages.Record {
	var record pages.Record
	text, err := os.ReadFile(f.path(reportsFile))
	if err != nil || json.Unmarshal(text, &record) != nil {
		return pages.Record{}
	}
	return record
}

// WriteReports stores what the reports were made from.
func (w *Writer) WriteReports(record pages.Record) error {
	text, err := json.Marshal(record)
	if err != nil {
		return fmt.Errorf("write the report index: %w", err)
	}
	return writeFile(w.path(reportsFile), append(text, '\n'))
}

// Sources returns the source code that the folder stores for the students' pages. It is stored because a merge has no
// access to the submissions, and apart from the results because results.json must not contain it.
func (f Folder) Sources() Sources { return Sources(f.path("sources")) }

// Sources holds source code by the digest of a submission.
type Sources string

// path hashes the digest again, because it is read from the journal, which could have been edited to hold an unsafe path.
func (s Sources) path(content string) string {
	return filepath.Join(string(s), journal.HexDigest(content)+".json")
}

// Has reports whether the source code is stored.
func (s Sources) Has(content string) bool {
	_, err := os.Lstat(s.path(content))
	return err == nil
}

// Read returns the source code, or the zero value if it cannot be read.
func (s Sources) Read(content string) report.Source {
	var source report.Source
	if err := readJSON(s.path(content), &source); err != nil {
		return report.Source{}
	}
	return source
}

// Write stores source code.
func (s Sources) Write(content string, source report.Source) error {
	return writeJSON(s.path(content), source)
}

// CopyFrom copies source code, if the other folder has it.
func (s Sources) CopyFrom(other Sources, content string) error {
	return copyFile(other.path(content), s.path(content))
}
