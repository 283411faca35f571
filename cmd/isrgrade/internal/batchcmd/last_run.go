package batchcmd

import (
	"cmp"
	"fmt"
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
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
)

// An output folder stores the settings, the roster and the overrides of its last run, which class.Memory
// reads. This file combines them with the command line, so that a later run need not repeat them.

// settingsNotes returns the notes that batch prints about its settings before it grades. They compare the settings with
// the defaults, with those of the last run, and with a grading.yaml that this run does not read.
func settingsNotes(out string, cfg config.Config, memory *class.Memory, stated class.Stated) []string {
	var notes []string
	if kept := keptSettings(cfg, stated.Values); len(kept) > 0 && cfg.KeepsLastRun() {
		notes = append(notes, fmt.Sprintf("keeping the settings of the last run (%s); %s shows them",
			strings.Join(kept, ", "), suggest.Command("batch --print-config -o %s", out)))
	}
	if osfile.IsFile(filepath.Join(out, export.RecordName)) {
		notes = append(notes, suggest.ShellWord(out)+" is an export; it will also hold the grades and hidden cases, so do not hand it out")
	}
	if stated.ChangesSeed() {
		notes = append(notes, fmt.Sprintf("the hidden seed differs from that of the last run in %s, so the hidden cases differ, and scores may change",
			suggest.ShellWord(out)))
	}
	// The note on dropped hidden cases already asks for --config.
	dropsHidden := !cfg.HasHidden() && stated.LastValues["suites.hidden.seed"]+stated.LastValues["suites.hidden.dir"] != ""
	if unread := cmp.Or(stated.Unread, unreadByBatch(cfg, memory)); unread != "" && !dropsHidden {
		notes = append(notes, unread)
	}
	return notes
}

// unreadByBatch is like [setup.UnreadConfig], but is silent if the kept settings came from that very file. If it has been
// edited since, the reports say so separately.
func unreadByBatch(cfg config.Config, memory *class.Memory) string {
	if cfg.KeepsLastRun() && osfile.SameFile(memory.ConfigFile().Path, setup.ConfigName) {
		return ""
	}
	return setup.UnreadConfig(cfg)
}

// keptSettings lists the settings of cfg that differ from the defaults although no flag gives them. In a run that reuses the
// stored settings, these are the ones that it keeps from the last run. Each is listed by its dotted key.
func keptSettings(cfg config.Config, values map[string]string) []string {
	defaults, _ := config.Load("", "") // it cannot fail without a file
	defaultValues, _ := defaults.Values()
	// For another track than the default one, list the track itself, but compare the other settings with that track's
	// defaults. Otherwise its stages' weights would be listed too.
	if cfg.Track != defaults.Track {
		ofTrack, _ := config.Load("", cfg.Track)
		defaultValues, _ = ofTrack.Values()
		delete(defaultValues, "track")
	}
	var kept []string
	for _, path := range slices.Sorted(maps.Keys(values)) {
		switch {
		case values[path] == defaultValues[path] || cfg.Origin(path) == config.FromFlag:
		case path == "allow-read": // show the paths too, because they weaken the sandbox
			kept = append(kept, path+" "+values[path])
		default: // show only the key, because the value may be a secret seed
			kept = append(kept, path)
		}
	}
	return kept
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
	stated := class.Stated{Named: cfg.Explicit(), File: config.Recheck(memory.ConfigFile())}
	if cfg.GivenFile() != "" {
		stated.File = cfg.File()
	}
	stated.OtherEdition = otherEdition(cfg, stated.File)
	if slices.Contains(stated.Named, "suites.extra") { // this key changes the default of that weight
		stated.Named = append(stated.Named, "weights."+cases.OwnStage)
	}
	// stated.Unread stores the warning about an unread grading.yaml in the output folder. Leave it empty if the instructor
	// chose a settings file deliberately, either now with --config or in the run whose settings are reused. The note that
	// settingsNotes returns is enough then.
	lastFile := memory.ConfigFile().Path
	keepsOtherFile := cfg.KeepsLastRun() && lastFile != "" && filepath.Base(lastFile) != setup.ConfigName
	if cfg.GivenFile() == "" && !keepsOtherFile {
		stated.Unread = unreadByBatch(cfg, memory)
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
	if stated.Unread == "" && cfg.GivenFile() == "" && cfg.StartsOver() && osfile.IsFile(lastFile) && stated.DropsSettings() {
		stated.Unread = "the settings file of an earlier run is not used; to use it, give --config " + suggest.ShellWord(lastFile)
	}
	return stated, err
}

// otherEdition returns a warning if the settings file has another edition than the output folder. A run without
// --config looks at the file that was last given, because the exports were probably made from it.
func otherEdition(cfg config.Config, last class.ConfigFile) string {
	if given := cfg.AsWritten(); given != nil {
		return cfg.DisagreementWith(given)
	}
	if !osfile.IsFile(last.Path) {
		return ""
	}
	file, err := config.Load(last.Path, "")
	if err != nil { // The reports say that the file has changed.
		return ""
	}
	return cfg.DisagreementWith(&file)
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
func matchStudents(cfg config.Config, memory *class.Memory, found class.Class) (s studentRecords, err error) {
	if cfg.Origin("roster") == config.FromLastRun {
		cfg.Roster = "" // selects the stored copy
	}
	if cfg.Roster != "" || cfg.Origin("roster") != config.FromFlag {
		if s.roster, err = memory.Roster(cfg.Roster); err != nil {
			if cfg.Origin("roster") == config.FromFile {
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
	if cfg.Origin("overrides") == config.FromLastRun {
		s.overrides, err = memory.KeepOverrides(found.Entries)
		return s, err
	}
	s.overrides, err = memory.ResolveOverrides(cfg.Overrides, found.Entries, s.roster, s.unmatched)
	memory.NoteChanges(s.overrides, found.Entries) // adds a note for each override that differs from the last run
	return s, err
}
