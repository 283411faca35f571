package config

import (
	"fmt"
	"io"
	"maps"
	"path/filepath"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/grader/result"
)

// The output of --print-config, or the file in an autograder, can replace a lost settings file. So it must react to an
// edit as that file would.

// OwnWeightKey is the weight of the cases outside the stages.
const OwnWeightKey = "weights." + cases.OwnStage

// PrintEditable is like [Config.Print], but a default that depends on another key is only a comment, so that it still
// follows that key. Stored settings have a number for [OwnWeightKey] even if nobody chose it, which hasOwnWeight tells.
func (c Config) PrintEditable(w io.Writer, hasOwnWeight bool) error {
	if !hasOwnWeight && c.Suites.Extra == "" && c.Weights[cases.OwnStage] == weightOf(ownWeight) {
		c.Weights = maps.Clone(c.Weights)
		delete(c.Weights, cases.OwnStage)
	}
	if err := c.Print(w); err != nil || c.OutputPenalty != "" {
		return err
	}
	const comment = "# %s: %s # the default, which depends on strict\n"
	_, err := fmt.Fprintf(w, comment, result.OutputPenaltyKey, c.WithOutputPenalty().OutputPenalty)
	return err
}

// MakePathsRelative shortens the absolute paths that are inside the current folder, for a settings file in that folder.
// A copy of the folder then uses its own cases, dialect file and roster.
func (c *Config) MakePathsRelative() {
	paths := []*string{&c.Roster, &c.Dialect}
	for _, path := range c.CaseFolders() {
		paths = append(paths, path)
	}
	for _, path := range paths {
		inside, err := filepath.Rel(Absolute("."), *path)
		if err == nil && filepath.IsLocal(inside) && !dialect.IsName(inside) {
			*path = filepath.ToSlash(inside)
		}
	}
}
