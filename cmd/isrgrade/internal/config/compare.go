package config

import (
	"cmp"
	"maps"
	"reflect"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// This file compares settings by their meaning, and not by how they are written.

// DifferentKeys returns those of the keys with a trait whose values differ between two configurations. It leaves out
// the edition, which has its own rules.
func DifferentKeys(a, b Config, trait Trait) []Key {
	a, b = a.normalized(), b.normalized()
	if a.Track != b.Track { // Another track has other stages anyway.
		a.Weights = b.Weights
	}
	return lists.Filter(Keys(), func(key Key) bool {
		return key.Has(trait) && key.Name != editionKey && !reflect.DeepEqual(a.Field(key), b.Field(key))
	})
}

// KeyNames lists keys for a message. It shows no values, because one may be a secret seed.
func KeyNames(keys []Key) string {
	var names []string
	for _, key := range keys {
		names = lists.AppendNew(names, key.group())
	}
	return strings.Join(names, ", ")
}

// normalized returns the configuration with one spelling for each value that has several.
func (c Config) normalized() Config {
	c = c.WithOutputPenalty().withoutDefaultTotal()
	c.MakePathsAbsolute()
	c.Roster = Absolute(c.Roster)
	c.Dialect = cmp.Or(c.Dialect, reference.Handout)
	c.Weights = maps.Clone(c.Weights)
	if c.Suites.Extra == "" && c.Weights[cases.OwnStage] == weightOf(ownWeight) {
		delete(c.Weights, cases.OwnStage)
	}
	c.AllowRead = append([]string(nil), c.AllowRead...)
	return c
}

// DifferentFromExport is like [DifferentKeys], for the settings file of an export. An export has copies of the cases
// and of a dialect file under other names, so those keys count as different whenever they are set.
func (c Config) DifferentFromExport(exported Config, trait Trait) []Key {
	if trait == Public { // The public settings have only the weights of the parts that students see.
		exported.Weights = maps.Clone(exported.Weights)
		exported.Weights[HiddenPart] = c.Weights[HiddenPart]
	}
	keys := DifferentKeys(c, exported, trait)
	if c.Origin(editionKey) == FromFile && c.HasOtherEditionThan(&exported) {
		keys = append(keys, Key{Name: editionKey})
	}
	return keys
}
