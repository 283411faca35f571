package config

import (
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/cases"
	"isrgrade/internal/osfile"
)

// This file handles the random cases that the flags of a check ask for. Their names have the seed, but the cases also
// depend on the count and the stage, so the cache remembers those of the last check.

const lastRandomFormat = "%d %d %q\n"

func lastRandomFile(track *cases.Track) string { return CacheFile("last-random-" + track.ID + ".txt") }

// ForLocalCheck limits the cases to the rules of the last of the named stages, and remembers them for [LastRandom].
func (r *Random) ForLocalCheck(track *cases.Track, stageNames []string) {
	for _, name := range stageNames {
		if stages, err := ChooseStages(track, []string{name}); err == nil { // The caller reports a wrong name.
			r.stage = max(r.stage, stages[0])
		}
	}
	// Without the file, other commands only fail to find these cases by name.
	if file := lastRandomFile(track); file != "" && os.MkdirAll(filepath.Dir(file), 0o700) == nil {
		_ = osfile.WriteFile(file, fmt.Appendf(nil, lastRandomFormat, r.Seed, r.Count, r.stage), 0o600)
	}
}

// LastRandom returns the random cases of the last check that had any. Their count is 0 if they are not known.
func LastRandom(track *cases.Track) (r Random) {
	text, _ := os.ReadFile(lastRandomFile(track))
	if _, err := fmt.Sscanf(string(text), lastRandomFormat, &r.Seed, &r.Count, &r.stage); err != nil {
		return Random{}
	}
	return r
}
