package setup

import (
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
)

// storedSettings is the JSON form in which an output folder stores how it was graded.
type storedSettings struct {
	Track  string `json:"track"`
	Config string `json:"config"` // in the format of grading.yaml
	// Release 1.3.0 stored the next two settings here, and not in Config. They are read only to open its output folders.
	Locate    bool     `json:"locate,omitempty"`
	AllowRead []string `json:"allow_read,omitempty"`
}

// LastConfig returns the configuration of the last run in the output folder out.
func LastConfig(out string, memory *class.Memory) (config.Config, error) {
	var stored storedSettings
	if err := json.Unmarshal(memory.Settings(), &stored); err != nil {
		return config.Config{}, usage.Errorf("the settings stored in %s are damaged (%v); give --config or the flags of the first run", out, err)
	}
	cfg, err := config.LoadStored("the settings stored in "+out, stored.Track, stored.Config)
	cfg.Show, cfg.Site = cmp.Or(string(memory.Show()), cfg.Show), memory.Site()
	cfg.Locate, cfg.AllowRead = cfg.Locate || stored.Locate, append(cfg.AllowRead, stored.AllowRead...)
	return cfg, err
}

// reusableLastConfig is like LastConfig, but checks the stored paths against this machine, so that a new run can use the
// settings. It fails if the dialect file is gone, and drops the paths of allow-read that do not exist.
func reusableLastConfig(out string, memory *class.Memory) (config.Config, error) {
	cfg, err := LastConfig(out, memory)
	if err != nil {
		return cfg, err
	}
	if _, err := os.Stat(cfg.DialectFile()); cfg.DialectFile() != "" && errors.Is(err, fs.ErrNotExist) {
		return cfg, usage.Errorf("%s was graded in the dialect %s, which is gone; restore that file, or give all settings again", out, cfg.DialectFile())
	}
	// Drop the paths that do not exist here: another machine may have graded a shard and stored them.
	cfg.AllowRead = slices.DeleteFunc(cfg.AllowRead, func(path string) bool { _, err := os.Stat(path); return err != nil })
	return cfg, nil
}

// SettingsToStore returns the storedSettings of this run, as JSON.
func SettingsToStore(cfg config.Config) ([]byte, error) {
	text, err := cfg.Stored()
	if err != nil {
		return nil, err
	}
	return json.Marshal(storedSettings{Track: cfg.Track, Config: text})
}

// ReadGradebook reads the results from path, which is an output folder or the results.json in it. It first rewrites the
// reports if a decide command was interrupted there. It also checks whether the settings file has changed since the last
// run.
func ReadGradebook(path string) (class.Gradebook, error) {
	out := path
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		out = filepath.Dir(path)
	}
	if err := class.Recover(out, config.FindTrack); err != nil {
		return class.Gradebook{}, err
	}
	book, err := class.ReadGradebook(path)
	book.RecheckConfig(config.Recheck)
	return book, err
}
