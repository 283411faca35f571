package config

import (
	"cmp"

	"isrgrade/cases"
)

// A Release is a release of isrgrade, identified by the first two numbers of its version.
type Release struct{ Major, Minor int }

// Compare returns -1, 0 or 1 if r is older than other, the same, or newer.
func (r Release) Compare(other Release) int {
	return cmp.Or(cmp.Compare(r.Major, other.Major), cmp.Compare(r.Minor, other.Minor))
}

// DefaultsOf returns the settings with which a release checks a program of a track if it finds no settings file.
func DefaultsOf(release Release, track string) *Config {
	firstWithEditions := Release{1, 17} // its newest was edition 2
	switch release.Compare(firstWithEditions) {
	case -1:
		return OfEdition(track, 1)
	case 0:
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
