package play

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// withAllMistakes returns a copy of the track for the quiz, which compares answers with each mistake of the catalogue.
// In the copy, the catalogue ends with the mistakes that only their effect defines.
func withAllMistakes(track *cases.Track) *cases.Track {
	catalogue := slices.Concat(track.Catalogue, track.EffectOnly)
	newSimulator := func(mutations ...reference.Mutation) reference.Simulator {
		mutations = slices.Clone(mutations)
		for i := range mutations {
			mutations[i].Entry = track.EntryOf(catalogue[mutations[i].Entry].ID)
		}
		return track.NewSimulator(mutations...)
	}
	all := *track
	all.Model = &reference.Model{Grammar: track.Grammar, Catalogue: catalogue, NewSimulator: newSimulator}
	return &all
}
