package config

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
)

// This file keeps the hidden cases from getting among the visible ones.

// CheckSecrecy returns an error if students must not get some of the visible cases among the parts.
func (c *Config) CheckSecrecy(parts []grader.Part) error {
	visible := casesIn(lists.Filter(parts, func(p grader.Part) bool { return !p.Hidden }))
	seed := c.Suites.Hidden.Seed
	if revealed := revealedCases(parts); len(revealed) > 0 {
		advice := "remove them from the visible cases"
		if c.Suites.Hidden.Dir != "" {
			advice += ", or their copies from the hidden ones"
		}
		return usage.Errorf("students would get cases that are also hidden cases (%s); %s", someNames(revealed), advice)
	}
	showsSeed := func(one cases.Case) bool { return strings.Contains(one.Name, fmt.Sprintf("seed-%d-", *seed)) }
	if seed != nil && slices.ContainsFunc(visible, showsSeed) {
		return usage.Errorf("the names of visible cases show the hidden seed; remove those cases, " +
			"and generate others with another seed")
	}
	folders := []string{filepath.Base(c.Suites.Cases), filepath.Base(c.Suites.Extra)}
	for _, one := range visible {
		folders = lists.AppendNew(folders, strings.Split(path.Dir(one.Name), "/")...)
	}
	for _, folder := range folders {
		if strings.EqualFold(folder, "secret") || strings.EqualFold(folder, "hidden") {
			const text = "students would get the cases in the folder %q, with their answers; to hide them, move that " +
				"folder away from the visible cases, and name it as suites.hidden.dir; otherwise rename it"
			return usage.Errorf(text, folder)
		}
	}
	return nil
}

// revealedCases returns the names of the visible cases that have the input of a hidden one. A case that could not be
// varied is its own variation, and so is no secret.
func revealedCases(parts []grader.Part) []string {
	visible := casesIn(lists.Filter(parts, func(p grader.Part) bool { return !p.Hidden }))
	hidden := casesIn(lists.Filter(parts, func(p grader.Part) bool { return p.Hidden }))
	if len(hidden) == 0 {
		return nil
	}
	inputs := map[string]string{}
	for _, c := range visible {
		inputs[c.Name] = string(c.Trace.Input())
	}
	isOwn, isVaried := map[string]bool{}, map[string]bool{}
	for _, c := range hidden {
		switch input := string(c.Trace.Input()); {
		case !isVariation(c):
			isOwn[input] = true
		case input != inputs[c.VariationOf]:
			isVaried[input] = true
		}
	}
	// A short case has few variations, so another seed can give the same one. The hidden seed gives all of them.
	const maxByChance = 7
	same := len(namesWhere(visible, func(c cases.Case) bool { return isVaried[inputs[c.Name]] }))
	isChance := same <= maxByChance && 4*same < len(visible)
	return namesWhere(visible, func(c cases.Case) bool {
		return isOwn[inputs[c.Name]] || isVaried[inputs[c.Name]] && !isChance
	})
}

// CheckGenerated returns an error if cases with the hidden seed are about to be written among the visible ones.
func (c *Config) CheckGenerated(seed uint64, output string) error {
	if hidden := c.Suites.Hidden.Seed; hidden == nil || *hidden != seed {
		return nil
	}
	for key, folder := range c.CaseFolders() {
		if key.Has(Public) && osfile.Within(osfile.RealPath(output), osfile.RealPath(*folder)) {
			const text = "--seed is the seed of the hidden cases, and students get the cases in %s; give another seed"
			return usage.Errorf(text, output)
		}
	}
	return nil
}
