package config

import (
	"fmt"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
)

// A Release is a release of isrgrade, identified by the second number of its version.
type Release int

func (r Release) String() string { return fmt.Sprintf("1.%d.0", int(r)) }

// Release 1.17.0 introduced editions. It had edition 1, and edition 2 only for the default track.
const (
	firstWithEditions       Release = 17
	firstWithSharedEditions Release = 18
)

// releaseForEdition returns the first release that accepts the key suites.edition with its present value.
func (c *Config) releaseForEdition() Release {
	if c.Edition() == 1 || c.Edition() == 2 && c.Track == tracks.Default {
		return firstWithEditions
	}
	return firstWithSharedEditions
}

// NeededRelease returns the first release that can read the settings, and the key that needs it. It returns 0 if they
// have no key with a [Key.Since].
func (c *Config) NeededRelease() (needed Release, name string) {
	for _, key := range Keys() {
		since := key.Since
		if key.Name == editionKey {
			since = c.releaseForEdition()
		}
		if since > needed && !c.field(key).IsZero() {
			needed, name = since, key.Name
		}
	}
	return needed, name
}

// DefaultsOf returns the settings with which a release checks a program of a track if it finds no settings file.
func DefaultsOf(release Release, track string) *Config {
	switch {
	case release < firstWithEditions:
		return OfEdition(track, 1)
	case release == firstWithEditions:
		return OfEdition(track, 2)
	}
	return OfEdition(track, cases.NewestEdition)
}

// OfEdition returns the default settings of a track with the cases of an edition.
func OfEdition(track string, edition int) *Config {
	cfg, _ := Load("", track) // An unknown track only keeps the edition from being compared.
	cfg.Suites.Edition = &edition
	return &cfg
}
