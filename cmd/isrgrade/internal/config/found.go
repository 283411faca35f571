package config

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
)

// A command without --config reads the grading.yaml of the current folder. Nobody has vouched for that file, and the
// current folder may be one that a student has handed in. This file has the limits that follow from that.

// FileName is the name of the instructor's settings file.
const FileName = "grading.yaml"

// LoadFound is like [Load], for the grading.yaml of the current folder. If the argument track names another track than
// the file does, the settings that fit only the file's own track are left out.
func LoadFound(track string) (Config, error) {
	cfg, err := Load(FileName, "")
	cfg.isFound = true
	if err != nil {
		return cfg, err
	}
	return cfg.ForTrack(track)
}

// IsEmpty reports whether the settings file has no text. A shell leaves such a file while it runs
// "batch --print-config > grading.yaml".
func (c *Config) IsEmpty() bool { return len(bytes.TrimSpace(c.file.Text)) == 0 }

// IsFound reports whether a settings file was read because it is the grading.yaml of the current folder.
func (c *Config) IsFound() bool { return c.isFound }

// CheckTrusted returns an error if a found file could be a student's, or would weaken the sandbox. The argument
// submissions is the folder of the class, or "".
func (c *Config) CheckTrusted(submissions string) error {
	reason := c.reasonToDistrust(submissions)
	if reason == "" {
		return nil
	}
	const text = `%s %s, so it is used only if you name it; if the file is yours, give --config %[1]s, ` +
		`and otherwise --config ""`
	return usage.Errorf(text, FileName, reason)
}

func (c *Config) reasonToDistrust(submissions string) string {
	folder := filepath.Dir(c.file.Name)
	_, err := os.Lstat(filepath.Join(folder, PublicName))
	switch {
	case c.lowersConfinement():
		return "lowers the confinement"
	case len(c.AllowRead) > 0:
		return "has the key allow-read"
	case submissions != "" && isAmong(c.file.Name, submissions):
		return "is among the submissions"
	case err == nil:
		return "is in a students' folder, beside an " + PublicName
	case osfile.HasOtherOwner(c.file.Name):
		return "belongs to another user"
	}
	return ""
}

// isAmong reports whether a file is inside a folder, or is a symbolic link to a file there.
func isAmong(file, folder string) bool {
	folder = osfile.RealPath(folder)
	return osfile.Within(osfile.RealPath(filepath.Dir(file)), folder) || osfile.Within(osfile.RealPath(file), folder)
}

// lowersConfinement reports whether the key confine names a level below the strongest one.
func (c *Config) lowersConfinement() bool {
	level, err := runner.ParseLevel(c.Confine)
	return err == nil && level != runner.LevelAuto && level != runner.LevelFull
}

// PublicPart returns the settings of a found file that a students' folder would get. Like those of an isrgrade.yaml,
// they may refer to nothing outside the file's folder, unless one of the flags replaces them.
func (c Config) PublicPart(flags map[string]any) (Config, error) {
	c = c.Only(Public)
	c.isPublic = true
	paths := map[string]string{"dialect": c.DialectFile()}
	for key, path := range c.CaseFolders() {
		paths[key.Name] = *path
	}
	if own, _ := flags["cases"].(string); own != "" { // see [Config.dropAddedCases]
		delete(paths, "suites.extra")
	}
	for _, key := range Keys() {
		if path := paths[key.Name]; path != "" && flags[key.Flag] == nil && !c.hasOnlyOwnFiles(path) {
			advice := fmt.Sprintf("if the file is yours, give --config %s", FileName)
			return c, c.errorAt(key.Name, advice, "%q leaves the folder of %s", path, FileName)
		}
	}
	return c, nil
}
