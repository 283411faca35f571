package config

import (
	"iter"
	"reflect"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// A Key describes one setting of grading.yaml. Everything that treats the settings as a list is derived from [Keys].
type Key struct {
	Name   string // the dotted path in the file, such as "suites.cases"
	Flag   string // the flag that sets it, or ""
	Traits Trait
	// Folder is set if the value is the path of some cases. It is the name of their copy in an export.
	Folder string
}

// A Trait says who gets a setting, or what it changes.
type Trait int

const (
	// Public settings are in the isrgrade.yaml of a students' folder.
	Public Trait = 1 << iota
	// Exported settings are in the grading.yaml of an autograder.
	Exported
	// Stored settings are kept by an output folder for its next run.
	Stored
	// AffectsGrades marks the settings on which a score depends.
	AffectsGrades
	// OfClass settings belong to one class, and its output folder stores them apart from the others.
	OfClass
)

// Has reports whether the key has a trait, or one of several.
func (k Key) Has(trait Trait) bool { return k.Traits&trait != 0 }

// Keys returns all settings. A key that is a table stands for everything in it.
func Keys() []Key {
	const private = Exported | Stored | AffectsGrades
	const public = Public | private
	return []Key{
		{Name: "track", Flag: "track", Traits: public},
		{Name: "dialect", Flag: "dialect", Traits: public},
		{Name: manifest.TotalKey, Traits: public},
		{Name: "weights", Traits: public},
		{Name: editionKey, Traits: public},
		{Name: "suites.cases", Flag: "cases", Traits: public, Folder: "cases"},
		{Name: "suites.extra", Traits: public, Folder: "extra"},
		{Name: "suites.random.count", Flag: "random", Traits: public},
		{Name: "suites.random.seed", Flag: "seed", Traits: public},
		{Name: "suites.hidden.dir", Flag: "hidden", Traits: private, Folder: "hidden"},
		{Name: "suites.hidden.seed", Flag: "hidden-seed", Traits: private},
		{Name: "suites.hidden.count", Traits: private},
		{Name: "suites.hidden.vary", Traits: private},
		{Name: "strict", Flag: "strict", Traits: public},
		{Name: "limits", Flag: "timeout", Traits: public},
		{Name: result.OutputPenaltyKey, Traits: public},
		{Name: manifest.LateKey, Traits: private},
		{Name: "show", Flag: "show", Traits: Exported | Stored},
		// The next two are not stored. A sandbox that was turned off for one run must not stay off, and the number of jobs
		// depends on the machine.
		{Name: "confine", Flag: "confine", Traits: Exported},
		{Name: "jobs", Flag: "jobs", Traits: Exported},
		{Name: "allow-read", Flag: "allow-read", Traits: Stored},
		{Name: "locate", Flag: "locate", Traits: Stored},
		{Name: "site", Flag: "site", Traits: Stored},
		{Name: MoodleKey, Traits: Stored},
		{Name: "title", Flag: "title", Traits: OfClass},
		{Name: "roster", Flag: "roster", Traits: OfClass},
	}
}

// FlagPaths returns the dotted paths of the values that the key's flag sets.
func (k Key) FlagPaths() []string {
	if k.Name == "limits" {
		return []string{"limits.cpu", "limits.wall"}
	}
	return []string{k.Name}
}

// group returns the name under which messages list a key, such as "suites.hidden" for "suites.hidden.seed".
func (k Key) group() string {
	parts := strings.Split(k.Name, ".")
	return strings.Join(parts[:min(2, len(parts))], ".")
}

func yamlName(field reflect.StructField) string {
	name, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
	return name
}

// Field returns a pointer to the field that holds a key's value.
func (c *Config) Field(key Key) any { return c.field(key).Addr().Interface() }

func (c *Config) field(key Key) reflect.Value {
	value := reflect.ValueOf(c).Elem()
	for name := range strings.SplitSeq(key.Name, ".") {
		value = value.Field(slices.IndexFunc(reflect.VisibleFields(value.Type()), func(f reflect.StructField) bool { return yamlName(f) == name }))
	}
	return value
}

// CaseFolders yields each key that names some cases, with a pointer to its path. It skips those that are not set.
func (c *Config) CaseFolders() iter.Seq2[Key, *string] {
	return func(yield func(Key, *string) bool) {
		for _, key := range Keys() {
			if path, ok := c.Field(key).(*string); ok && key.Folder != "" && *path != "" && !yield(key, path) {
				return
			}
		}
	}
}

// Only returns the configuration with the default for every setting that lacks a trait.
func (c Config) Only(trait Trait) Config {
	defaults := Default(&cases.Track{Model: &reference.Model{}})
	for _, key := range Keys() {
		if !key.Has(trait) {
			c.field(key).Set(defaults.field(key))
		}
	}
	return c
}
