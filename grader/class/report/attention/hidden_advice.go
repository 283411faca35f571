package attention

import "isrgrade/internal/suggest"

// hiddenCaseChoices says how to add hidden cases, without which a table of the visible answers gets all points.
// "isrgrade init" overwrites no file, so it helps only an instructor who has none.
func hiddenCaseChoices(track, configFile string) []Choice {
	const purpose = "a program that has memorized the visible answers loses points only in hidden cases; to add them, "
	if configFile == "" {
		const steps = "run this, copy the settings of your flags into the new grading.yaml, and run batch again:"
		return []Choice{{Text: purpose + steps}, {Command: suggest.Example("init --track %s", track)}}
	}
	steps := `put this under "suites:" in ` + configFile + ", with a secret random number as SEED, and run batch again:"
	return []Choice{{Text: purpose + steps}, {Command: "hidden: {seed: SEED, vary: true}"}}
}
