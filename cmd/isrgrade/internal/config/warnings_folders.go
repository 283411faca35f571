package config

import (
	"fmt"
	"path"
	"path/filepath"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader"
	"isrgrade/internal/lists"
)

// needLaterStages warns of the user's cases that break the handout's promise: a stage needs no rule of a later one.
func needLaterStages(track *cases.Track, part grader.Part) (warnings []string) {
	if part.Hidden || part.Public {
		return nil
	}
	byStage := map[string][]string{}
	for _, c := range part.Cases {
		if !c.IsLoaded {
			continue
		}
		if stage, isLater := gen.StageNeeded(track, c); isLater {
			byStage[stage.ID] = append(byStage[stage.ID], c.Name)
		}
	}
	for _, stage := range track.Stages {
		names := byStage[stage.ID]
		if names == nil {
			continue
		}
		text := "The case %s needs a rule of a later stage (%s); move it to the folder %s."
		if len(names) > 1 {
			text = "The cases %s need a rule of a later stage (%s); move them to the folder %s."
		}
		warnings = append(warnings, fmt.Sprintf(text, someNames(names), stage.Title, stage.ID))
	}
	return warnings
}

// SecrecyWarnings warns of visible cases whose name or folder shows that they are not meant for students.
func (c *Config) SecrecyWarnings(parts []grader.Part) (warnings []string) {
	folders := []string{filepath.Base(c.Suites.Cases), filepath.Base(c.Suites.Extra)}
	for _, part := range parts {
		if part.Hidden {
			continue
		}
		for _, one := range part.Cases {
			folders = lists.AppendNew(folders, strings.Split(path.Dir(one.Name), "/")...)
			if seed := c.Suites.Hidden.Seed; seed != nil && strings.Contains(one.Name, fmt.Sprintf("seed-%d-", *seed)) {
				const text = "the names of visible cases show the hidden seed; generate them with another seed."
				warnings = lists.AppendNew(warnings, text)
			}
		}
	}
	if revealed := revealedCases(parts); len(revealed) > 0 {
		const text = "students get cases that are also hidden cases (%s); remove them from the visible ones, " +
			"and take a new hidden seed if students have seen them."
		warnings = append(warnings, fmt.Sprintf(text, someNames(revealed)))
	}
	for _, folder := range folders {
		if strings.EqualFold(folder, "secret") || strings.EqualFold(folder, "hidden") {
			const text = "students get the cases in the folder %q, with their answers; to hide them, move that folder " +
				"away from the visible cases, and name it as suites.hidden.dir."
			warnings = append(warnings, fmt.Sprintf(text, folder))
		}
	}
	return warnings
}

// revealedCases returns the names of the visible cases that have the input of a hidden one. A case that could not be
// varied is its own variation, and does not count.
func revealedCases(parts []grader.Part) (names []string) {
	hidden := map[string]cases.Case{}
	for _, part := range lists.Filter(parts, func(p grader.Part) bool { return p.Hidden }) {
		for _, c := range part.Cases {
			hidden[string(c.Trace.Input())] = c
		}
	}
	for _, part := range lists.Filter(parts, func(p grader.Part) bool { return !p.Hidden }) {
		for _, c := range part.Cases {
			if same, found := hidden[string(c.Trace.Input())]; found && same.VariationOf != c.Name {
				names = append(names, c.Name)
			}
		}
	}
	return names
}
