package batch

import (
	"slices"

	"isrgrade/grader/class/store/journal"
	"isrgrade/internal/lists"
)

// This file decides what a batch grades. It does no I/O, and changes nothing.

// A candidate is a submission, with what the journal holds for it.
type candidate struct {
	id         string
	content    string // the digest of its files
	isSelected bool   // see Plan.Only
	// last is the key of its latest result, or nil if it has none, or only a judge error.
	last *journal.Key
	// These two describe that result if another build of isrgrade produced it.
	hasSameFiles, hasSameStages bool
	// twin is the key of a result that differs from the needed one at most in its weights, or nil. It may be that of
	// another student with the same files.
	twin *journal.Key
}

// workSettings are the settings of a run that decide which results are still valid.
type workSettings struct {
	key              journal.Key // without Content
	regrade          bool
	outdated         []string         // see [manifest.Manifest.Outdated]
	tools, lastTools journal.Versions // those of this run and of the last
}

// An action is what a run does for one submission.
type action int

const (
	leave    action = iota // its result is up to date, or it is not selected
	keep                   // it keeps the result of another build; see kept.go
	reweight               // the same, but the result gets this run's weights
	reuse                  // it gets the result of its twin, with this run's weights
	execute                // its program is run
)

// A task is an action, with the key that the submission's result must then have.
type task struct {
	action action
	key    journal.Key
}

// work is what a run has to do.
type work struct {
	tasks       []task   // one for each candidate
	toolChanges []string // the changes of a compiler or interpreter that outdate a result
	olderTools  []string // the changes to an older one, which outdate none
	kept        int      // how many results of another build are kept
	// mixedStagesID is set if the run must be refused, because new results would stand beside this kept one, which
	// has other stages.
	mixedStagesID string
}

// planWork decides what to do for each submission.
func planWork(all []candidate, settings workSettings) work {
	var w work
	for _, c := range all {
		isForced := settings.regrade && c.isSelected
		isOfOtherBuild := c.last != nil && c.last.Grader != settings.key.Grader
		if isOfOtherBuild && c.hasSameFiles && !isForced && !slices.Contains(settings.outdated, c.last.SettingsID()) {
			w.addKept(c, settings)
		} else {
			w.addCurrent(c, settings)
		}
	}
	if w.kept == len(all) {
		w.mixedStagesID = ""
	}
	return w
}

func (w *work) addKept(c candidate, settings workSettings) {
	t := task{keep, *c.last}
	// Releases never change case weights, so if the cases are the same, the user has changed the weights.
	if slices.Contains(t.key.Diff(settings.key), journal.Weights) && c.isSelected {
		t.action = reweight
		t.key.Weights = settings.key.Weights
	} else if !c.hasSameStages {
		w.mixedStagesID = c.id
	}
	w.kept++
	w.tasks = append(w.tasks, t)
}

func (w *work) addCurrent(c candidate, settings workSettings) {
	t := task{execute, settings.key}
	t.key.Content = c.content
	switch {
	case !c.isSelected:
		t.action = leave
	case settings.regrade:
	case c.last != nil && c.last.Digest() == t.key.Digest() && w.checkTools(*c.last, settings):
		t.action = leave
	case c.twin != nil && w.checkTools(*c.twin, settings):
		t.action = reuse
	}
	w.tasks = append(w.tasks, t)
}

// checkTools reports whether a stored result is valid with this run's tools, and records any change. An older tool,
// such as cron's PATH may lead to, leaves it valid, because that tool may reject a right program.
func (w *work) checkTools(stored journal.Key, settings workSettings) bool {
	used := stored.Versions.Or(settings.lastTools)
	if change := becameOlder(used, settings.tools).ChangeTo(settings.tools); change != "" {
		w.olderTools = lists.AppendNew(w.olderTools, change)
		return true
	}
	change := used.ChangeTo(settings.tools)
	if change != "" {
		w.toolChanges = lists.AppendNew(w.toolChanges, change)
	}
	return change == ""
}
