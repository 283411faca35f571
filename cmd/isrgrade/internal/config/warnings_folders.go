package config

import (
	"fmt"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader"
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
