package config

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/yamlfile"
)

// The key "overrides" changed grades before release 3.0.0, and applies nothing now. This file makes sure that no entry
// of it is dropped in silence.

// A retiredKey records whether a file has a key that is accepted with any value.
type retiredKey bool

// UnmarshalYAML ignores the value.
func (k *retiredKey) UnmarshalYAML(func(any) error) error {
	*k = true
	return nil
}

// A writtenOverride is an entry of the key, with the flags of "isrgrade decide" that set its grade and its note.
type writtenOverride struct {
	decision.Override
	flags []string
}

// CheckOverrides compares the overrides of a settings file with those that the output folder out has recorded. If they
// are the same, it returns a note that the key can be deleted. Otherwise the error has the commands that replace them.
func (c Config) CheckOverrides(out string) (notes []string, err error) {
	if !c.HasOverrides {
		return nil, nil
	}
	written, err := c.readOverrides()
	if err != nil || len(written) == 0 {
		return nil, err
	}
	store, known, err := session.ReadDecisions(out)
	if err != nil {
		return nil, err
	}
	where := fmt.Sprintf("%s:%d: overrides", c.file.Name, c.file.Root().Get("overrides").Line)
	commands := commandsFor(written, store, known, out)
	if len(commands) == 0 {
		const text = "%s: %s has these as decisions, so the key can be deleted; that undoes nothing"
		return []string{fmt.Sprintf(text, where, out)}, nil
	}
	const text = "%s: the key no longer applies, and differs from what %s has recorded\n" +
		"  delete the key, which undoes nothing, and run batch\n" +
		"  then decide, in the merged folder if you grade in shards:\n    %s\n" +
		"  or, if another output folder of this assignment has these decisions: %s"
	return nil, usage.Errorf(text, where, out, strings.Join(commands, "\n    "),
		suggest.Example("merge FOLDER -o %s", out))
}

// commandsFor returns the commands that make the decisions of a store follow the written overrides. It returns none if
// the store has recorded exactly those.
func commandsFor(written []writtenOverride, store decision.Store, known students.Directory, out string) []string {
	var commands []string
	command := func(name string, flags ...string) string {
		flags = suggest.ShellWords(flags)
		return attention.Decide{Out: out, IDs: []string{name}, Flags: flags, IsExample: true}.String()
	}
	removed := maps.Clone(store.Overrides)
	for _, override := range written {
		id := idOf(override.Key, store.Overrides, known)
		last := store.Overrides[id]
		delete(removed, id)
		if override.Equal(last.Adjustment) && override.Revision == last.Revision {
			continue
		}
		flags, isDecided := override.flags, store.Commands[id].Exists()
		if isDecided && last.ChangesGrade() { // An edited override has replaced the whole of the old one.
			flags, isDecided = append(flags, "--undo"), false
		}
		// A note needs a decision, and --accept cannot be given with a change of the grade.
		if !override.ChangesGrade() && (override.Reviewed || !isDecided) {
			flags = append(flags, "--accept")
		}
		commands = append(commands, command(override.Key, flags...))
		if override.ChangesGrade() && override.Reviewed {
			commands = append(commands, command(override.Key, "--accept"))
		}
	}
	for _, id := range slices.Sorted(maps.Keys(removed)) {
		// A decision that was changed or undone since is no longer the override's.
		if now := store.Commands[id]; now.Exists() && now.Adjustment.HasSameParts(removed[id].Adjustment) {
			commands = slices.Insert(commands, 0, command(id, "--undo"))
		}
	}
	return commands
}

// idOf returns the id of the student whom an override's key names, or "". A key keeps the meaning that it had when it
// was recorded, even if the file or the student that it named has gone.
func idOf(key string, recorded map[string]decision.Override, known students.Directory) string {
	for _, id := range slices.Sorted(maps.Keys(recorded)) {
		if cmp.Or(recorded[id].Key, id) == key {
			return id
		}
	}
	student, _ := known.Resolve(key) // It is for decide to report an unknown name.
	return student.ID
}

func (c Config) readOverrides() (all []writtenOverride, err error) {
	const text = "%s:%d: overrides: the key no longer applies, and this entry cannot be read; delete the key, " +
		"which undoes nothing, and change grades with isrgrade decide"
	section := c.file.Root().Get("overrides")
	if section.Kind != yamlfile.Table && section.Kind != yamlfile.Empty {
		return nil, usage.Errorf(text, c.file.Name, section.Line)
	}
	for _, entry := range section.Entries() {
		override, isValid := readOverride(entry, c.Total())
		if !isValid {
			return nil, usage.Errorf(text, c.file.Name, entry.Line)
		}
		all = append(all, override)
	}
	return all, nil
}

// readOverride reads the override of one student, in a file whose assignment has the given total.
func readOverride(entry yamlfile.Value, total result.Total) (o writtenOverride, isValid bool) {
	var isPercent bool
	for _, field := range entry.Entries() {
		var err error
		switch field.Key {
		case "points":
			o.Points, isPercent, err = ParseAmount(field.Text)
		case "deduct":
			o.Deduct, isPercent, err = ParseAmount(field.Text)
		case "program":
			o.Program = field.Text
		case "note":
			o.Note = oneLine(field.Text)
		case "reviewed":
			o.Reviewed = slices.Contains([]string{"true", "yes"}, strings.ToLower(field.Text))
		case "revision":
			o.Revision, err = strconv.Atoi(field.Text)
		default:
			return o, false
		}
		if err != nil {
			return o, false
		}
		if field.Key != "reviewed" && field.Key != "revision" && field.Text != "" {
			o.flags = append(o.flags, "--"+field.Key, field.Text)
		}
	}
	if !isPercent {
		o.Adjustment = o.Of(total)
	}
	if o.Points != nil && *o.Points > o.OutOf.Max() {
		o.flags = append(o.flags, "--bonus")
	}
	isEmpty := o.Override == decision.Override{}
	o.Key = entry.Key
	return o, !isEmpty && (o.Points == nil || o.Deduct == nil)
}
