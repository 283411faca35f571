package config

import (
	"fmt"
	"path/filepath"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/grader/class/store/folder"
	"isrgrade/reference"
)

// The key suites.edition works like the go line of go.mod. Everything that isrgrade writes has it. A file without the
// key leaves the choice to [Config.resolveEdition], unless it is older than editions.

const editionKey = "suites.edition"

// Edition returns the number of the edition.
func (c *Config) Edition() int {
	if c.Suites.Edition == nil {
		return cases.NewestEdition
	}
	return *c.Suites.Edition
}

// namesEdition reports whether the settings file has a value for the key.
func (c *Config) namesEdition() bool { return c.file.Root().Get("suites").Get("edition").Text != "" }

// predatesEditions reports whether a file without the key is taken for one that an older release wrote, and so has
// edition 1. The file of init had a hidden seed. Exports, stored settings and --print-config spell out every setting,
// also those that nobody writes by hand.
func (c *Config) predatesEditions() bool {
	named := c.Named()
	lacks := func(path string) bool { return !slices.Contains(named, path) }
	isComplete := !slices.ContainsFunc([]string{"track", "strict", "limits.stderr", "limits.processes"}, lacks)
	return isComplete || c.Suites.Hidden.Seed != nil || filepath.Base(c.file.Name) == PublicName
}

// usesBuiltInCases reports false if a folder of cases replaces the built-in ones. The edition then has no effect.
func (c *Config) usesBuiltInCases() bool { return c.Suites.Cases == "" }

// EditionInUse returns the value of [result.Identity.Edition].
func (c *Config) EditionInUse() int {
	if !c.usesBuiltInCases() {
		return 0
	}
	return c.Edition()
}

// resolveEdition is the part of [Resolve] that returns the value of the key, and its origin.
func (c *Config) resolveEdition(in Inputs) (*int, Origin) {
	wanted, origin := *c, c.base
	switch {
	case c.Suites.Edition != nil:
	case in.Exported != nil:
		wanted.Suites.Edition, origin = new(in.Exported.Edition()), FromExport
	default:
		wanted.Suites.Edition, origin = new(cases.NewestEdition), FromDefault
	}
	switch stored := in.Last.Edition; {
	case stored == 0 || wanted.checkEdition() != nil: // [Config.Validate] must see a wrong number
		return wanted.Suites.Edition, origin
	case wanted.hasCasesOf(stored):
		return wanted.Suites.Edition, FromStoredCases
	default:
		return &stored, FromStoredCases
	}
}

// checkEdition returns an error if the settings name an edition that does not exist.
func (c *Config) checkEdition() error {
	if 1 <= c.Edition() && c.Edition() <= cases.NewestEdition {
		return nil
	}
	const advice = "give a number from 1 to %d; a later edition needs a later release of isrgrade"
	return c.errorAt(editionKey, fmt.Sprintf(advice, cases.NewestEdition),
		"the exercise %s has no edition %d", c.Track, c.Edition())
}

// lowestEdition returns the lowest edition with the same cases as the given one in the configured track.
func (c *Config) lowestEdition(edition int) int {
	track, _ := FindTrack(c.Track)
	return track.LowestEdition(edition)
}

// hasCasesOf reports whether the configured edition has the same cases as the given one.
func (c *Config) hasCasesOf(edition int) bool {
	return c.lowestEdition(c.Edition()) == c.lowestEdition(edition)
}

// HasOtherEditionThan reports whether the edition gives two configurations other cases of the same track. A file that
// leaves the choice open agrees with every edition.
func (c *Config) HasOtherEditionThan(other *Config) bool {
	isComparable := c.Track == other.Track && c.usesBuiltInCases() && other.usesBuiltInCases()
	return isComparable && c.Suites.Edition != nil && other.Suites.Edition != nil && !c.hasCasesOf(other.Edition())
}

// HasNewestCases reports whether the built-in cases are those that a command without settings uses.
func (c *Config) HasNewestCases() bool { return c.hasCasesOf(cases.NewestEdition) }

// StoredEdition returns the value of [LastRun.Edition] for the output folder out. Of cfg, only the track and the
// dialect matter. It ignores damaged cases, which [CaseStore] reports.
func StoredEdition(out string, cfg Config) int {
	newest, found := FindTrack(cfg.Track)
	if out == "" || !found || !cfg.usesBuiltInCases() {
		return 0
	}
	// The cases are stored in the dialect of their run, which may not be the configured one.
	for _, name := range []string{cfg.Dialect, reference.Handout, dialect.Course} {
		track, err := dialect.Open(newest, name)
		if err != nil {
			continue
		}
		if stored, _ := folder.Folder(out).Cases(storageKey(&track, builtInOrigin), &track); stored != nil {
			return editionOf(&track, stored)
		}
	}
	return 0
}

// editionOf returns the lowest edition that has the stored cases. Cases that match no edition are from before the
// first one was fixed, and count as that one.
func editionOf(track *cases.Track, stored []cases.Case) int {
	digest := digestOfCases(stored)
	for n := track.LowestEdition(cases.NewestEdition); n > 1; n = track.LowestEdition(n - 1) {
		edition := track.InEdition(n)
		if found, err := edition.BuiltIn(); err == nil && digestOfCases(found) == digest {
			return n
		}
	}
	return 1
}

// OfEdition returns the default settings of a track with the cases of an edition.
func OfEdition(track string, edition int) *Config {
	cfg, _ := Load("", track) // An unknown track only keeps the edition from being compared.
	cfg.Suites.Edition = &edition
	return &cfg
}
