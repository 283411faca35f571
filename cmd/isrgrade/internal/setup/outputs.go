package setup

import (
	"os"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/grader/class/session"
)

// An Output is an output folder or an export in the current folder, with the settings that it has stored.
type Output struct {
	Name     string
	Settings config.Config
	Export   *export.Destination // nil for an output folder

	hasDefaultSeed bool // see [config.Inputs.DefaultSeed]
}

// Outputs returns those of the current folder, and skips whatever it cannot read. The exports come first, because a
// complaint about an autograder needs a settings file, whereas an output folder can show its hidden cases itself.
func Outputs() []Output {
	var exports, folders []Output
	entries, _ := os.ReadDir(".")
	for _, entry := range entries {
		name := entry.Name()
		state := session.LoadState(name)
		if last, err := LastConfig(name, state); err == nil {
			folders = append(folders, Output{Name: name, Settings: last, hasDefaultSeed: HasDefaultSeed(state, last)})
		} else if output, found := readExport(name); found {
			exports = append(exports, output)
		}
	}
	return append(exports, folders...)
}

// readExport reports false unless name is an export that has its settings file. A workflow with settings has the same
// file as a students' folder.
func readExport(name string) (Output, bool) {
	d, err := export.OpenDestination(name, export.GradescopeKind)
	if err != nil {
		return Output{}, false
	}
	for _, kind := range []export.Kind{export.GradescopeKind, "classroom50", "student"} {
		d.Kind = kind
		if settings := d.Settings(); d.Exists() && settings != nil && !settings.IsEmpty() {
			return Output{Name: name, Settings: *settings, Export: &d, hasDefaultSeed: d.DefaultSeed() != nil}, true
		}
	}
	return Output{}, false
}

// DifferentKeys returns the settings of the output that cfg would change.
func (o Output) DifferentKeys(cfg config.Config) []config.Key {
	if o.Export != nil {
		return o.Export.ChangesBy(cfg, o.Settings)
	}
	return config.DifferentKeys(cfg, o.Settings, config.Stored)
}
