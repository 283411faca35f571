package manifest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Stated describes the settings of a run, so that the reports can list those that it dropped by accident. A setting
// is identified by its path in grading.yaml, such as "suites.hidden.seed".
type Stated struct {
	Values map[string]string // the settings of this run, as YAML; a setting without a value is absent
	// LastValues are those of the last run, decoded from Run.Settings. They are needed for folders of release 1.3.0.
	LastValues map[string]string
	Named      []string   // the settings, or groups of them, that a flag or the configuration file names
	File       ConfigFile // the last configuration file that was given
}

// ConfigFile identifies a configuration file as a run read it.
type ConfigFile struct {
	Path    string `json:"path"`              // absolute
	Digest  string `json:"digest"`            // of its content
	Changed bool   `json:"changed,omitempty"` // it has other content now, which this run did not read
}

// DroppedSettings returns the earlier values of the settings that this run or one before it changed without naming
// them.
func DroppedSettings(last Run, stated Stated) map[string]string {
	dropped := map[string]string{}
	before := last.Values
	if before == nil {
		before = stated.LastValues
	}
	for path, value := range before {
		if stated.Values[path] != value {
			dropped[path] = value
		}
	}
	maps.Copy(dropped, last.Dropped)
	maps.DeleteFunc(dropped, func(path, value string) bool {
		return stated.Values == nil || stated.Values[path] == value ||
			slices.ContainsFunc(stated.Named, func(name string) bool { return strings.HasPrefix(path+".", name+".") })
	})
	return dropped
}

// SettingsToCheck describes the dropped settings, and a configuration file that is not in force.
func (m Run) SettingsToCheck() []string {
	var texts []string
	for _, path := range slices.Sorted(maps.Keys(m.Dropped)) {
		what, present := path, cmp.Or(m.Values[path], "null")
		if strings.HasPrefix(path, "suites.hidden.") {
			what = "hidden cases"
		}
		texts = append(texts, fmt.Sprintf("a run dropped %s without naming the setting; in grading.yaml, write %s to undo that, or %s to confirm it",
			what, nestedYAML(path, m.Dropped[path]), nestedYAML(path, present)))
	}
	if m.Config.Changed {
		texts = append(texts, m.Config.Path+" has changed since a run last read it; give it with --config to apply the changes")
	}
	return texts
}

// nestedYAML returns a setting in one line of YAML, such as "limits: {cpu: 2s}".
func nestedYAML(path, value string) string {
	return strings.ReplaceAll(path, ".", ": {") + ": " + value + strings.Repeat("}", strings.Count(path, "."))
}
