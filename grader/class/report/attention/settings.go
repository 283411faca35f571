package attention

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/lists"
)

// SettingsToCheck returns one warning for each change that has dropped settings (see [manifest.DroppedSettings]), and
// for a configuration file whose current content the run did not use.
func SettingsToCheck(m manifest.Manifest) []string {
	var texts, names []string
	file := filepath.Base(cmp.Or(m.Config.Path, "grading.yaml"))
	groups := map[string][]string{}
	for _, path := range slices.Sorted(maps.Keys(m.Dropped)) {
		if path == manifest.HiddenSeed && m.Values[path] != "" {
			texts = append(texts, "the hidden seed has changed; in "+file+", write "+
				inlineYAML([]string{path}, m.Dropped)+
				" to undo that, or run batch again with the new seed to confirm it"+whereSecretIs)
			continue
		}
		name := nameOfDropped(m, path)
		names = lists.AppendNew(names, name)
		groups[name] = append(groups[name], path)
	}
	if m.OtherEdition != "" {
		texts = append(texts, m.OtherEdition)
	}
	for _, name := range names {
		text := fmt.Sprintf(
			"a run dropped %s (perhaps by accident); in %s, write %s to undo that, or %s to confirm it",
			name, file, inlineYAML(groups[name], m.Dropped), inlineYAML(groups[name], m.Values))
		if table, _, isNested := strings.Cut(groups[name][0], "."); isNested {
			text += ", beside any other keys of " + table
		}
		if slices.ContainsFunc(groups[name], isSecret) {
			text += whereSecretIs
		}
		texts = append(texts, text)
	}
	if m.Config.Changed {
		const text = "%s has changed since a run last read it; to apply the changes, %s"
		texts = append(texts, fmt.Sprintf(text, m.Config.Path, BatchAdvice(m.Config)))
	}
	return texts
}

// BatchAdvice says how to make an edit of the configuration file count.
func BatchAdvice(f manifest.ConfigFile) string {
	if filepath.Base(f.Path) == "grading.yaml" {
		return "run batch in its folder"
	}
	return "run batch with --config"
}

// nameOfDropped returns what a warning calls a dropped setting. Settings with the same name share one warning.
func nameOfDropped(m manifest.Manifest, path string) string {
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

// isSecret reports whether the value of a setting must reach no report.
func isSecret(path string) bool { return path == manifest.HiddenSeed }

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
