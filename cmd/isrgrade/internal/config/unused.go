package config

import (
	"fmt"
	"slices"

	"isrgrade/grader"
	"isrgrade/internal/yamlfile"
)

// ineffectiveSettings returns a note for each setting that has no effect. Such settings are not errors,
// because --print-config prints every setting, used or not, and its output must be a valid configuration.
// A setting at its default value gets no note, so that this output causes no notes either.
func (c *Config) ineffectiveSettings(settings Settings, defaults Config) []string {
	root := c.file.Root()
	notes := c.emptyKeys()
	note := func(path, why string) {
		notes = append(notes, c.file.Where(path)+" has no effect: "+why)
	}
	for _, entry := range root.Get("weights").Entries() {
		used := slices.ContainsFunc(settings.Parts, func(part grader.Part) bool { return part.ID == entry.Key && len(part.Cases) > 0 })
		if given := c.Weights[entry.Key]; !used && given != defaults.Weights[entry.Key] && given != "0" {
			note("weights."+entry.Key, "that part has no cases")
		}
	}
	if c.Suites.Random.Count == 0 && c.Suites.Random.Seed != DefaultSeed {
		note("suites.random.seed", "the number of random cases is 0")
	}
	if !c.HasHidden() && c.Show != defaults.Show && root.Get("show").Text == c.Show {
		note("show", "there are no hidden cases")
	}
	if limits := settings.Options.Limits; limits.CPU > limits.Wall {
		note("limits.cpu", fmt.Sprintf("limits.wall ends a run after %v", limits.Wall))
	}
	return notes
}

// emptyKeys returns a note for each key of the settings file that has nothing after its colon. A key with an explicit null
// gets no note, because the user has left it empty on purpose.
func (c *Config) emptyKeys() []string {
	var notes []string
	walk(c.file.Root(), "", func(path string, value yamlfile.Value) {
		if value.Text == "" && !value.IsNull && value.Kind != yamlfile.Table && value.Kind != yamlfile.List {
			notes = append(notes, fmt.Sprintf("%s:%d: %s has no value and is ignored", c.file.Name, value.Line, path))
		}
	})
	return notes
}
