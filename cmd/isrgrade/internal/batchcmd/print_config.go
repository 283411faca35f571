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
		c.PrintNotes([]string{out + " has no stored settings, so these are the ones of a first run"})
	}
	if cfg.Suites.Hidden.Seed != nil && isRestoring(c) {
		// The shell has made the file with the usual mode, but it is as secret as the one of init.
		osfile.MakePrivate(config.FileName)
		notes, err := export.IgnoreInGit(config.FileName)
		if err != nil { // The shell has emptied the file, so it must be written all the same.
			notes = []string{err.Error()}
		}
		c.PrintNotes(notes)
	}
	cfg = cfg.WithOutputPenalty()
	cfg.Roster = config.Absolute(cfg.Roster)
	return cfg.Print(c.Stdout)
}

// isRestoring reports whether standard output is the empty grading.yaml of the current folder.
func isRestoring(c *console.Console) bool {
	stdout, isFile := c.Stdout.(*os.File)
	if !isFile {
		return false
	}
	written, err := stdout.Stat()
	named, nameErr := os.Stat(config.FileName)
	return err == nil && nameErr == nil && os.SameFile(written, named) && written.Size() == 0
}
