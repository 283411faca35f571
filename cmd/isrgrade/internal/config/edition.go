package config

import (
	"fmt"

	"isrgrade/cases"
	"isrgrade/internal/yamlfile"
)

// The key suites.edition works like the go line of go.mod. Without a settings file, the newest edition of the built-in
// cases applies. A file without the key is older than editions, and has edition 1. What is written from such a file
// lacks the key too, so that releases without editions can read it.

const editionKey = "suites.edition"

// edition returns the number of the configured edition.
func (s *Suites) edition() int { return max(1, s.Edition) }

// editionInUse is like edition, but returns 0 if a folder of cases replaces the built-in ones.
func (s *Suites) editionInUse() int {
	if s.Cases != "" {
		return 0
	}
	return s.edition()
}

// defaultEdition returns the value of the key if there is no settings file. A track with one edition needs no key.
func defaultEdition(track *cases.Track) int { return len(track.Editions) }

// inEdition returns the track with the cases of the configured edition.
func (c *Config) inEdition(track cases.Track) (cases.Track, error) {
	isGiven := c.Suites.Edition != 0 || c.file.Root().Get("suites").Get("edition").Text == "0"
	newest := track.NewestEdition()
	if !isGiven || 1 <= c.Suites.Edition && c.Suites.Edition <= newest {
		return track.InEdition(c.Suites.edition()), nil
	}
	advice := fmt.Sprintf("give a number from 1 to %d; a later edition needs a later release of isrgrade", newest)
	if newest == 1 {
		advice = "it has only edition 1, so remove the key"
	}
	return track, c.errorAt(editionKey, advice, "the exercise %s has no edition %d", track.ID, c.Suites.Edition)
}

// EditionAdvice returns a note for the instructor if the settings have an old edition only because they name none.
func (c *Config) EditionAdvice() []string {
	track, _ := FindTrack(c.Track)
	if c.Suites.Edition != 0 || c.Suites.Cases != "" || track.NewestEdition() == 1 {
		return nil
	}
	const text = "these settings have edition 1 of the cases; for fairer grades, " +
		"a new assignment should use edition %d (the key %s)"
	return []string{fmt.Sprintf(text, track.NewestEdition(), editionKey)}
}

// KeepStoredEdition sets the edition to that of the cases that the output folder has stored, because those are the ones
// that grade. Call it after [Config.Settings]. It returns a note if that changes the edition, and else the advice of
// [Config.EditionAdvice].
func (c *Config) KeepStoredEdition() []string {
	store := c.Suites.Store
	wanted := c.Suites.edition()
	if store.edition == 0 || store.edition == wanted {
		return c.EditionAdvice()
	}
	c.Suites.Edition = store.edition
	if store.edition == 1 {
		c.Suites.Edition = 0
	}
	const text = "%s keeps its stored cases, which are of edition %d; to grade with edition %d, " +
		"next run batch with a new output folder, and then merge this one into it to keep your decisions"
	return []string{fmt.Sprintf(text, store.Out, store.edition, wanted)}
}

// editionOf returns the edition of the built-in cases that an output folder has stored. Cases that match no edition are
// from before the first one was fixed, and count as that one.
func editionOf(track *cases.Track, stored []cases.Case) int {
	for n := track.NewestEdition(); n > 1; n-- {
		edition := track.InEdition(n)
		if found, err := edition.BuiltIn(); err == nil && digestOfCases(found) == digestOfCases(stored) {
			return n
		}
	}
	return 1
}

// KeepExportedEdition takes the edition from the text of an earlier export's settings, unless a settings file is given
// or the track has changed. An update thus does not change the cases of a running assignment.
func (c *Config) KeepExportedEdition(text []byte) {
	file, err := yamlfile.New(PublicName, text, "")
	if err != nil || len(text) == 0 || c.base != FromDefault {
		return
	}
	if last, err := load(file, ""); err == nil && last.Track == c.Track {
		c.Suites.Edition = last.Suites.Edition
	}
}

// dropEditionOfOtherTrack removes the edition if the flag --track has replaced the track to which it belongs.
func (c *Config) dropEditionOfOtherTrack() {
	if c.hasFile() && c.Track != c.TrackWithoutFlag() {
		c.Suites.Edition = 0
	}
}
