package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
)

// storedSettings is how an output folder remembers the way it was graded.
type storedSettings struct {
	Track     string   `json:"track"`
	Config    string   `json:"config"` // in the format of grading.yaml
	Locate    bool     `json:"locate,omitempty"`
	AllowRead []string `json:"allow_read,omitempty"`
}

// statesSettings reports whether the command line says how to grade. It then replaces the settings of
// the last run. Any other flag, such as --show or --confine, changes just its own setting.
func statesSettings(ctx *cli.Context) bool {
	return ctx.String("config") != "" ||
		slices.ContainsFunc([]string{"track", "dialect", "cases", "hidden", "hidden-seed", "random", "seed", "strict", "timeout"}, ctx.IsSet)
}

// batchConfig returns the configuration that the command line states, or else that of the last run.
func batchConfig(ctx *cli.Context, memory *class.Memory) (config.Config, error) {
	if statesSettings(ctx) || memory.Settings() == nil {
		return readConfig(ctx)
	}
	out := ctx.String("output")
	var stored storedSettings
	if err := json.Unmarshal(memory.Settings(), &stored); err != nil {
		return config.Config{}, usage.Errorf("the settings stored in %s are damaged (%v); give --config or the flags of the first run", out, err)
	}
	cfg, err := config.LoadStored("the settings stored in "+out, stored.Track, stored.Config)
	if err != nil {
		return cfg, err
	}
	if _, err := os.Stat(cfg.DialectFile()); cfg.DialectFile() != "" && errors.Is(err, fs.ErrNotExist) {
		return cfg, usage.Errorf("%s was graded in the dialect %s, which is gone; restore that file, or give all settings again", out, cfg.DialectFile())
	}
	cfg.Show = cmp.Or(string(memory.Show()), cfg.Show)
	if defaults, _ := config.Load("", ""); !cfg.GradesLike(defaults) || stored.Locate {
		memory.Notes = append(memory.Notes, fmt.Sprintf("keeping the settings of the last run; isrgrade batch --print-config -o %s shows them", out))
	}
	applyFlags(ctx, &cfg)
	_, err = cfg.Check()
	return cfg, errors.Join(err, stored.setFlags(ctx, memory.Site()))
}

// setFlags gives their stored values to the flags that have no key in grading.yaml, unless they are set.
func (s storedSettings) setFlags(ctx *cli.Context, site string) (err error) {
	// The path may be that of another machine, which graded a shard.
	existing := slices.DeleteFunc(s.AllowRead, func(path string) bool { _, err := os.Stat(path); return err != nil })
	for flag, values := range map[string][]string{"locate": {fmt.Sprint(s.Locate)}, "allow-read": existing, "site": {site}} {
		if ctx.IsSet(flag) {
			continue
		}
		for _, value := range values {
			err = errors.Join(err, ctx.Set(flag, value))
		}
	}
	return err
}

// settingsToStore returns the value of [class.Plan.Settings].
func settingsToStore(ctx *cli.Context, cfg config.Config) ([]byte, error) {
	text, err := cfg.Stored()
	if err != nil {
		return nil, err
	}
	return json.Marshal(storedSettings{cfg.Track, text, ctx.Bool("locate"), allowedPaths(ctx)})
}

// allowedPaths returns the values of --allow-read as absolute paths, so that they hold in any folder.
func allowedPaths(ctx *cli.Context) []string {
	var paths []string
	for _, path := range ctx.StringSlice("allow-read") {
		paths = append(paths, config.Absolute(path))
	}
	return paths
}
