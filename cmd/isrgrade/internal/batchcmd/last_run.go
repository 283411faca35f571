package batchcmd

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/grader/class"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
)

// An output folder stores the settings, the roster and the overrides of its last run, which class.Memory
// reads. This file combines them with the command line, so that a later run need not repeat them.

// settingsNotes returns the notes that batch prints about its settings before it grades. They say which settings are kept
// from the last run, that the hidden seed has changed, or that the current folder has a grading.yaml that this run does not
// read.
func settingsNotes(ctx *cli.Context, cfg config.Config, memory *class.Memory, stated class.Stated) ([]string, error) {
	var notes []string
	out := report.ShellWord(ctx.String("output"))
	kept, err := keptSettings(ctx, cfg)
	if len(kept) > 0 && setup.KeepsLastSettings(ctx, memory) {
		notes = append(notes, fmt.Sprintf("keeping the settings of the last run (%s); %s shows them",
			strings.Join(kept, ", "), suggest.Command("batch --print-config -o %s", ctx.String("output"))))
	}
	if osfile.IsFile(filepath.Join(ctx.String("output"), export.RecordName)) {
		notes = append(notes, out+" is an export; it will also hold the grades and hidden cases, so do not hand it out")
	}
	if stated.ChangesSeed() {
		notes = append(notes, fmt.Sprintf("the hidden seed differs from that of the last run in %s, so the hidden cases differ, and scores may change", out))
	}
	if unread := unreadByBatch(ctx, cfg, memory); unread != "" {
		notes = append(notes, unread)
	}
	return notes, err
}

// unreadByBatch is like [setup.UnreadConfig]: it returns a warning about a grading.yaml in the current folder that the run does
// not read, or "". It also takes into account that batch may reuse the settings and overrides that are stored in the output
// folder.
func unreadByBatch(ctx *cli.Context, cfg config.Config, memory *class.Memory) string {
	if setup.KeepsLastSettings(ctx, memory) && osfile.SameFile(memory.ConfigFile().Path, setup.ConfigName) {
		// The stored settings came from this very file. If it has been edited since, the reports say so separately.
		return ""
	}
	if ctx.String("config") == "" {
		cfg.Overrides = memory.Overrides()
	}
	return setup.UnreadConfig(ctx, cfg)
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
	keepsOtherFile := setup.KeepsLastSettings(ctx, memory) && lastFile != "" && filepath.Base(lastFile) != setup.ConfigName
	if ctx.String("config") == "" && !keepsOtherFile {
		stated.Unread = unreadByBatch(ctx, cfg, memory)
	}
	// With --only, --show applies just to the pages of the selected submissions. The setting for the class stays as it was.
	if ctx.IsSet("only") {
		cfg.Show = cmp.Or(string(memory.Show()), cfg.Show)
	}
	if last, err := setup.LastConfig(ctx.String("output"), memory); err == nil {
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
