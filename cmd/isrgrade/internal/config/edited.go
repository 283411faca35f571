package config

import (
	"slices"
	"strings"
	"time"

	"isrgrade/grader/result"
	"isrgrade/internal/yamlfile"
)

// An edit of an output folder's settings file changes only the keys that were edited. The file has the values of the
// others too, except where a flag of an earlier run has replaced them. This file applies those flags again.

// WrittenValues returns what the settings file says about each key that a remembered flag can replace, by the name
// of the flag. It has the text as written, so that moving the file changes no path.
func (c Config) WrittenValues() map[string]string {
	written := map[string]string{}
	walk(c.file.Root(), "", func(path string, value yamlfile.Value) {
		for _, key := range Keys() {
			if key.Flag != "" && key.Has(Stored|OfClass) && key.FlagPaths()[0] == path {
				written[key.Flag] = value.Text
			}
		}
	})
	if len(c.AllowRead) > 0 { // A list has no text.
		written["allow-read"] = strings.Join(c.AllowRead, "\n")
	}
	return written
}

// isUnedited reports whether the file is known to say the same about a flag's key as when the last run read it.
func (in Inputs) isUnedited(flag string) bool {
	then, wasNamed := in.Last.Written[flag]
	now, isNamed := in.File.WrittenValues()[flag]
	return in.Last.Written != nil && wasNamed == isNamed && then == now
}

// keepFlags applies to the settings of an edited file the flags of earlier runs whose keys were not edited. If an older
// release has not stored what the file said, it applies them all, because that changes no score.
func (c *Config) keepFlags(in Inputs) {
	last := in.Last.Settings
	for _, key := range Keys() {
		isKept := slices.Contains(in.Last.Flags, key.Flag) && (in.Last.Written == nil || in.isUnedited(key.Flag))
		if !isKept || key.Flag == "show" && result.Show(last.Show).RevealsInput() {
			continue
		}
		c.keptFlags = append(c.keptFlags, key.Flag)
		value := last.field(key).Interface()
		switch field := value.(type) {
		case Limits:
			value, _ = time.ParseDuration(field.CPU) // The last run has checked it.
		case *uint64:
			if field == nil {
				continue
			}
			value = *field
		}
		if key.Flag == "track" { // It is the first key, so this undoes no other flag.
			*c, _ = c.ForTrack(last.Track)
		}
		c.setFromFlag(key, value)
	}
	// [Resolve] takes an empty title or roster from the last run.
	if in.isUnedited("title") {
		c.Title = ""
	}
	if in.isUnedited("roster") && c.Roster != in.Last.Roster {
		c.Roster, c.origins["roster"] = "", FromDefault
	}
}

// KeptFlags returns the flags of earlier runs that still apply.
func (c Config) KeptFlags() []string { return slices.Clone(c.keptFlags) }
