package export

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/gitignore"
	"isrgrade/internal/inputfile"
)

// RecordName is the file in which an export of an assignment lists what it has written, so that an update can tell
// those files from others.
const RecordName = config.RecordName

// A Kind is one of the exports of an assignment, under the name of its command.
type Kind string

// Besides a [Kind], a file can have one of these owners.
const (
	// settingsOwner has isrgrade.yaml and the files that it refers to. Both "export student" and "export github" write them,
	// possibly into the same repository.
	settingsOwner Kind = "settings"
	starterOwner  Kind = "starter"
)

// sharesFolder reports whether the export can be added to a template repository.
func (k Kind) sharesFolder() bool { return k == "student" || k == "github" }

// signature returns a file that every export of this kind has, even one of a release that wrote no record.
func (k Kind) signature() string {
	return map[Kind]string{
		"student": config.PublicName, "github": ".github/workflows/isrgrade.yml",
		GradescopeKind: "run_autograder", "classroom50": "autograder/autograder.py",
	}[k]
}

type record struct {
	Schema string                     `json:"schema"`
	Flags  map[Kind]map[string]string `json:"flags"`
	Files  map[string]recordedFile    `json:"files"`
	// Cases keeps the edition for an update after the settings file was deleted.
	Cases recordedCases `json:"cases,omitzero"`
	config.Withdrawals
}

// recordedCases identifies built-in cases. The edition is 0 if other cases have replaced them.
type recordedCases struct {
	Track   string `json:"track"`
	Edition int    `json:"edition"`
}

const recordSchema = "isrgrade-export/1"

type recordedFile struct {
	Owner  Kind   `json:"owner"`
	SHA256 string `json:"sha256"`
}

// digest ignores the kind of line ends, which Git may have converted.
func digest(data []byte) string {
	return fmt.Sprintf("%x", sha256.Sum256(bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n"))))
}

// A Destination is the folder or zip file of an export, which need not exist.
type Destination struct {
	Path   string
	Kind   Kind
	Inputs outfile.Inputs
	// RestoreStarter brings back a starter that was deleted from a folder.
	RestoreStarter bool
	// StarterNames are the exercise's starters in all languages. An instructor may have added one to a zip file.
	StarterNames []string

	files  fs.FS // the present content; nil if there is none
	record record
}

// OpenDestination reads what an earlier export has left at a path.
func OpenDestination(path string, kind Kind) (Destination, error) {
	d := Destination{Path: path, Kind: kind}
	d.record = record{Schema: recordSchema, Flags: map[Kind]map[string]string{}, Files: map[string]recordedFile{}}
	if entries, _ := os.ReadDir(path); len(entries) > 0 && !isZip(path) {
		d.files = os.DirFS(path)
	}
	if info, err := os.Lstat(path); err == nil && info.Mode().IsRegular() && isZip(path) {
		data, _ := inputfile.Read(path, maxBinarySize) // a file that cannot be read is not taken for an export
		if archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data))); err == nil {
			d.files = archive
		}
	}
	if data, exists := d.read(RecordName); exists && !d.record.decode(data) {
		const text = "%s in %s is damaged, or from a newer isrgrade; restore or delete it, or give a new destination"
		return d, usage.Errorf(text, RecordName, path)
	}
	d.adoptKilledUpdate()
	return d, nil
}

// decode reads a record, and reports whether it is a valid one.
func (r *record) decode(data []byte) bool {
	err := json.Unmarshal(inputfile.Decode(data), r)
	return err == nil && r.Schema == recordSchema && r.Flags != nil && r.Files != nil
}

// adoptKilledUpdate adds the files to the record that an update had written when it was killed. They would otherwise
// count as somebody's edits. The record is put in place last, so that of such an update is still staged.
func (d Destination) adoptKilledUpdate() {
	var staged record
	if data, exists := d.read(outfile.Staged(RecordName)); !exists || !staged.decode(data) {
		return
	}
	for name, entry := range staged.Files {
		if data, exists := d.read(name); exists && digest(data) == entry.SHA256 {
			d.record.Files[name] = entry
		}
	}
}

// read returns the content of a file, and reports whether anything has that name. The content is nil unless that is a regular file.
func (d Destination) read(name string) ([]byte, bool) {
	if d.files == nil {
		return nil, false
	}
	info, err := fs.Lstat(d.files, name)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxBinarySize {
		return nil, err == nil
	}
	data, _ := fs.ReadFile(d.files, name) // a file that cannot be read counts as somebody else's
	return data, true
}

// Exists reports whether the destination has an export of this kind.
func (d Destination) Exists() bool {
	_, exists := d.read(d.Kind.signature())
	_, isRecorded := d.record.Flags[d.Kind]
	return exists || isRecorded
}

// OmitsStarters reports whether the export updates a students' zip file. Students unpack that over their folders, where a
// starter would replace their programs.
func (d Destination) OmitsStarters() bool { return d.Kind == "student" && isZip(d.Path) && d.Exists() }

// IsTemplate reports whether the export is added to a folder with other files: a Git repository or, for a workflow, a students' folder.
func (d Destination) IsTemplate() bool {
	return d.Kind.sharesFolder() && gitignore.IsRepository(d.Path) || d.IsInStudentsFolder()
}

// IsInStudentsFolder reports whether the export is a workflow, and "export student" has written to the same folder.
func (d Destination) IsInStudentsFolder() bool {
	_, isStudents := d.record.Flags["student"]
	return d.Kind == "github" && isStudents
}

// LastFlags returns the flags that [Destination.Write] was given for the earlier export.
func (d Destination) LastFlags() map[string]string { return d.record.Flags[d.Kind] }

// ForAssignment returns the destination with which [Destination.Write] records the cases of an assignment.
func (d Destination) ForAssignment(a Assignment) Destination {
	d.record.Cases = recordedCases{a.config.Track, a.config.EditionInUse()}
	return d
}
