package gen

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// LaterRules returns the catalogue indices of the mistakes that a stage's cases must not expose,
// because each of them merely omits a rule of a later stage. The result is empty for the last stage
// and for an unknown stage.
func LaterRules(track *cases.Track, stage string) []int {
	at := track.StageIndex(stage)
	if at < 0 {
		return nil
	}
	var later []int
	for _, other := range track.Stages[at+1:] {
		for _, missing := range other.LeftOut {
			if entry := track.Find(missing); entry >= 0 && !slices.Contains(track.Stages[at].Spares, missing) {
				later = append(later, entry)
			}
		}
	}
	return later
}

// taughtUpTo returns the catalogue indices of the mistakes up to and including a stage,
// or all of them for "".
func taughtUpTo(track *cases.Track, stage string) []int {
	var entries []int
	for entry := range track.Catalogue {
		if stage == "" || !isLater(track, track.Catalogue[entry].Stage, stage) {
			entries = append(entries, entry)
		}
	}
	return entries
}

func isLater(track *cases.Track, stage, than string) bool {
	return track.StageIndex(stage) > track.StageIndex(than)
}

// taught describes the restrictions that a stage places on a generated trace.
type taught struct {
	// noVerbs lists the commands that only later stages introduce, as indices into Grammar.Verbs.
	noVerbs []int
	// Each element of this list is a mistake that consists of omitting a rule of a later stage.
	without []reference.Mutation
	// choices lists alternative rules that also count as correct, because the trace format in use
	// leaves some behaviour unspecified; see [cases.OpenPoints].
	choices []reference.Mutation
}

func taughtAt(track *cases.Track, stage string) taught {
	var allowed taught
	if track.Open != nil {
		allowed.choices = track.Open.Choices
	}
	if stage == "" {
		return allowed
	}
	for i, verb := range track.Grammar.Verbs {
		for _, later := range track.Stages[track.StageIndex(stage)+1:] {
			if slices.Contains(later.Verbs, verb.Name) {
				allowed.noVerbs = append(allowed.noVerbs, i)
			}
		}
	}
	for _, entry := range LaterRules(track, stage) {
		allowed.without = append(allowed.without, reference.Mutation{Entry: entry})
	}
	return allowed
}
