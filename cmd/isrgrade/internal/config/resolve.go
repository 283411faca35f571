package config

import (
	"maps"
	"reflect"
	"slices"
	"time"
)

// An Origin says where the value of a setting comes from.
type Origin int

// The origins, from the weakest to the strongest.
const (
	FromDefault Origin = iota
	FromExport         // only the edition
	FromLastRun
	FromFile
	FromFlag
	FromStoredCases // only the edition
)

// Inputs holds everything that decides the settings of a command.
type Inputs struct {
	Defaults Config
	File     *Config        // that of --config, or else a student's isrgrade.yaml; nil if there is neither
	Last     LastRun        // only batch has one
	Exported *Config        // the settings of the export that is updated, whose edition is kept; nil if there is none
	Flags    map[string]any // the flags that were given, by name; each has the type of its value
}

// LastRun is what an output folder remembers.
type LastRun struct {
	Settings      *Config // nil if it has none
	Title, Roster string
	Overrides     Overrides
	Edition       int // the lowest edition that has the folder's built-in cases; 0 if it has stored none
}

// StartsOver reports whether a file or a flag says how to grade, so that the settings of the last run do not apply.
func (in Inputs) StartsOver() bool {
	return in.File != nil || slices.ContainsFunc(Keys(), func(key Key) bool {
		return key.Has(AffectsGrades) && in.Flags[key.Flag] != nil
	})
}

// Resolve returns the settings that apply, each with its [Config.Origin]. It is the only place that knows their precedence.
func Resolve(in Inputs) Config {
	c, origin := in.Defaults, FromDefault
	switch {
	case in.File != nil:
		c, origin = *in.File, FromFile
	case in.Last.Settings != nil && !in.StartsOver():
		c, origin = *in.Last.Settings, FromLastRun
	}
	c.Weights, c.asWritten = maps.Clone(c.Weights), in.File
	c.base, c.startsOver, c.origins = origin, in.StartsOver(), map[string]Origin{}
	for _, path := range c.Named() {
		c.origins[path] = origin
	}

	// These three belong to the class, and so outlast a change of the settings.
	if c.Title == "" && in.Last.Title != "" {
		c.Title, c.origins["title"] = in.Last.Title, FromLastRun
	}
	if c.Roster == "" && in.Last.Roster != "" {
		c.Roster, c.origins["roster"] = in.Last.Roster, FromLastRun
	}
	c.origins["overrides"] = FromFile
	if in.File == nil {
		c.Overrides, c.origins["overrides"] = in.Last.Overrides, FromLastRun
	}

	if own, _ := in.Flags["cases"].(string); own != "" && c.isPublic {
		c.dropAddedCases()
	}
	for _, key := range Keys() {
		if value, isGiven := in.Flags[key.Flag]; isGiven {
			c.setFromFlag(key, value)
		}
	}
	c.Suites.Edition, c.origins[editionKey] = c.resolveEdition(in)
	return c
}

func (c *Config) setFromFlag(key Key, value any) {
	for _, path := range key.FlagPaths() {
		c.origins[path] = FromFlag
	}
	switch field := c.Field(key).(type) {
	case *Limits:
		field.SetCPU(value.(time.Duration))
	case **uint64:
		*field = new(value.(uint64))
	default:
		c.field(key).Set(reflect.ValueOf(value))
	}
}

// Origin returns where a value comes from, given its dotted key, such as "limits.cpu".
func (c Config) Origin(path string) Origin { return c.origins[path] }

// Explicit returns the dotted keys that a flag or a file has set, in order.
func (c Config) Explicit() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(c.origins)), func(path string) bool {
		if path == editionKey { // a file decides it even without the key
			return !slices.Contains(c.Named(), path) || c.base != FromFile
		}
		return c.origins[path] < FromFile || slices.ContainsFunc(Keys(), func(key Key) bool { return key.Name == path && !key.Has(Stored) })
	})
}

// StartsOver is [Inputs.StartsOver] for the inputs of these settings.
func (c Config) StartsOver() bool { return c.startsOver }

// KeepsLastRun reports whether the settings are based on those that the output folder has stored.
func (c Config) KeepsLastRun() bool { return c.base == FromLastRun }

// AsWritten returns the settings of the file alone, or nil if there is none.
func (c Config) AsWritten() *Config { return c.asWritten }

// GivenFile returns the file that --config names, or "".
func (c Config) GivenFile() string {
	if c.base != FromFile || c.isPublic {
		return ""
	}
	return c.file.Name
}
