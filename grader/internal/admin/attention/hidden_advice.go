package attention

import (
	"cmp"

	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// hiddenCaseChoices says how to add hidden cases, without which a table of the visible answers gets all points.
// "isrgrade init" overwrites no file, so it helps only an instructor who has none.
func hiddenCaseChoices(track string, file SettingsFile) []Choice {
	const purpose = "a program that has memorized the visible answers loses points only in hidden cases; to add them, "
	if file.IsMissing {
		const steps = "run this, copy any settings that you gave as flags into the new grading.yaml, and run batch again:"
		return []Choice{{Text: purpose + steps}, {Command: suggest.Example("init --track %s", track)}}
	}
	name := textfmt.Visible(cmp.Or(file.Name, "grading.yaml"))
	steps := `put this under "suites:" in ` + name + ", with a secret random number as SEED, and run batch again:"
	return []Choice{{Text: purpose + steps}, {Command: "hidden: {seed: SEED, vary: true}"}}
}
