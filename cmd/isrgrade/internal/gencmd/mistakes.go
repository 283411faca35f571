package gencmd

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/ranking"
	"isrgrade/cmd/isrgrade/internal/usage"
)

// withMistakes returns the options with the mistakes that --mistakes names. A name is that of a mistake or a group.
// A stage's id stands alone.
func withMistakes(options gen.Options, track *cases.Track, names []string) (gen.Options, error) {
	if len(names) == 1 && track.StageIndex(names[0]) >= 0 {
		return focusedOn(options, track, names[0])
	}
	var inGroups []int
	for _, name := range names {
		if track.StageIndex(name) >= 0 {
			return options, usage.Errorf("--mistakes: the stage %s must stand alone; run gen once for each stage", name)
		}
		if named, isNamed := track.Named(strings.TrimSuffix(name, "/0")); isNamed {
			name = cmp.Or(named.Form, name)
		}
		mutations, err := track.ParseMutations(name)
		if err == nil {
			options.Mistakes = append(options.Mistakes, mutations[0].Entry)
			options.Variants = append(options.Variants, mutations[0].Variant)
			continue
		}
		group := groupOf(track, name, options.Stage)
		if group == nil {
			return options, err
		}
		inGroups = append(inGroups, group...)
	}
	for _, entry := range inGroups {
		if !slices.Contains(options.Mistakes, entry) {
			options.Mistakes = append(options.Mistakes, entry)
			options.Variants = append(options.Variants, 0)
		}
	}
	return options, nil
}

// groupOf returns the catalogue indices of the mistakes under a heading of "isrgrade mistakes", in which a hyphen may
// stand for a space. It omits those of a stage after the given one, unless that leaves none: the generator then
// explains why it refuses them.
func groupOf(track *cases.Track, name, stage string) []int {
	spaced := strings.NewReplacer("-", " ").Replace
	var all, upToStage []int
	for entry, mistake := range track.Catalogue {
		if !strings.EqualFold(spaced(mistake.Topic), spaced(name)) {
			continue
		}
		all = append(all, entry)
		if track.StageIndex(mistake.Stage) <= track.StageIndex(stage) {
			upToStage = append(upToStage, entry)
		}
	}
	if upToStage == nil {
		return all
	}
	return upToStage
}

// focusedOn returns the options for short cases that make the main mistakes of a stage cost more. If the stage has
// none, its most frequent mistake takes their place.
func focusedOn(options gen.Options, track *cases.Track, stage string) (gen.Options, error) {
	for rank, mistake := range ranking.Of(track) {
		entry := track.Find(cmp.Or(mistake.Form, mistake.ID))
		isWanted := rank < ranking.Main || options.Mistakes == nil
		if mistake.Stage == stage && isWanted && entry >= 0 && !slices.Contains(options.Mistakes, entry) {
			options.Mistakes = append(options.Mistakes, entry)
		}
	}
	if options.Mistakes == nil {
		return options, usage.Errorf("--mistakes %s: the catalogue has no mistake of that stage; give another", stage)
	}
	options.Stage, options.Focused = cmp.Or(options.Stage, stage), true
	return options, nil
}
