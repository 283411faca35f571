package manifest

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// Stated describes the settings of a run, and which of them the instructor gave explicitly. The reports use it to warn of
// settings that have changed by accident since the last run (see [DroppedSettings]). A setting is identified by its path in
// grading.yaml, such as "suites.hidden.seed".
type Stated struct {
	Values map[string]string // the settings of this run, as YAML; a setting without a value is absent
	// LastValues holds the settings of the last run, decoded from Run.Settings. [DroppedSettings] needs them for a folder of
	// release 1.3.0, which has no Run.Values.
	LastValues map[string]string
	Named      []string   // the settings, or groups of settings, that a flag or the configuration file sets explicitly
	File       ConfigFile // the last configuration file that was given
	// KeepsLastRun is set if the run applies its flags to the settings of the last one, whose Named then still hold.
	KeepsLastRun bool
	// OtherEdition is the text of a warning that File has another edition than the output folder, or "".
	OtherEdition string
}

const hiddenSeed = "suites.hidden.seed"

// isSecret reports whether the value of a setting must reach no report.
func isSecret(path string) bool { return path == hiddenSeed }

// ChangesSeed reports whether this run and the last one both have a hidden seed, and the two differ.
func (s Stated) ChangesSeed() bool {
	before, now := s.LastValues[hiddenSeed], s.Values[hiddenSeed]
	return before != "" && now != "" && before != now
}

// ConfigFile identifies a configuration file, and the content that it had when a run last read it.
type ConfigFile struct {
	Path    string `json:"path"`              // an absolute path
	Digest  string `json:"digest"`            // the digest of the content that was read
	Changed bool   `json:"changed,omitempty"` // whether the file has been edited since it was last read
	IsGone  bool   `json:"gone,omitempty"`    // whether it has been deleted since
}

// BatchAdvice says how to make an edit of the file count.
func (f ConfigFile) BatchAdvice() string {
	if filepath.Base(f.Path) == "grading.yaml" {
		return "run batch in its folder"
	}
	return "run batch with --config"
}

// DroppedSettings finds the settings that were probably changed by accident, and returns their earlier values by path. A
// setting counts as dropped if this run or an earlier one changed its value without setting it explicitly, for example because
// a key was deleted. It stays in the result until a run restores its value or sets it explicitly.
//
// A changed hidden seed is included even if the new seed is explicit. The usual cause is that grading.yaml was lost and
// "isrgrade init" wrote a new one, and the old seed is then stored nowhere else.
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
	// The way back to the default output penalty is to delete its line from the file.
	if stated.File.Path == last.Config.Path && stated.File.Digest != last.Config.Digest {
		delete(dropped, result.OutputPenaltyKey)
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

// EditsWeights reports whether the instructor has edited a weight or the output penalty in the configuration file of
// the last run, and no setting is dropped. Another file does not count, because it may have been
// given by mistake.
func (m Run) EditsWeights(last Run) bool {
	if len(m.Dropped) > 0 || last.Config.Path != "" && last.Config.Path != m.Config.Path {
		return false
	}
	if m.Values[result.OutputPenaltyKey] != last.Values[result.OutputPenaltyKey] {
		return true
	}
	return slices.ContainsFunc(m.Named, func(path string) bool {
		return strings.HasPrefix(path, "weights.") && m.Values[path] != last.Values[path]
	})
}

// SettingsToCheck returns one warning for each change that has dropped settings (see [DroppedSettings]), and for a
// configuration file whose current content the run did not use.
func (m Run) SettingsToCheck() []string {
	var texts, names []string
	file := filepath.Base(cmp.Or(m.Config.Path, "grading.yaml"))
	groups := map[string][]string{}
	for _, path := range slices.Sorted(maps.Keys(m.Dropped)) {
		if path == hiddenSeed && m.Values[path] != "" {
			texts = append(texts, "the hidden seed has changed; in "+file+", write "+inlineYAML([]string{path}, m.Dropped)+
				" to undo that, or run batch again with the new seed to confirm it"+whereSecretIs)
			continue
		}
		name := m.nameOfDropped(path)
		names = lists.AppendNew(names, name)
		groups[name] = append(groups[name], path)
	}
	if m.OtherEdition != "" {
		texts = append(texts, m.OtherEdition)
	}
	for _, name := range names {
		text := fmt.Sprintf("a run dropped %s without naming the setting; in %s, write %s to undo that, or %s to confirm it",
			name, file, inlineYAML(groups[name], m.Dropped), inlineYAML(groups[name], m.Values))
		if slices.ContainsFunc(groups[name], isSecret) {
			text += whereSecretIs
		}
		texts = append(texts, text)
	}
	if m.Config.Changed {
		const text = "%s has changed since a run last read it; to apply the changes, %s"
		texts = append(texts, fmt.Sprintf(text, m.Config.Path, m.Config.BatchAdvice()))
	}
	return texts
}

// nameOfDropped returns what a warning calls a dropped setting. Settings with the same name share one warning.
func (m Run) nameOfDropped(path string) string {
	isHidden := strings.HasPrefix(path, "suites.hidden.")
	switch {
	case isHidden && m.HiddenCases == 0:
		return "hidden cases"
	case isHidden:
		return "a part of suites.hidden"
	case strings.HasPrefix(path, "suites.random.") && m.Dropped["suites.random.count"] != "":
		return "suites.random.count"
	}
	return path
}

const whereSecretIs = `; SECRET is under "dropped" in the output folder's state/run.json`

// inlineYAML returns some settings of one table in one line of YAML, such as "limits: {cpu: 2s}".
func inlineYAML(paths []string, values map[string]string) string {
	chosen := map[string]string{}
	for _, path := range paths {
		chosen[path] = values[path]
	}
	return strings.Join(yamlEntries(chosen, ""), ", ")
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
			value = "{" + strings.Join(yamlEntries(values, prefix+key+"."), ", ") + "}"
		case values[path] != "" && isSecret(path):
			value = "SECRET"
		}
		entries = append(entries, key+": "+value)
	}
	return slices.Compact(entries)
}
