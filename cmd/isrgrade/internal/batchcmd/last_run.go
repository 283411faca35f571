package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

// An output folder stores the settings, the roster and the overrides of its last run, which class.Memory
// reads. This file combines them with the command line, so that a later run need not repeat them.

// storedSettings is the JSON form in which an output folder stores how it was graded.
type storedSettings struct {
	Track  string `json:"track"`
	Config string `json:"config"` // in the format of grading.yaml
	// Release 1.3.0 stored the next two settings here, and not in Config. They are read only to open its output folders.
	Locate    bool     `json:"locate,omitempty"`
	AllowRead []string `json:"allow_read,omitempty"`
}

// isGradingFlag reports whether a flag says how to grade, as --track does.
func isGradingFlag(name string) bool {
	return slices.ContainsFunc(config.Keys(), func(key config.Key) bool { return key.Flag == name && key.Has(config.AffectsGrades) })
}

// hasGradingFlags reports whether the command line has --config or a flag that says how to grade. Such a run of batch does
// not reuse the settings that the last run stored in the output folder.
func hasGradingFlags(ctx *cli.Context) bool {
	return ctx.String("config") != "" || slices.ContainsFunc(ctx.LocalFlagNames(), isGradingFlag)
}

// lastConfig returns the configuration of the last run in the output folder out.
func lastConfig(out string, memory *class.Memory) (config.Config, error) {
	var stored storedSettings
	if err := json.Unmarshal(memory.Settings(), &stored); err != nil {
		return config.Config{}, usage.Errorf("the settings stored in %s are damaged (%v); give --config or the flags of the first run", out, err)
	}
	cfg, err := config.LoadStored("the settings stored in "+out, stored.Track, stored.Config)
	cfg.Show, cfg.Site = cmp.Or(string(memory.Show()), cfg.Show), memory.Site()
	cfg.Locate, cfg.AllowRead = cfg.Locate || stored.Locate, append(cfg.AllowRead, stored.AllowRead...)
	return cfg, err
}

// keepsLastSettings reports whether a run takes its settings from the output folder.
func keepsLastSettings(ctx *cli.Context, memory *class.Memory) bool {
	return !hasGradingFlags(ctx) && memory.Settings() != nil
}

// reusableLastConfig is like lastConfig, but checks the stored paths against this machine, so that a new run can use the
// settings. It fails if the dialect file is gone, and drops the paths of allow-read that do not exist.
func reusableLastConfig(out string, memory *class.Memory) (config.Config, error) {
	cfg, err := lastConfig(out, memory)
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

// settingsNotes returns the notes that batch prints about its settings before it grades. They say which settings are kept
// from the last run, that the hidden seed has changed, or that the current folder has a grading.yaml that this run does not
// read.
func settingsNotes(ctx *cli.Context, cfg config.Config, memory *class.Memory, stated class.Stated) ([]string, error) {
	var notes []string
	out := report.ShellWord(ctx.String("output"))
	kept, err := keptSettings(ctx, cfg)
	if len(kept) > 0 && keepsLastSettings(ctx, memory) {
		notes = append(notes, fmt.Sprintf("keeping the settings of the last run (%s); isrgrade batch --print-config -o %s shows them", strings.Join(kept, ", "), out))
	}
	if stated.ChangesSeed() {
		notes = append(notes, fmt.Sprintf("the hidden seed differs from that of the last run in %s, so the hidden cases differ, and scores may change", out))
	}
	if unread := unreadByBatch(ctx, cfg, memory); unread != "" {
		notes = append(notes, unread)
	}
	return notes, err
}

// unreadByBatch is like [unreadConfig]: it returns a warning about a grading.yaml in the current folder that the run does
// not read, or "". It also takes into account that batch may reuse the settings and overrides that are stored in the output
// folder.
func unreadByBatch(ctx *cli.Context, cfg config.Config, memory *class.Memory) string {
	if keepsLastSettings(ctx, memory) && osfile.SameFile(memory.ConfigFile().Path, configName) {
		// The stored settings came from this very file. If it has been edited since, the reports say so separately.
		return ""
	}
	if ctx.String("config") == "" {
		cfg.Overrides = memory.Overrides()
	}
	return unreadConfig(ctx, cfg)
}

// keptSettings lists the settings of cfg that differ from the defaults although no flag gives them. In a run that reuses the
// stored settings, these are the ones that it keeps from the last run. Each is listed by its dotted key.
func keptSettings(ctx *cli.Context, cfg config.Config) ([]string, error) {
	defaults, _ := config.Load("", "") // it cannot fail without a file
	defaultValues, _ := defaults.Values()
	// For another track than the default one, list the track itself, but compare the other settings with that track's
	// defaults. Otherwise its stages' weights would be listed too.
	if cfg.Track != defaults.Track {
		ofTrack, _ := config.Load("", cfg.Track)
		defaultValues, _ = ofTrack.Values()
		delete(defaultValues, "track")
	}
	values, err := cfg.Values()
	var kept []string
	for _, path := range slices.Sorted(maps.Keys(values)) {
		switch {
		case values[path] == defaultValues[path] || slices.Contains(namedByFlags(ctx), path):
		case path == "allow-read": // show the paths too, because they weaken the sandbox
			kept = append(kept, path+" "+values[path])
		default: // show only the key, because the value may be a secret seed
			kept = append(kept, path)
		}
	}
	return kept, err
}

func namedByFlags(ctx *cli.Context) []string {
	var paths []string
	for _, key := range config.Keys() {
		if key.Has(config.Stored) && key.Flag != "" && ctx.IsSet(key.Flag) {
			paths = append(paths, key.FlagPaths()...)
		}
	}
	return paths
}

// printConfig implements --print-config. It prints the settings that a run would use, including the title, the roster and
// the overrides that the run would take from the output folder.
func printConfig(ctx *cli.Context, cfg config.Config, memory *class.Memory, w io.Writer) error {
	if !ctx.IsSet("title") {
		cfg.Title = cmp.Or(cfg.Title, memory.Title())
	}
	if !ctx.IsSet("roster") {
		cfg.Roster = cmp.Or(cfg.Roster, memory.RosterFile())
	}
	cfg.Roster = config.Absolute(cfg.Roster)
	if ctx.String("config") == "" {
		cfg.Overrides = memory.Overrides()
	}
	return cfg.Print(w)
}

// feedbackPlatform returns the platform that --feedback names or, without that flag, that of the last run.
func feedbackPlatform(ctx *cli.Context, memory *class.Memory, found class.Class) class.Platform {
	if ctx.IsSet("feedback") {
		return class.Platform(strings.ToLower(ctx.String("feedback")))
	}
	return memory.Feedback(found.Entries)
}

// settingsToStore returns the storedSettings of this run, as JSON.
func settingsToStore(cfg config.Config) ([]byte, error) {
	text, err := cfg.Stored()
	if err != nil {
		return nil, err
	}
	return json.Marshal(storedSettings{Track: cfg.Track, Config: text})
}

// statedSettings returns the settings of this run and of the last one, and the keys that this run sets explicitly, with a
// flag or in the file of --config. Package class compares them, to warn of settings that this run has dropped by accident.
func statedSettings(ctx *cli.Context, cfg config.Config, memory *class.Memory) (class.Stated, error) {
	stated := class.Stated{Named: namedByFlags(ctx), File: config.Recheck(memory.ConfigFile())}
	if ctx.String("config") != "" {
		stated.Named, stated.File = append(stated.Named, cfg.Named()...), cfg.File()
	}
	if slices.Contains(stated.Named, "suites.extra") { // this key changes the default of that weight
		stated.Named = append(stated.Named, "weights."+cases.OwnStage)
	}
	// stated.Unread stores the warning about an unread grading.yaml in the output folder. Leave it empty if the instructor
	// chose a settings file deliberately, either now with --config or in the run whose settings are reused. The note that
	// settingsNotes returns is enough then.
	lastFile := memory.ConfigFile().Path
	keepsOtherFile := keepsLastSettings(ctx, memory) && lastFile != "" && filepath.Base(lastFile) != configName
	if ctx.String("config") == "" && !keepsOtherFile {
		stated.Unread = unreadByBatch(ctx, cfg, memory)
	}
	// With --only, --show applies just to the pages of the selected submissions. The setting for the class stays as it was.
	if ctx.IsSet("only") {
		cfg.Show = cmp.Or(string(memory.Show()), cfg.Show)
	}
	if last, err := lastConfig(ctx.String("output"), memory); err == nil {
		// The error is ignored: without the last run's values, no setting is reported as dropped.
		stated.LastValues, _ = last.Values()
	}
	var err error
	stated.Values, err = cfg.Values()
	return stated, err
}

// studentRecords holds the instructor's roster and overrides, matched with the submissions of a class.
type studentRecords struct {
	roster    *class.Roster      // nil without a roster
	unmatched *result.RosterGaps // students without a submission, and submissions without a student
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
			// There is no roster file. Older releases stored only the names that a roster gave to the submissions, so reuse
			// those.
			s.unmatched = memory.RestoreNames(found.Entries)
		}
	}
	// Add the students who typed text into the learning platform instead of uploading files.
	s.unmatched = class.TellTyped(found.Typed, s.roster, s.unmatched)
	if ctx.String("config") == "" {
		s.overrides, err = memory.KeepOverrides(found.Entries)
		return s, err
	}
	s.overrides, err = memory.ResolveOverrides(cfg.Overrides, found.Entries, s.roster, s.unmatched)
	memory.NoteChanges(s.overrides, found.Entries) // adds a note for each override that differs from the last run
	return s, err
}
