package config

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/textfmt"
)

// Without hidden cases, a table of the visible answers gets all points. So a new output folder or autograder for
// Gradescope has the hidden variations of "isrgrade init" even without a settings file. It then gets a random seed,
// the default seed, which no file stores. Later outputs in the same folder take that seed, so that their grades agree.

// NewSeed returns a secret seed for hidden cases. It fits into a signed integer, which every reader of YAML has.
func NewSeed() uint64 {
	var random [8]byte
	_, _ = rand.Read(random[:]) // It never fails.
	return binary.LittleEndian.Uint64(random[:]) >> 1
}

// ChoosesCases reports whether a settings file or a flag says which cases are graded. The flag --seed does not, because
// it has no effect without --random.
func (in Inputs) ChoosesCases() bool {
	return in.File != nil || slices.ContainsFunc(Keys(), func(key Key) bool {
		return strings.HasPrefix(key.Name, "suites.") && key.Flag != "seed" && in.Flags[key.Flag] != nil
	})
}

// applyDefaultSeed is the part of [Resolve] that adds the hidden variations of [Inputs.DefaultSeed] to the defaults.
func (c *Config) applyDefaultSeed(in Inputs) {
	if in.DefaultSeed == nil || c.base != FromDefault {
		return
	}
	c.Suites.Hidden = Hidden{Seed: in.DefaultSeed, Vary: true}
	c.origins[manifest.HiddenSeed] = FromNewSeed
	c.seedSource = in.SeedSource
	if in.Exported != nil {
		c.origins[manifest.HiddenSeed] = FromExport
	}
}

// HasNewSeed reports whether this command has drawn the hidden seed, or taken it from another output.
func (c *Config) HasNewSeed() bool { return c.Origin(manifest.HiddenSeed) == FromNewSeed }

// NewSeedNotes returns a note if [Config.HasNewSeed]. The argument place names the output of the command.
func (c *Config) NewSeedNotes(place string) []string {
	if !c.HasNewSeed() {
		return nil
	}
	seed := "a new secret seed that is kept in " + place
	if c.seedSource != "" {
		seed = "the secret seed of " + c.seedSource
	}
	const text = "there is no %s, so each case gets a hidden variation, from %s"
	return []string{fmt.Sprintf(text, FileName, textfmt.Visible(seed))}
}

// ChangeOfSeed returns a note if the settings give an autograder another hidden seed than it had, or none.
func (c *Config) ChangeOfSeed(exported *Config) []string {
	if exported == nil {
		return nil
	}
	before, now := exported.Suites.Hidden.Seed, c.Suites.Hidden.Seed
	if before == nil || now != nil && *before == *now {
		return nil
	}
	return []string{"these settings lack the hidden seed of the earlier export, so the hidden cases differ, " +
		"and scores may change"}
}
