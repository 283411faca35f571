package folder

import (
	"cmp"
	"maps"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
)

// Before release 3.0.0, a student could have an override in grading.yaml besides a command. The manifest had the
// overrides that applied, and the log their history and facts. This file converts both to one command with the same
// effect. The records of overrides stay in the log, so that a merge can still tell which of two folders is behind.

// overrideFacts is the kind of record that replaced the facts of an unchanged override.
const overrideFacts decision.Kind = "override facts"

// convertOverrides returns the stored decisions in the current format, with a command for each override of the run.
func (f Folder) convertOverrides(run storedRun, stored storedFacts, upgrader Upgrader) decision.Store {
	store := stored.upgraded()
	// The decisions are written before the manifest, so they may be converted already.
	if store.Overrides != nil || len(run.Overrides)+len(run.MergedOverrides) == 0 {
		return store
	}
	store.Overrides = run.Overrides
	addMergedOverrides(&store, run.MergedOverrides)
	known := students.NewDirectory(run.Known(store, upgrader.Missing(f, run.Roster)))
	logged, isSuperseded := loggedOverrides(store.Log), stored.supersededCommands()
	for _, id := range slices.Sorted(maps.Keys(run.Overrides)) {
		override, command := run.Overrides[id].Adjustment, store.Commands[id]
		next := decision.Record{Kind: decision.Merged, Replaces: true, Conflicts: store.Conflicts[id]}
		isInOtherShard := !run.Shard.Has(id) && logged[id].Kind == ""
		switch {
		case isInOtherShard && override.Program == "":
			continue
		case isInOtherShard: // All shards must choose the same programs, but only one has the history.
		case !logged[id].Adjustment.Equal(override): // The run was interrupted, or has left the student ungraded.
			next.Facts = store.Shown[id]
			next.Facts.Entries = nil
			next.Copied = []decision.Record{storedOverride{Adjustment: override}.historyRecord(id)}
			next.Copied[0].Time = run.Time
		case command.Exists() && !isSuperseded[id]: // The command came later, and has confirmed the override.
			next.Facts, next.Pending = command.Facts, command.Pending
			override.Reviewed = override.Reviewed || command.Adjustment.Reviewed
		default:
			next.Facts = logged[id].Facts
		}
		student, _ := known.Find(id)
		next.Student = student.Identity()
		next.Student.ID = id
		next.Adjustment = override.With(command.Adjustment)
		store.Add(next)
	}
	return store
}

// addMergedOverrides adds the overrides of the last merge to the history, unless it has them. Releases without a log
// kept no record of one that was changed since, and the next merge would bring it back.
func addMergedOverrides(store *decision.Store, merged map[string]decision.Override) {
	for _, id := range slices.Sorted(maps.Keys(merged)) {
		r := storedOverride{Adjustment: merged[id].Adjustment}.historyRecord(id)
		isSame := func(other decision.Record) bool { return other.Adjustment.Equal(r.Adjustment) }
		if !slices.ContainsFunc(store.History[id], isSame) {
			r.From = "shard " + unknownShard
			store.Add(decision.Record{
				Kind: decision.Merged, Student: r.Student, Copied: []decision.Record{r}, Conflicts: store.Conflicts[id],
			})
		}
	}
}

// loggedOverrides returns the last record of each student's override, by id.
func loggedOverrides(log []decision.Record) map[string]decision.Record {
	last := map[string]decision.Record{}
	for _, r := range log {
		if r.Kind == decision.Overridden || r.Kind == overrideFacts {
			delete(last, cmp.Or(r.FormerID, r.Student.ID))
			last[r.Student.ID] = r
		}
	}
	return last
}

// supersededCommands reports, by id, whether a student's override has changed since the last command.
func (f storedFacts) supersededCommands() map[string]bool {
	all := map[string]bool{}
	for id, c := range f.Given {
		all[id] = c.OverrideChanged
	}
	for _, r := range f.Records {
		switch {
		case r.Kind == decision.Moved:
			all[r.Student.ID] = all[r.FormerID]
		case r.Kind == decision.Commanded, r.Kind == decision.CommandFacts, r.Replaces:
			all[r.Student.ID] = r.OverrideChanged
		}
	}
	return all
}

// chosenPrograms returns [manifest.Manifest.Programs], with the programs that the run's overrides have chosen.
func (m storedRun) chosenPrograms() map[string]string {
	for id, override := range m.Overrides {
		if override.Program == "" {
			continue
		}
		if m.Programs == nil {
			m.Programs = map[string]string{}
		}
		m.Programs[id] = override.Program
	}
	return m.Programs
}
