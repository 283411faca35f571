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
	"isrgrade/grader"
	"isrgrade/grader/class"
)

// An output folder stores the settings, the roster and the overrides of its last run, which class.Memory
// reads. This file combines them with the command line, so that a later run need not repeat them.

// storedSettings is the JSON form in which an output folder stores how it was graded.
type storedSettings struct {
	Track     string   `json:"track"`
	Config    string   `json:"config"`           // in the format of grading.yaml
	Locate    bool     `json:"locate,omitempty"` // whether to search for the faulty line
	AllowRead []string `json:"allow_read,omitempty"`
}

// hasGradingFlags reports whether the command line says how to grade. It then replaces the settings of
// the last run. Any other flag, such as --show or --confine, changes just its own setting.
func hasGradingFlags(ctx *cli.Context) bool {
	return ctx.String("config") != "" ||
		slices.ContainsFunc([]string{"track", "dialect", "cases", "hidden", "hidden-seed", "random", "seed", "strict", "timeout"}, ctx.IsSet)
}

// batchConfig returns the configuration that the command line gives, or else that of the last run.
func batchConfig(ctx *cli.Context, memory *class.Memory) (config.Config, error) {
	if hasGradingFlags(ctx) || memory.Settings() == nil {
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
	if defaults, _ := config.Load("", ""); !cfg.SameGrading(defaults) || stored.Locate {
		memory.Notes = append(memory.Notes, fmt.Sprintf("keeping the settings of the last run; isrgrade batch --print-config -o %s shows them", out))
	}
	applyFlags(ctx, &cfg)
	_, err = cfg.Validate()
	return cfg, errors.Join(err, stored.setFlags(ctx, memory.Site()))
}

// setFlags gives their stored values to the flags that have no key in grading.yaml, unless they are set.
func (s storedSettings) setFlags(ctx *cli.Context, site string) (err error) {
	// Drop the paths that do not exist here: another machine may have graded a shard and stored them.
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

// settingsToStore returns the storedSettings of this run, as JSON.
func settingsToStore(ctx *cli.Context, cfg config.Config) ([]byte, error) {
	text, err := cfg.Stored()
	if err != nil {
		return nil, err
	}
	return json.Marshal(storedSettings{Track: cfg.Track, Config: text, Locate: ctx.Bool("locate"), AllowRead: allowedPaths(ctx)})
}

// allowedPaths returns the values of --allow-read as absolute paths, so that they hold in any folder.
func allowedPaths(ctx *cli.Context) []string {
	var paths []string
	for _, path := range ctx.StringSlice("allow-read") {
		paths = append(paths, config.Absolute(path))
	}
	return paths
}

// studentRecords is what the instructor says about the students of a class.
type studentRecords struct {
	roster    *class.Roster      // nil without a roster
	unmatched *grader.RosterGaps // students without a submission, and submissions without a student
	overrides class.Overrides    // the instructor's manual changes to grades
}

// matchStudents matches the submissions with the roster and the overrides. Without a roster or without
// --config, it reuses the roster or the overrides of the last run. The flag --roster "" discards that
// roster.
func matchStudents(ctx *cli.Context, cfg config.Config, memory *class.Memory, found class.Class) (s studentRecords, err error) {
	if cfg.Roster != "" || !ctx.IsSet("roster") {
		if s.roster, err = memory.Roster(cfg.Roster); err != nil {
			if !ctx.IsSet("roster") && cfg.Roster != "" {
				err = fmt.Errorf("%s: %w", cfg.Where("roster"), err)
			}
			return s, err
		}
		if s.roster != nil {
			s.unmatched = s.roster.Join(found.Entries) // also gives the submissions their students' names
		} else {
			s.unmatched = memory.RestoreNames(found.Entries) // uses the names that the last run stored
		}
	}
	s.unmatched = class.TellTyped(found.Typed, s.roster, s.unmatched) // adds those who typed text instead of uploading files
	if ctx.String("config") == "" {
		s.overrides, err = memory.KeepOverrides(found.Entries)
		return s, err
	}
	s.overrides, err = memory.ResolveOverrides(cfg.Overrides, found.Entries, s.roster, s.unmatched)
	memory.NoteChanges(s.overrides, found.Entries) // adds a note for each override that differs from the last run
	return s, err
}
