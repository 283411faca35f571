package export

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// Changes says what an export has done to the files of its destination.
type Changes struct {
	Plan Plan
	// Foreign lists the files that somebody has added to a zip file that students will unpack over their folders.
	Foreign   []string
	WasNew    bool // the destination had no export of this kind
	HadRecord bool
	GitNotes  []string // what was done to keep the export's secrets out of Git
}

// Write exports files, and records the given flags. Unless update is set, it only adds files. An update also replaces and removes
// files, if they are as an earlier export wrote them. After an error, the destination is as before, apart from the
// .gitignore, which covers every secret before that is written.
func (d Destination) Write(files []File, flags map[string]string, update bool) (Changes, error) {
	if err := d.CheckFree(files, update); err != nil {
		return Changes{}, err
	}
	states, others := d.survey(files)
	rules := policy{mayRemove: update, restoreStarter: d.RestoreStarter, omitStarters: d.OmitsStarters()}
	changes := Changes{Plan: rules.plan(states), WasNew: !d.Exists(), HadRecord: len(d.record.Files) > 0}
	if rules.omitStarters {
		changes.Foreign = others
	}
	// While files of an export without a record remain, its flags stay unknown, so that the update that finally
	// replaces those files still warns of that.
	if len(flags) == 0 && d.LastFlags() == nil && !changes.WasNew && len(changes.Plan[LeaveDifferent]) > 0 {
		flags = nil
	}
	next := d.nextRecord(states, rules, flags)
	next.Withdrawn = d.withdrawnAfter(files)
	var err error
	if changes.GitNotes, err = d.ignoreSecretsInGit(files); err != nil {
		return Changes{}, err
	}
	return changes, d.apply(changes.Plan, files, next)
}

// withdrawnAfter returns the public cases that some earlier export had, and that are no longer among the wanted files.
func (d Destination) withdrawnAfter(wanted []File) []string {
	withdrawn := slices.Clone(d.record.Withdrawn)
	if !slices.ContainsFunc(wanted, func(file File) bool { return file.owner == settingsOwner }) {
		return withdrawn
	}
	for name, last := range d.record.Files {
		if last.Owner == settingsOwner && CaseFolder(name) != "" {
			withdrawn = append(withdrawn, cases.WithoutExtension(name))
		}
	}
	isWanted := map[string]bool{}
	for _, file := range wanted {
		isWanted[cases.WithoutExtension(file.Name)] = true
	}
	slices.Sort(withdrawn)
	return slices.DeleteFunc(slices.Compact(withdrawn), func(name string) bool { return isWanted[name] })
}

// nextRecord returns the record as it will be after the export.
func (d Destination) nextRecord(states []fileState, rules policy, flags map[string]string) record {
	next := d.record
	next.Flags, next.Files = maps.Clone(next.Flags), maps.Clone(next.Files)
	next.Flags[d.Kind] = flags
	// A case that is gone and not wanted has no state. A killed update may have removed it.
	maps.DeleteFunc(next.Files, func(name string, _ recordedFile) bool {
		_, exists := d.read(name)
		return CaseFolder(name) != "" && !exists
	})
	for _, state := range states {
		delete(next.Files, state.name)
		if entry, isRecorded := state.recordAfter(rules.action(state)); isRecorded {
			next.Files[state.name] = entry
		}
	}
	return next
}

// apply carries out a plan, and writes the record.
func (d Destination) apply(plan Plan, wanted []File, next record) error {
	written := slices.DeleteFunc(slices.Clone(wanted), func(file File) bool {
		return !slices.Contains(plan[Add], file.Name) && !slices.Contains(plan[Replace], file.Name)
	})
	for _, name := range plan[RenameStarter] {
		data, _ := d.read(name)
		if other, exists := d.read(name + StarterSuffix); data == nil || exists && digest(other) != digest(data) {
			return usage.Errorf("%s in %s would replace the students' programs, and cannot be renamed to %s; "+
				"remove one of the two from the zip file", name, d.Path, name+StarterSuffix)
		}
		written = append(written, plainFile(name+StarterSuffix, data))
	}
	text, _ := json.MarshalIndent(next, "", "  ") // it has only strings
	list := plainFile(RecordName, append(text, '\n'))
	if slices.ContainsFunc(wanted, File.IsSecret) {
		list.Mode = SecretMode // it has the names of the hidden cases
	}
	written = append(written, list)
	return d.change(written, slices.Concat(plan[Remove], plan[RenameStarter]))
}

// CheckFree returns an error if the destination cannot take the export. Without files, it checks what can be known
// before they are made.
func (d Destination) CheckFree(files []File, update bool) error {
	const advice = "give --update to update an earlier export"
	if update && (d.Exists() || d.IsTemplate()) {
		return nil
	}
	if !d.IsTemplate() {
		err := CheckNew(d.Path)
		if err != nil && update {
			return usage.Errorf("%s is not from isrgrade export %s, so it cannot be updated; give that export, or a new destination", d.Path, d.Kind)
		}
		if err != nil && d.Exists() {
			return fmt.Errorf("%w, or %s", err, advice)
		}
		return err
	}
	var existing []string
	for _, file := range files {
		if present, exists := d.read(file.Name); exists && (file.owner != settingsOwner || digest(present) != digest(file.Data)) {
			existing = append(existing, file.Name)
		}
	}
	if existing != nil {
		const text = "%s has %s already; nothing was written. Remove or rename the existing files, or %s"
		return usage.Errorf(text, d.Path, textfmt.JoinAnd(WithFolders(existing)), advice)
	}
	return nil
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

// WithFolders shortens a list of files for a message, by giving only the folders of the cases and of the scripts that
// install the languages.
func WithFolders(names []string) (short []string) {
	for _, name := range names {
		if strings.HasPrefix(name, githubLanguages) {
			name = githubLanguages
		}
		short = lists.AppendNew(short, cmp.Or(CaseFolder(name), name))
	}
	return short
}
