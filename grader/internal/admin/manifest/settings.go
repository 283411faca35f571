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
	// Unread is a warning that the current folder has a grading.yaml with other settings than the run's, or "".
	Unread string
}

const hiddenSeed = "suites.hidden.seed"

// ChangesSeed reports whether this run and the last one both have a hidden seed, and the two differ.
func (s Stated) ChangesSeed() bool {
	before, now := s.LastValues[hiddenSeed], s.Values[hiddenSeed]
	return before != "" && now != "" && before != now
}

// ConfigFile identifies a configuration file as a run read it.
type ConfigFile struct {
	Path    string `json:"path"`              // absolute
	Digest  string `json:"digest"`            // of its content
	Changed bool   `json:"changed,omitempty"` // it has other content now, which this run did not read
}

// DroppedSettings returns the earlier values of the settings that this run or one before it changed without naming
// them. A hidden seed that this run replaces is included even if the run names the new one: the usual cause is a lost
// grading.yaml that init has written again, and the old seed is then stored nowhere else.
func DroppedSettings(last Run, stated Stated) map[string]string {
	dropped := map[string]string{}
	if last.Values != nil {
		stated.LastValues = last.Values
	}
	for path, value := range stated.LastValues {
		if stated.Values[path] != value {
			dropped[path] = value
		}
	}
	maps.Copy(dropped, last.Dropped)
	maps.DeleteFunc(dropped, func(path, value string) bool {
		return stated.Values == nil || stated.Values[path] == value ||
			slices.ContainsFunc(stated.Named, func(name string) bool { return strings.HasPrefix(path+".", name+".") })
	})
	if stated.ChangesSeed() && stated.Values[hiddenSeed] != last.Dropped[hiddenSeed] { // going back to the old seed needs no warning
		dropped[hiddenSeed] = stated.LastValues[hiddenSeed]
	}
	return dropped
}

// SettingsToCheck describes the dropped settings, and a configuration file that is not in force.
func (m Run) SettingsToCheck() []string {
	var texts []string
	for _, path := range slices.Sorted(maps.Keys(m.Dropped)) {
		if path == hiddenSeed && m.Values[path] != "" { // the seed that is in force must not be shown
			texts = append(texts, fmt.Sprintf("the hidden seed has changed; in grading.yaml, write %s to undo that, or run batch again with the new seed to confirm it",
				nestedYAML(path, m.Dropped[path])))
			continue
		}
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
	if m.UnreadConfig != "" {
		texts = append(texts, m.UnreadConfig)
	}
	return texts
}

// nestedYAML returns a setting in one line of YAML, such as "limits: {cpu: 2s}".
func nestedYAML(path, value string) string {
	return strings.ReplaceAll(path, ".", ": {") + ": " + value + strings.Repeat("}", strings.Count(path, "."))
}
