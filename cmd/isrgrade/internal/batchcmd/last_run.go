package batchcmd

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
)

// An output folder stores the settings and the roster of its last run, which session.StoredState
// reads. This file combines them with the command line, so that a later run need not repeat them.

// settingsNotes returns the notes that batch prints about its settings before it grades.
func settingsNotes(ctx *cli.Context, cfg config.Config, state *session.StoredState, stated manifest.Stated) []string {
	out := ctx.String("output")
	notes := cfg.NewSeedNotes(out)
	if kept := keptSettings(ctx, cfg, state, stated.Values); len(kept) > 0 {
		notes = append(notes, fmt.Sprintf("keeping the settings of the last run (%s); %s shows them",
			strings.Join(kept, ", "), suggest.Command("batch --print-config -o %s", out)))
	}
	if ended := endedFlags(cfg, state, stated); len(ended) > 0 && ctx.IsSet("config") {
		const text = "the settings are now those of %s, so these flags of earlier runs no longer apply: %s"
		notes = append(notes, fmt.Sprintf(text, cfg.SettingsFile(), strings.Join(ended, ", ")))
	}
	if note := cfg.OtherTrackNote(); note != "" {
		notes = append(notes, note)
	}
	if osfile.IsFile(filepath.Join(out, export.RecordName)) {
		notes = append(notes, suggest.ShellWord(out)+" is an export; it will also hold the grades and hidden cases, so do not hand it out")
	}
	if stated.ChangesSeed() {
		notes = append(notes, fmt.Sprintf("the hidden seed differs from that of the last run in %s, so the hidden cases differ, and scores may change",
			suggest.ShellWord(out)))
	}
	if last, err := setup.LastConfig(out, state); err == nil {
		notes = append(notes, cfg.ChangeOfTotal(&last, "and the old scores are converted before they are compared")...)
	}
	return notes
}

// keptSettings lists the dotted keys of the settings that this run keeps from the last one: those that neither its file
// nor its command line gives, and that differ from the defaults.
func keptSettings(ctx *cli.Context, cfg config.Config, state *session.StoredState, values map[string]string) []string {
	if !cfg.KeepsLastRun() && len(cfg.KeptFlags()) == 0 {
		return nil
	}
	var given []string
	for _, key := range config.Keys() {
		if key.Flag != "" && ctx.IsSet(key.Flag) {
			given = append(given, key.FlagPaths()...)
		}
	}
	base, _ := config.Load("", "") // it cannot fail without a file
	if file := cfg.AsWritten(); file != nil {
		base = *file
	} else if setup.HasDefaultSeed(state, cfg) {
		base.Suites.Hidden = config.Hidden{Seed: cfg.Suites.Hidden.Seed, Vary: true}
	}
	// For another track, list the track itself, but not the weights of its stages. Likewise, strict brings its penalty.
	track := base.Track
	base, _ = base.ForTrack(cfg.Track)
	baseValues, _ := base.Values()
	baseValues["track"] = track
	if cfg.OutputPenalty == "" {
		baseValues[result.OutputPenaltyKey] = values[result.OutputPenaltyKey]
	}
	var kept []string
	for _, path := range slices.Sorted(maps.Keys(values)) {
		switch {
		case values[path] == baseValues[path] || slices.Contains(given, path):
		case path == "allow-read": // show the paths too, because they weaken the sandbox
			kept = append(kept, path+" "+values[path])
		default: // show only the key, because the value may be a secret seed
			kept = append(kept, path)
		}
	}
	return kept
}

// persistentFlags returns the names of the flags that the output folder's settings come from after this run. The name
// "config" stands for a run that did without a settings file on purpose.
func persistentFlags(ctx *cli.Context, cfg config.Config) []string {
	flags := cfg.KeptFlags()
	for _, key := range config.Keys() {
		isForOneRun := key.Name == "show" && (cfg.Persistent().Show != cfg.Show || ctx.IsSet("only"))
		if key.Has(config.Stored) && cfg.Origin(key.FlagPaths()[0]) == config.FromFlag && !isForOneRun {
			flags = lists.AppendNew(flags, key.Flag)
		}
	}
	if ctx.IsSet("config") && cfg.SettingsFile() == "" {
		flags = lists.AppendNew(flags, "config")
	}
	return flags
}

// endedFlags returns the flags of earlier runs whose values this run replaces with those of the file of --config.
func endedFlags(cfg config.Config, state *session.StoredState, stated manifest.Stated) (ended []string) {
	hasEnded := func(path string) bool {
		return cfg.Origin(path) != config.FromFlag && stated.Values[path] != stated.LastValues[path]
	}
	for _, key := range config.Keys() {
		wasGiven := slices.Contains(setup.LastFlags(state), key.Flag)
		if wasGiven && !cfg.KeepsLastRun() && slices.ContainsFunc(key.FlagPaths(), hasEnded) {
			ended = append(ended, "--"+key.Flag)
		}
	}
	return ended
}

// saysNothingOnGrades reports whether a run has neither a settings file nor a flag on which a score depends.
func saysNothingOnGrades(cfg config.Config) bool {
	return cfg.AsWritten() == nil && !slices.ContainsFunc(config.Keys(), func(key config.Key) bool {
		return key.Has(config.AffectsGrades) && cfg.Origin(key.FlagPaths()[0]) == config.FromFlag
	})
}

// changesRuns reports whether programs run with other cases or limits than the output folder has stored. It builds the
// suite of the last run anew, because the digests that another release has stored cannot be compared with today's.
func changesRuns(
	ctx *cli.Context, cfg config.Config, state *session.StoredState, submissions []collect.Submission,
	now submission.Grader,
) bool {
	last, err := setup.LastConfig(ctx.String("output"), state)
	if err != nil { // The first releases stored no settings.
		return false
	}
	last.Suites.Store = &config.CaseStore{Out: ctx.String("output"), OnlyStored: true}
	then, err := setup.ClassSettings(ctx.Context, last, submissions)
	if err != nil {
		return ctx.Context.Err() == nil
	}
	hasSameOptions := then.Options.Limits == now.Options.Limits && last.Strict == cfg.Strict &&
		last.Locate == cfg.Locate && slices.Equal(last.AllowRead, cfg.AllowRead)
	return !hasSameOptions || then.Suite.CasesDigest() != now.Suite.CasesDigest()
}

// feedbackPlatform returns the platform that --feedback names or, without that flag, that of the last run.
func feedbackPlatform(ctx *cli.Context, state *session.StoredState, found collect.Listing) pages.Platform {
	if ctx.IsSet("feedback") {
		return pages.Platform(strings.ToLower(ctx.String("feedback")))
	}
	if found.Mirror != nil && !state.Previous.IsFromMoodle { // From now on, "grades send" takes the pages.
		return ""
	}
	return state.Feedback(found.Submissions)
}

// statedSettings returns the settings of this run and of the last one, and the keys that this run sets explicitly, with a
// flag or in its settings file. Package class compares them, to warn of settings that this run has dropped by accident.
func statedSettings(ctx *cli.Context, cfg config.Config, state *session.StoredState) (manifest.Stated, error) {
	stated := manifest.Stated{Named: cfg.Explicit(), File: setup.LastFile(state)}
	stated.KeepsLastRun = cfg.KeepsLastRun()
	if file := cfg.AsWritten(); file != nil {
		stated.File = file.File()
	} else if ctx.IsSet("config") && stated.File.Changed { // The instructor does without the edits on purpose.
		stated.File = manifest.ConfigFile{}
	}
	stated.OtherEdition = otherEdition(cfg, stated.File)
	if slices.Contains(stated.Named, "strict") { // It changes the default penalty.
		stated.Named = append(stated.Named, result.OutputPenaltyKey)
	}
	cfg = cfg.Persistent()
	// With --only, --show applies just to the pages of the selected submissions. The setting for the class stays as it was.
	if ctx.IsSet("only") {
		cfg.Show = cmp.Or(string(state.Show()), cfg.Show)
	}
	if last, err := setup.LastConfig(ctx.String("output"), state); err == nil {
		// The error is ignored: without the last run's values, no setting is reported as dropped.
		stated.LastValues, _ = last.Values()
		stated.Moved = setup.MovedKeys(ctx.String("output"), state, last, cfg)
	}
	var err error
	stated.Values, err = cfg.Values()
	return stated, err
}

// otherEdition returns a warning if the settings file has another edition than the output folder. A run without
// a file looks at the file that was last given, because the exports were probably made from it.
func otherEdition(cfg config.Config, last manifest.ConfigFile) string {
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

// studentRecords holds the instructor's roster, matched with the submissions of a class.
type studentRecords struct {
	roster    *collect.Roster      // nil without a roster
	unmatched *students.RosterGaps // students without a submission, and submissions without a student
}

// matchStudents matches the submissions with the roster. It reuses that of the last run, unless a
// flag or a new settings file replaces it, or its lateness has been edited. The flag --roster "" discards that roster.
func matchStudents(cfg config.Config, state *session.StoredState, found collect.Listing) (s studentRecords, err error) {
	if cfg.Origin("roster") == config.FromLastRun {
		cfg.Roster = "" // selects the stored copy
	}
	if found.Mirror != nil {
		return mirrorStudents(cfg, state, found)
	}
	isDiscarded := cfg.Roster == "" && cfg.Origin("roster") == config.FromFlag
	if !isDiscarded {
		s.roster, err = state.Roster(cmp.Or(cfg.Roster, state.RosterWithNewLateness()))
	}
	if err != nil && cfg.Origin("roster") == config.FromFile {
		err = fmt.Errorf("%s: %w", cfg.Where("roster"), err)
	}
	if err != nil {
		return s, err
	}
	if err := state.LinkDownload(found.Submissions, s.roster); err != nil {
		return s, err
	}
	if s.roster != nil {
		// This also gives the submissions their students' names.
		if s.unmatched, err = state.JoinRoster(s.roster, found.Submissions); err != nil {
			return s, err
		}
	} else if !isDiscarded {
		// There is no roster file. Older releases stored only the names that a roster gave to the submissions, so reuse
		// those.
		s.unmatched = state.RestoreNames(found.Submissions)
	}
	// Add the students who typed text into the learning platform instead of uploading files.
	s.unmatched = collect.AddTextSubmissions(found.TextSubmissions, s.roster, s.unmatched)
	return s, nil
}
