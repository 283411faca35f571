package initcmd

import (
	"fmt"
	"os"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/grader/class"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// An instructor may run init after batch or export gradescope, or because grading.yaml is lost. Another seed would
// then change the hidden cases of a running assignment.

// A seededOutput is an output folder or an autograder that has a hidden seed.
type seededOutput struct {
	name     string
	settings config.Config
	// isDefault is set if the seed came from no settings file; see [config.Inputs.DefaultSeed].
	isDefault    bool
	isAutograder bool
}

// chooseSeed returns the seed for the new settings file: the default seed of the first output in the current folder
// that is for the same track, or else a new one. The notes say which was kept, and which outputs have another one.
func chooseSeed(track string) (seed uint64, notes []string) {
	outputs := seededOutputs()
	seed = config.NewSeed()
	for _, output := range outputs {
		if output.isDefault && output.settings.Track == track && !osfile.IsForeign(output.name) {
			seed = *output.settings.Suites.Hidden.Seed
			const text = "%s has the seed of %s, so the hidden cases stay the same."
			notes = append(notes, fmt.Sprintf(text, config.FileName, textfmt.Visible(output.name)))
			break
		}
	}
	for _, output := range outputs {
		if *output.settings.Suites.Hidden.Seed != seed {
			notes = append(notes, output.otherSeedNote())
		}
	}
	return seed, notes
}

// otherSeedNote says how to get the settings of an output whose seed the new file does not have.
func (o seededOutput) otherSeedNote() string {
	name := textfmt.Visible(o.name)
	if o.isAutograder {
		const text = "%s was exported with another seed. To keep its hidden cases, use the %s inside it instead."
		return fmt.Sprintf(text, name, config.FileName)
	}
	return fmt.Sprintf("%s was graded with another seed. To keep its hidden cases, use its settings instead: %s",
		name, textfmt.Visible(setup.RestoreCommand(o.name, config.FileName)))
}

// seededOutputs returns those of the current folder, and skips whatever it cannot read. The autograders come first,
// because a complaint about one needs a settings file, whereas an output folder can show its hidden cases itself.
func seededOutputs() []seededOutput {
	var autograders, folders []seededOutput
	entries, _ := os.ReadDir(".")
	for _, entry := range entries {
		switch output := readOutput(entry.Name()); {
		case output.settings.Suites.Hidden.Seed == nil:
		case output.isAutograder:
			autograders = append(autograders, output)
		default:
			folders = append(folders, output)
		}
	}
	return append(autograders, folders...)
}

// readOutput returns the zero value if name is neither an output folder nor an autograder for Gradescope.
func readOutput(name string) seededOutput {
	memory := class.Recall(name)
	if last, err := setup.LastConfig(name, memory); err == nil {
		return seededOutput{name: name, settings: last, isDefault: setup.HasDefaultSeed(memory, last)}
	}
	d, err := export.OpenDestination(name, export.GradescopeKind)
	if err != nil || !d.Exists() || d.Settings() == nil {
		return seededOutput{}
	}
	return seededOutput{name: name, settings: *d.Settings(), isDefault: d.DefaultSeed() != nil, isAutograder: true}
}
