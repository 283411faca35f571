package moodlelogin

import (
	"fmt"
	"os"
	"slices"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
)

// Protect must be called before other people's programs run with the given settings. If those could read the stored
// tokens, it removes them, which only costs another login.
func Protect(c *console.Console, cfg config.Config) error {
	if !protectsFiles(cfg) {
		if err := closeMemory(); err != nil {
			return fmt.Errorf("close the grader's memory to the submissions: %w", err)
		}
	}
	path, err := pathOf(tokensFile)
	if err != nil || !osfile.Exists(path) || !exposesToken(cfg) {
		return nil
	}
	if err := os.Remove(osfile.RealPath(path)); err != nil {
		const text = "a submission could read your token for Moodle: %w; delete that file, and run the command again"
		return usage.Errorf(text, err)
	}
	c.PrintNotes([]string{"a submission could read the token for Moodle, so " + path + " was removed; " +
		"the next command that needs it will ask you to log in."})
	return nil
}

// protectsFiles reports whether programs are kept from the user's files. For a class, the level auto is refused unless
// it does that.
func protectsFiles(cfg config.Config) bool {
	level, err := runner.ParseLevel(cfg.Confine)
	return err == nil && (level == runner.LevelAuto || level >= runner.LevelRestricted)
}

// exposesToken reports whether a program that runs with these settings could read the stored tokens.
func exposesToken(cfg config.Config) bool {
	return !protectsFiles(cfg) || !canHide() || reachesTokens(cfg.AllowRead)
}

// reachesTokens reports whether one of the paths is the file of the tokens, or a folder above it.
func reachesTokens(paths []string) bool {
	tokens, err := pathOf(tokensFile)
	return err == nil && slices.ContainsFunc(paths, func(path string) bool {
		return osfile.Within(osfile.RealPath(tokens), osfile.RealPath(path))
	})
}
