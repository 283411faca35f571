package batchcmd

import (
	"os"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/grader/class"
	"isrgrade/internal/osfile"
)

func printConfig(c *console.Console, cfg config.Config, memory *class.Memory, out string) error {
	if out != "" && memory.Settings() == nil {
		c.PrintNotes([]string{out + " has no stored settings, so these are the ones of a first run, " +
			"apart from any seed that it would draw"})
	}
	if stdout, isFile := c.Stdout.(*os.File); isFile && cfg.Suites.Hidden.Seed != nil {
		c.PrintNotes(protect(stdout))
	}
	cfg = cfg.WithOutputPenalty()
	cfg.Roster = config.Absolute(cfg.Roster)
	return cfg.Print(c.Stdout)
}

// protect keeps other users and Git from a file that the shell has made for the settings, as init does.
func protect(stdout *os.File) (notes []string) {
	osfile.MakePrivate(stdout)
	written, err := stdout.Stat()
	if err != nil || !written.Mode().IsRegular() {
		return nil
	}
	entries, _ := os.ReadDir(".") // A file in another folder cannot be found by its name.
	for _, entry := range entries {
		if named, err := entry.Info(); err != nil || !os.SameFile(written, named) {
			continue
		}
		if notes, err = export.IgnoreInGit(entry.Name()); err != nil { // The shell has emptied the file, so go on.
			notes = []string{err.Error()}
		}
	}
	return notes
}
