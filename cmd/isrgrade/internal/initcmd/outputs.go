package initcmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/internal/textfmt"
)

// An instructor may run init after batch or an export, or because grading.yaml is lost. Other settings would then
// change the hidden cases or the points of a running assignment.

// outputNotes says which output has given the new file its seed, if any, and how to restore the settings of each
// output that has other ones.
func outputNotes(ctx *cli.Context, outputs []setup.Output, seedSource string) ([]string, error) {
	cfg, err := config.Load(config.FileName, "")
	if err != nil {
		return nil, err
	}
	var notes []string
	if seedSource != "" {
		const text = "%s has the seed of %s, and so the same hidden cases."
		notes = append(notes, fmt.Sprintf(text, config.FileName, textfmt.Visible(seedSource)))
	}
	for _, output := range outputs {
		if keys := lostKeys(ctx, output, cfg); len(keys) > 0 {
			notes = append(notes, restoreNote(output, config.KeyNames(keys)))
		}
	}
	return notes, nil
}

// lostKeys returns the settings of an output that cfg changes unasked. Whoever runs init asks for hidden cases, and for
// the value of each flag, which is named after its key.
func lostKeys(ctx *cli.Context, output setup.Output, cfg config.Config) []config.Key {
	return slices.DeleteFunc(output.DifferentKeys(cfg), func(key config.Key) bool {
		return ctx.IsSet(key.Name) || strings.HasPrefix(key.Name, "suites.hidden.") && !output.Settings.HasHidden()
	})
}

// restoreNote says where the settings of an output are. Its command writes a new file, since grading.yaml now exists.
func restoreNote(output setup.Output, keys string) string {
	name := textfmt.Visible(output.Name)
	if output.Export != nil {
		const text = "%s was exported with other settings (%s). " +
			"To restore them, copy them into %s from the %s inside it."
		return fmt.Sprintf(text, name, keys, config.FileName, output.Export.SettingsName())
	}
	const text = "%s was graded with other settings (%s). To restore them, copy them into %s " +
		"from the file that this writes: %s"
	command := setup.RestoreCommand(output.Name, export.UnusedName("restored.yaml"))
	return fmt.Sprintf(text, name, keys, config.FileName, textfmt.Visible(command))
}
