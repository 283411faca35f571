package config

import (
	"fmt"
	"slices"

	"isrgrade/grader"
	"isrgrade/internal/yamlfile"
)

// checkSuites rejects incomplete settings for random and hidden cases. Otherwise a
// class would silently be graded without those cases.
func (c *Config) checkSuites() error {
	hidden, random := c.Suites.Hidden, c.file.Root().Get("suites").Get("random")
	switch {
	case hidden.Count > 0 && hidden.Seed == nil && hidden.Dir != "":
		return c.wrong("suites.hidden.count", "remove count, or add a seed", "count is for the cases of a seed, and all cases of a folder are used")
	case hidden.Count > 0 && hidden.Seed == nil:
		return c.wrong("suites.hidden.count", "add a secret number beside it, as in seed: 20260131", "there is no seed to generate the hidden cases from")
	case c.Suites.Random.Count == 0 && random.Get("seed").Kind != yamlfile.Empty && random.Get("count").Kind == yamlfile.Empty:
		return c.wrong("suites.random.seed", "add their number beside it, as in count: 20", "there is no count, so no random cases are generated")
	}
	return nil
}

// unused returns a note for each setting that has no effect. Such settings are not errors, because
// --print-config prints every setting, used or not, and its output must be a valid configuration. A
// setting at its default value gets no note, so that this output causes no notes either.
func (c *Config) unused(settings Settings, defaults Config) []string {
	root := c.file.Root()
	notes := c.withoutValue(root, "")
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

// withoutValue returns a note for each key that has no value in the given YAML table or in the tables
// nested in it.
func (c *Config) withoutValue(table yamlfile.Value, prefix string) []string {
	var notes []string
	for _, entry := range table.Entries() {
		switch {
		case entry.Key == "overrides" || entry.Key == "<<":
		case entry.Kind == yamlfile.Table:
			notes = append(notes, c.withoutValue(entry, prefix+entry.Key+".")...)
		case entry.Text == "":
			notes = append(notes, fmt.Sprintf("%s:%d: %s has no value and is ignored", c.file.Name, entry.Line, prefix+entry.Key))
		}
	}
	return notes
}
