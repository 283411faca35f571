package decision

import (
	"maps"
	"reflect"
	"slices"
	"time"

	"isrgrade/grader/class/students"
	"isrgrade/internal/lists"
)

// A Snapshot is the input of [Store.After]. It describes the class as the new reports show it, at the end of a batch, a
// merge or a "decide" command.
type Snapshot struct {
	Stamp     Stamp
	Overrides Overrides
	File      string            // the configuration file that has the overrides
	Programs  map[string]string // the programs that "decide --program" had chosen for this run, by id
	// Facts holds the facts of each student, by id. For the students in Ungraded, who have no current result, only the field
	// Entries is set.
	Facts    map[string]Facts
	Ungraded []string
	FormerID func(id string) string // returns the id that a student had in the last run
	InShards map[string]Record      // in a merge, the overrides of the other folders with their facts
	// Arrived holds the download times that a merge takes from the folders. Any other student whose files have changed gets the
	// time in Stamp.
	Arrived Arrivals
	// Rescored holds, by id, the score that a submission had before the instructor changed the settings.
	Rescored map[string]string
}

// After returns the store that the output folder should hold once the reports of a run are written. That store has the run's
// facts as Shown, and new log records for each override or command that the run has changed. After does not modify s.
func (s Store) After(run Snapshot) Store {
	next, current := s.Clone(), maps.Clone(run.Facts)
	next.Shown = maps.Clone(run.Facts)
	for _, id := range run.Ungraded {
		last := s.Shown[id]
		last.Entries = lists.AppendNew(slices.Clone(last.Entries), current[id].Entries...)
		next.Shown[id] = last
		delete(current, id)
	}
	for _, r := range slices.Concat(s.overrideRecords(run, current), s.removalRecords(run, current), s.commandRecords(run, current)) {
		next.Add(r)
	}
	next.Arrived = s.arrivals(run, next.Shown)
	next.Sheets = s.afterRun(s.Shown, next.Shown)
	return next
}

// arrivals returns the new value of s.Arrived after a run, whose facts are in shown. A student whose files differ from those of
// the last run gets the time of this run, unless run.Arrived has a time for that student.
func (s Store) arrivals(run Snapshot, shown map[string]Facts) Arrivals {
	all := Arrivals{}
	maps.Copy(all, s.Arrived)
	for _, facts := range []map[string]Facts{s.Shown, shown} {
		for id := range facts {
			if shown[id].Files != s.Shown[id].Files {
				all[id] = run.Stamp.Time
			}
		}
	}
	maps.Copy(all, run.Arrived)
	maps.DeleteFunc(all, func(_ string, since time.Time) bool { return since.IsZero() })
	return all
}

// commandRecords returns the records that bring the commands up to date after a run. A command needs a record in three cases:
// the run has graded the program that the command chose, the student's override has changed since the command was given, or the
// run has found a status (late or draft) that the instructor had already seen in a grade sheet.
func (s Store) commandRecords(run Snapshot, current map[string]Facts) []Record {
	var records []Record
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		c := s.Commands[id]
		now, found := current[id]
		if !found {
			continue
		}
		c.OverrideChanged = c.OverrideChanged || !reflect.DeepEqual(c.AcceptedOverride, run.Overrides[id])
		if c.Pending && c.Adjustment.Program == run.Programs[id] {
			c.Facts, c.Pending = c.Facts.WithProgram(now), false
		}
		c.Facts = c.Facts.WithKnownStatus(now.Status)
		c.Facts = c.Facts.withNewSettings(c.CombinedWith(run.Overrides[id]), run.Rescored[id], now)
		if encoded(c) != encoded(s.Commands[id]) {
			records = append(records, c.factsRecord(run.Stamp))
		}
	}
	return records
}

// overrideRecords returns a record for each override that was added, changed or removed since the last run, or whose facts or
// id need an update. The instructor edits overrides in the configuration file, where isrgrade cannot observe it, so
// [Store.withInferredFacts] has to infer which facts the instructor saw. If the student has no current result, the override is not
// recorded until a later run has a result.
func (s Store) overrideRecords(run Snapshot, current map[string]Facts) []Record {
	var records []Record
	kept := map[string]bool{}
	for _, id := range IDs(run.Overrides) {
		kept[id] = true
		now, found := current[id]
		if !found {
			continue
		}
		formerID, written := run.FormerID(id), s.withInferredFacts(run, id, now)
		written.Facts = written.Facts.withNewSettings(s.Commands[id].CombinedWith(written.Adjustment), run.Rescored[id], now)
		kept[formerID] = true
		r := written.overrideRecord(Overridden, id, run.Stamp)
		if r.File = run.File; formerID != id {
			r.FormerID = formerID
		}
		if written.Adjustment.Equal(s.Overrides[formerID].Adjustment) {
			r.Kind = OverrideFacts
		} else {
			r.Amends = written.Adjustment.amends(s.Overrides[formerID].Adjustment)
		}
		if formerID != id || encoded(written) != encoded(s.Overrides[id]) {
			records = append(records, r)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(s.Overrides)) {
		if !kept[id] {
			records = append(records, Record{Kind: Overridden, Student: students.Student{ID: id}, File: run.File, Stamp: run.Stamp})
		}
	}
	return records
}

// removalRecords returns the records that start or end a warning that an override was removed from the configuration file.
func (s Store) removalRecords(run Snapshot, current map[string]Facts) []Record {
	var records []Record
	removed := s.removedOverrides(run, current)
	for _, id := range IDs(s.Removed, removed) {
		if !removed[id].Equal(s.Removed[id]) {
			records = append(records, Record{Kind: ScoreRestored, Student: students.Student{ID: id}, Adjustment: removed[id], Stamp: run.Stamp})
		}
	}
	return records
}

// withInferredFacts returns the override that a student has in this run, with the facts that the instructor presumably saw when
// writing it. An unchanged override keeps its stored facts. A new or edited one normally gets the facts of the last run,
// because the instructor has not yet seen the reports of this run. The argument now holds the student's facts in this run.
func (s Store) withInferredFacts(run Snapshot, id string, now Facts) Record {
	override, lastID := run.Overrides[id], run.FormerID(id)
	old, found := s.Overrides[lastID]
	if found && old.Adjustment.Equal(override) {
		old.Facts = old.Facts.WithKnownStatus(now.Status)
		return old
	}
	if len(s.Shown) == 0 { // there is no last run
		return run.withFirstRunFacts(id, now)
	}
	seen := s.Shown[lastID]
	isNewDeduction := override.Deduct != nil && !reflect.DeepEqual(override.Deduct, old.Adjustment.Deduct)
	// An override that still chooses the same program is taken to be about the old files, among which that choice was made.
	keepsChoice := override.Program != "" && override.Program == old.Adjustment.Program
	switch {
	case isNewDeduction && !keepsChoice && seen.Files != now.Files && now.Files != "":
		// A new deduction that arrives together with new files is taken to be for those files. It settles none of their
		// entries, because the instructor has not seen them yet.
		seen, seen.Entries = now, nil
	case override.Program != old.Adjustment.Program:
		seen = seen.WithProgram(now)
	}
	fromFirstRun := old.FromFirstRun && override.ChangesGrade() && override.Describe() == old.Adjustment.Describe()
	seen = s.WithSheet(lastID, seen)
	// Only an explicit confirmation settles the entry "not in the sheet"; [Store.CommandFacts] explains why.
	if !override.Reviewed {
		seen.SheetEntries = withoutKey(seen.SheetEntries, KeyNotInSheet)
	}
	set := override
	if override.amends(old.Adjustment) {
		set = Adjustment{Program: override.Program} // any edit confirms the override itself
	}
	seen.Unanswered = s.unanswered(lastID, seen, set)
	return Record{Adjustment: override, Facts: seen.WithKnownStatus(now.Status), FromFirstRun: fromFirstRun}
}

// withFirstRunFacts is [Store.withInferredFacts] for a new output folder, which has no last run. In a merge, the facts are
// taken from the folder that the override comes from. Otherwise the override is assumed to be about the facts of this run. It
// then settles the student's entries only if it sets points or is marked as reviewed, because that suggests that the instructor
// has seen the result elsewhere.
func (run Snapshot) withFirstRunFacts(id string, now Facts) Record {
	override := run.Overrides[id]
	if inShard, found := run.InShards[id]; found && inShard.Adjustment.Equal(override) {
		return inShard
	}
	if override.Points == nil && !override.Reviewed {
		now.Entries = nil
	}
	return Record{Adjustment: override, Facts: now, FromFirstRun: true}
}

// removedOverrides returns the overrides to warn about because they had changed a score and are no longer in the configuration
// file. It includes those that were removed before an earlier run. A new or edited override for the same student ends such an
// earlier warning.
func (s Store) removedOverrides(run Snapshot, current map[string]Facts) Overrides {
	removed, successors := Overrides{}, Overrides{}
	maps.Copy(removed, s.Removed)
	for id, override := range run.Overrides {
		lastID := run.FormerID(id)
		successors[lastID] = override
		if !s.Overrides[lastID].Adjustment.Equal(override) {
			delete(removed, lastID)
		}
	}
	for id, old := range s.Overrides {
		last := s.Shown[id]
		changedScore := !reflect.DeepEqual(old.Adjustment.Score(last, 0), Adjustment{}.Score(last, 0)) ||
			old.Adjustment.Program != "" && current[id].Score != last.Score
		if changedScore && !successors[id].ChangesGrade() {
			removed[id] = old.Adjustment
		}
	}
	return removed
}
