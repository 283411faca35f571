package e2e

import (
	"slices"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/internal/testing/tier"
)

// The grader only simulates the starters, so the simulations are compared with the real ones.
func TestIntegrationStartersAreRecognized(t *testing.T) {
	tier.IntegrationAndEval(t)
	languages := []string{"c"}
	if tier.Large() {
		languages = tier.EveryNth(7, starter.Languages())
	}
	settings := [][]string{{"--dialect", "course"}}
	for _, track := range tracks.IDs() {
		settings = append(settings, []string{"--track", track})
	}
	for _, source := range starter.Sources() {
		for _, flags := range settings {
			if !slices.ContainsFunc(source.Names, func(name string) bool { return slices.Contains(languages, name) }) {
				continue
			}
			t.Run(source.Names[0]+"/"+flags[1], func(t *testing.T) {
				t.Parallel()
				name, _, err := source.Read(tracks.Default)
				if err != nil {
					t.Fatal(err)
				}
				needTools(t, name)
				file := writeFile(t, t.TempDir(), name, call(t, "starter", flags[0], flags[1], source.Names[0]).out)
				if result, _ := checkJSON(t, flags[0], flags[1], "--all", file); !result.Starter {
					t.Errorf("the starter gets %s (%s), and is not recognized", result.Score, result.Verdict)
				}
			})
		}
	}
}
