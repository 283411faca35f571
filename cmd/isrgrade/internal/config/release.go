package config

import (
	"isrgrade/cases"
)

// A Release is a release of isrgrade, identified by the second number of its version.
type Release int

// firstWithEditions is the release that introduced editions. Its newest was edition 2.
const firstWithEditions Release = 17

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
