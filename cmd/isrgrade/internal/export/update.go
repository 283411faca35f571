package export

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/lists"
)

// Changes says what an export has done to the files of its destination.
type Changes struct {
	Added, Replaced, Removed []string
	// The files of the next three lists were left alone. Outdated differ from the new export, and Strays are not a part of it.
	Outdated, Strays, Starters []string
	WasNew                     bool // the destination had no export of this kind
	HadRecord                  bool
}

// Write exports files, and records the given flags. Unless update is set, it only adds files. An update also replaces and removes
// files, if they are as an earlier export wrote them. After an error, the destination is as before.
func (d Destination) Write(files []File, flags map[string]string, update bool) (Changes, error) {
	if err := d.checkFree(files, update); err != nil {
		return Changes{}, err
	}
	changes := Changes{WasNew: !d.has(d.Kind), HadRecord: len(d.record.Files) > 0}
	var written []File
	for _, file := range files {
		if d.plan(file, &changes) {
			written = append(written, file)
		}
	}
	d.planRemovals(files, update, &changes)
	// While files of an export without a record remain, its flags stay unknown, so that the update that finally
	// replaces those files still warns of that.
	if len(flags) == 0 && d.LastFlags() == nil && !changes.WasNew && len(changes.Outdated) > 0 {
		flags = nil
	}
	d.record.Flags[d.Kind] = flags
	text, _ := json.MarshalIndent(d.record, "", "  ") // it has only strings
	list := plainFile(RecordName, append(text, '\n'))
	if slices.ContainsFunc(files, File.IsSecret) {
		list.Mode = SecretMode // it has the names of the hidden cases
	}
	if isZip(d.Path) {
		return changes, d.changeZip(append(written, list), changes.Removed)
	}
	return changes, changeFolder(d.Path, append(written, list), changes.Removed)
}

// checkFree returns an error if the destination cannot take the export.
func (d Destination) checkFree(files []File, update bool) error {
	const advice = "give --update to update an earlier export"
	if update && (d.has(d.Kind) || d.IsTemplate()) {
		return nil
	}
	if !d.IsTemplate() {
		err := checkNew(d.Path)
		if err != nil && update {
			return usage.Errorf("%s is not from isrgrade export %s, so it cannot be updated; give that export, or a new destination", d.Path, d.Kind)
		}
		if err != nil {
			return fmt.Errorf("%w, or %s", err, advice)
		}
		return nil
	}
	var existing []string
	for _, file := range files {
		if present, exists := d.read(file.Name); exists && (file.owner != settingsOwner || digest(present) != digest(file.Data)) {
			existing = append(existing, file.Name)
		}
	}
	if existing != nil {
		return usage.Errorf("%s has %s already; nothing was written. Remove or rename the existing files, or %s", d.Path, strings.Join(WithCaseFolders(existing), " and "), advice)
	}
	return nil
}

// plan reports whether to write a file, and notes the outcome in changes and in the record.
func (d Destination) plan(file File, changes *Changes) bool {
	last, isRecorded := d.record.Files[file.Name]
	present, exists := d.read(file.Name)
	next := recordedFile{cmp.Or(file.owner, last.Owner, d.Kind), digest(file.Data)}
	switch {
	case exists && digest(present) == next.SHA256:
		// A case that the export did not write may be the instructor's original, which a later update must not remove.
		if CaseFolder(file.Name) == "" {
			d.record.Files[file.Name] = next
		}
		return false
	case !exists && !(isRecorded && next.Owner == starterOwner):
		changes.Added = append(changes.Added, file.Name)
	case !exists || last.SHA256 == next.SHA256: // somebody has changed the file, but the export has not
		return false
	case next.Owner == starterOwner:
		changes.Starters = append(changes.Starters, file.Name)
		return false
	case digest(present) != last.SHA256:
		changes.Outdated = append(changes.Outdated, file.Name)
		return false
	default:
		changes.Replaced = append(changes.Replaced, file.Name)
	}
	d.record.Files[file.Name] = next
	return true
}

// planRemovals finds the files that are no longer a part of the export: the recorded ones, and any others among the cases.
func (d Destination) planRemovals(files []File, update bool, changes *Changes) {
	isWanted, isOwner := map[string]bool{}, map[Kind]bool{d.Kind: true}
	for _, file := range files {
		isWanted[file.Name] = true
		isOwner[settingsOwner] = isOwner[settingsOwner] || file.owner == settingsOwner
	}
	if d.files == nil {
		return
	}
	// The walk follows no link, so a forged record cannot reach outside the destination.
	_ = fs.WalkDir(d.files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() && entry.Name() == ".git" {
			return fs.SkipDir
		}
		last, isRecorded := d.record.Files[name]
		maybeOurs := !isRecorded && !changes.WasNew && (CaseFolder(name) != "" && cases.IsCaseFile(name, entry) || path.Base(name) == exportedDialect)
		if entry.IsDir() || isWanted[name] || !isOwner[last.Owner] && !maybeOurs {
			return nil
		}
		if present, _ := d.read(name); !update || digest(present) != last.SHA256 {
			changes.Strays = append(changes.Strays, name)
			return nil
		}
		changes.Removed = append(changes.Removed, name)
		delete(d.record.Files, name)
		return nil
	})
}

// CaseFolder returns the folder of cases, such as "extra/", that has a file of an export, or "".
func CaseFolder(name string) string {
	for _, key := range config.Keys() {
		for _, folder := range []string{key.Folder + "/", "autograder/" + key.Folder + "/"} {
			if key.Folder != "" && strings.HasPrefix(name, folder) {
				return folder
			}
		}
	}
	return ""
}

// WithCaseFolders shortens a list of files for a message, by giving only the folder of the cases.
func WithCaseFolders(names []string) (short []string) {
	for _, name := range names {
		short = lists.AppendNew(short, cmp.Or(CaseFolder(name), name))
	}
	return short
}
