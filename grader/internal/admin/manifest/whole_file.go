package manifest

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/admin/attention"
)

// A run without a settings file has the newest edition, but a file without the key has edition 1. Advice to write a
// setting into a file that does not exist must therefore give the whole file.

// lacksConfigFile reports whether the instructor has no settings file. Old releases stored overrides without its name.
func (m Run) lacksConfigFile() bool {
	return m.Config.IsGone || m.Config.Path == "" && len(m.Overrides) == 0
}

// knowsEdition reports false if a release before 1.18.0 has graded the built-in cases.
func (m Run) knowsEdition() bool { return m.Edition != 0 || m.Values["suites.cases"] != "" }

// settingsFile returns the file to which the instructor can add a setting.
func (m Run) settingsFile() attention.SettingsFile {
	file := attention.SettingsFile{IsMissing: m.lacksConfigFile()}
	if !file.IsMissing && m.Config.Path != "" {
		file.Name = filepath.Base(m.Config.Path)
	}
	if !file.IsMissing || !m.knowsEdition() {
		return file
	}
	file.NewText = strings.Join(m.wholeFile(nil), "\n")
	if m.Values[hiddenSeed] != "" {
		file.NewText += "\n# " + secretIsSeed
	}
	return file
}

// wholeFile returns the lines of a settings file with the run's track, edition and explicit settings, and the changes.
func (m Run) wholeFile(changes map[string]string) []string {
	values := map[string]string{}
	for path, value := range m.Values {
		if path == "track" || isSecret(path) || slices.Contains(m.Named, path) {
			values[path] = value
		}
	}
	if m.Edition != 0 {
		values["suites.edition"] = strconv.Itoa(m.Edition)
	}
	maps.Copy(values, changes)
	return yamlEntries(values, "")
}

// yamlEntries returns the entries of the table with the given dotted prefix, each as one line of YAML. It is the only
// way in which a value reaches a report, and so it hides the secret ones.
func yamlEntries(values map[string]string, prefix string) (entries []string) {
	for _, path := range slices.Sorted(maps.Keys(values)) {
		rest, isInside := strings.CutPrefix(path, prefix)
		if !isInside {
			continue
		}
		key, _, isTable := strings.Cut(rest, ".")
		value := cmp.Or(values[path], "null")
		switch {
		case isTable:
			value = flowTable(yamlEntries(values, prefix+key+"."))
		case values[path] != "" && isSecret(path):
			value = secretWord
		}
		entries = append(entries, key+": "+value)
	}
	return slices.Compact(entries)
}

func flowTable(entries []string) string { return "{" + strings.Join(entries, ", ") + "}" }

// secretWord stands for a secret value in a report.
const secretWord = "SECRET"

const secretIsSeed = "replace " + secretWord + " with your hidden seed"

// droppedWithoutFile returns the warning about the named dropped settings, for an instructor without a settings file.
func (m Run) droppedWithoutFile(names []string) string {
	present := map[string]string{}
	for path := range m.Dropped {
		present[path] = m.Values[path]
	}
	const text = "a run dropped %s without naming the setting; write a grading.yaml with %s to undo that, " +
		"or with %s to confirm it, and give it with --config"
	warning := fmt.Sprintf(text, strings.Join(names, ", "), flowTable(m.wholeFile(m.Dropped)),
		flowTable(m.wholeFile(present)))
	switch {
	case m.Dropped[hiddenSeed] != "":
		return warning + whereSecretIs
	case m.Values[hiddenSeed] != "":
		return warning + "; " + secretIsSeed
	}
	return warning
}
