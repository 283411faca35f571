package config

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// A submission's isrgrade.yaml never changes how it is graded. It only shows which assignment the student had.

// ReadHandedIn returns what the isrgrade.yaml in a folder of a submission says, or nil if there is no valid one that names a track.
func ReadHandedIn(folder string) *result.FolderSettings {
	cfg, err := LoadPublic(filepath.Join(folder, PublicName), "")
	if !cfg.isPublic || !slices.Contains(cfg.Named(), "track") {
		return nil
	}
	found := &result.FolderSettings{File: PublicName, Track: cfg.Track}
	if err == nil { // otherwise the file refers to others that must not be read
		named := cfg.Named()
		maps.DeleteFunc(cfg.Weights, func(id string, _ weight) bool { return !slices.Contains(named, "weights."+id) })
		found.Digests = cfg.publicDigests()
		if cfg.OutputPenalty == "" { // The default has changed, so such a file does not say what its students saw.
			delete(found.Digests, result.OutputPenaltyKey)
		}
	}
	return found
}

// PublicDigests returns what [ReadHandedIn] finds in an up-to-date students' folder.
func (c Config) PublicDigests(settings Settings) map[string]string {
	if !settings.HasVisiblePoints() {
		c.Weights = nil // the folder then has the default weights
	}
	return c.publicDigests()
}

// HasVisiblePoints reports whether any points come from cases that are not hidden.
func (s Settings) HasVisiblePoints() bool {
	return slices.ContainsFunc(s.Suite.Stages(), func(stage result.StageResult) bool { return !stage.Hidden && stage.MaxScore > 0 })
}

// publicDigests returns a digest of each public setting that does not depend on how it is written, or where its files are. It
// leaves out what cannot be read, since a student need not hand in the cases.
func (c Config) publicDigests() map[string]string {
	exercise, err := c.Exercise()
	if err != nil {
		return nil
	}
	if c.Suites.Random.Count == 0 {
		c.Suites.Random = Random{}
	}
	digests := map[string]string{}
	add := func(name string, value any) {
		text := strings.ReplaceAll(fmt.Sprint(value), "\r", "")
		digests[name] = fmt.Sprintf("%.4x", sha256.Sum256([]byte(text)))
	}
	for _, key := range Keys() {
		// Another total gives the student the same share, so it is no difference.
		if key.Has(Public) && key.Name != "weights" && key.Name != manifest.TotalKey {
			add(key.Name, c.field(key))
		}
	}
	add(editionKey, c.lowestEdition(c.Edition()))
	if !c.usesBuiltInCases() {
		add(editionKey, 0) // the edition has no effect then
	}
	weights, _ := c.weights()
	delete(weights, HiddenPart)
	for id, weight := range weights {
		add("weights."+id, weight)
	}
	limits, _ := c.limits()
	add("limits", limits)
	penalty, _ := ParsePoints(string(c.WithOutputPenalty().OutputPenalty))
	add(result.OutputPenaltyKey, penalty)
	add("dialect", exercise.DialectName())
	if c.DialectFile() != "" {
		add("dialect", exercise.Dialect.File())
	}
	for key, path := range c.CaseFolders() {
		delete(digests, key.Name)
		if found, err := LoadCases(&exercise.Track, *path); err == nil && key.Has(Public) {
			found = c.Suites.withoutWithdrawn(found, *path)
			add(key.Name, digestOfCases(found))
		}
	}
	return digests
}
