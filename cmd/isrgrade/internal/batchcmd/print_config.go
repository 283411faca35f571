package batchcmd

import (
	"os"
	"slices"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/osfile"
)

func printConfig(c *console.Console, cfg config.Config, state *session.StoredState, out string) error {
	if out != "" && state.Settings() == nil {
		c.PrintNotes([]string{out + " has no stored settings, so these are the ones of a first run, " +
			"apart from any seed that it would draw"})
	}
	cfg.Roster = config.Absolute(cfg.Roster)
	if stdout, isFile := c.Stdout.(*os.File); isFile {
		name := nameInCurrentFolder(stdout)
		if name != "" {
			cfg.MakePathsRelative()
		}
		if cfg.Suites.Hidden.Seed != nil {
			c.PrintNotes(protect(stdout, name))
		}
	}
	chosen := cfg.Explicit()
	if cfg.KeepsLastRun() {
		last, _ := folder.Folder(out).Manifest() // The settings have just been read from it.
		chosen = last.Named
	}
	return cfg.PrintEditable(c.Stdout, slices.Contains(chosen, config.OwnWeightKey))
}

// nameInCurrentFolder returns the name of the file that the shell has made for the settings. It returns "" if there is
// none, or if it is in another folder, where it cannot be found.
func nameInCurrentFolder(stdout *os.File) string {
	written, err := stdout.Stat()
	if err != nil || !written.Mode().IsRegular() {
		return ""
	}
	entries, _ := os.ReadDir(".")
	for _, entry := range entries {
		if named, err := entry.Info(); err == nil && os.SameFile(written, named) {
			return entry.Name()
		}
	}
	return ""
}

// protect keeps other users from the file with the settings, as init does, and also Git if its name is known.
func protect(stdout *os.File, name string) []string {
	osfile.MakePrivate(stdout)
	if name == "" {
		return nil
	}
	notes, err := export.IgnoreInGit(name)
	if err != nil { // The shell has emptied the file, so go on.
		return []string{err.Error()}
	}
	return notes
}
