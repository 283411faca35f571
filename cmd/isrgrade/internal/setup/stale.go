package setup

import (
	"slices"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/textfmt"
)

// CheckSettingsApplied returns an error if the scores in an output folder are not those that the assignment now gives,
// because its settings file, its cases or its roster's lateness were written or edited after the last batch.
func CheckSettingsApplied(out string) error {
	e, err := findEdits(out)
	if err != nil {
		return err
	}
	if _, err := e.written.CheckOverrides(out); err != nil {
		return err
	}
	if len(e.keys) > 0 {
		const text = `%s has settings that the scores in %s do not have yet (%s); ` +
			`to apply them, %s; to keep the scores, run batch with --config ""`
		advice := attention.BatchAdvice(e.file)
		return usage.Errorf(text, textfmt.Visible(e.file.Path), out, config.KeyNames(e.keys), advice)
	}
	state := session.LoadState(out)
	if roster := state.RosterWithNewLateness(); roster != "" && state.Previous.Late != nil {
		const text = "the lateness in %s has changed since %s was graded; run batch again"
		return usage.Errorf(text, textfmt.Visible(roster), out)
	}
	if e.isOld {
		return nil
	}
	if folder := config.ChangedCases(out, e.stored, e.relocated); folder != "" {
		const text = "the cases in %s have changed since %s was graded; run batch again"
		return usage.Errorf(text, textfmt.Visible(folder), out)
	}
	return nil
}

// CheckTotalApplied returns an error if the assignment's points were edited after the last batch. A number of points
// could then be of the old total or of the new one.
func CheckTotalApplied(out string) error {
	e, err := findEdits(out)
	if err != nil || !slices.ContainsFunc(e.keys, func(key config.Key) bool { return key.Name == manifest.TotalKey }) {
		return err
	}
	const text = "%s sets another total, but the scores in %s are still of %s points, so nothing is decided; " +
		"first %s, or give a percentage, such as 10%%"
	return usage.Errorf(text, textfmt.Visible(e.file.Path), out, e.stored.Total(), attention.BatchAdvice(e.file))
}

// edits holds what has happened to the settings of an output folder since its last batch.
type edits struct {
	file              manifest.ConfigFile // the assignment's settings file, where it is now
	written           config.Config       // the settings in that file if it has changed, and otherwise the zero value
	keys              []config.Key        // see editedKeys
	stored, relocated config.Config       // the settings of that batch, with their old paths and their present ones
	isOld             bool                // the folder is of a release that stored too little to compare the cases
}

func findEdits(out string) (edits, error) {
	state := session.LoadState(out)
	stored, err := LastConfig(out, state)
	if err != nil { // The first releases stored no settings.
		return edits{isOld: true}, nil
	}
	last := followAssignment(out, state, stored)
	flags, read := LastFlags(state), LastFile(state)
	near := likelyFile(out, read)
	// An older release may not have stored which file it read, and took other files for cases.
	isOld := flags == nil
	hasDefaults := read.Path == "" && !slices.ContainsFunc(config.Keys(), func(key config.Key) bool {
		return key.Has(config.AffectsGrades) && slices.Contains(flags, key.Flag)
	})
	if !isOld && (hasDefaults || read.IsGone) && near != "" && !slices.Contains(flags, "config") {
		read = config.Recheck(manifest.ConfigFile{Path: near, Digest: read.Digest})
	}
	e := edits{file: read, stored: stored, relocated: last, isOld: isOld}
	if !read.Changed {
		return e, nil
	}
	e.written, err = config.Load(read.Path, "")
	if err != nil || e.written.IsEmpty() {
		return e, err
	}
	run := config.LastRun{Settings: &last, HasEditedFile: true, Flags: flags, Written: lastStored(state).Written}
	next := config.Resolve(config.Inputs{File: &e.written, Last: run})
	e.keys = config.DifferentKeys(last, next, config.AffectsGrades)
	return e, nil
}
