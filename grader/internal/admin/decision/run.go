package decision

import (
	"maps"
	"reflect"
	"slices"
	"time"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/internal/lists"
)

// A Run is what a finished run, merge or decision shows.
type Run struct {
	Stamp     Stamp
	Overrides Overrides
	File      string            // the configuration file that has the overrides
	Programs  map[string]string // the programs that commands had asked the run to grade
	// Facts holds the facts of each student. For the students in Ungraded, who have no current result, it has only entries.
	Facts    map[string]Facts
	Ungraded []string
	FormerID func(id string) string // returns the id that a student had in the last run
	InShards map[string]Written     // in a merge, the overrides of the other folders with their facts
	Arrived  Arrivals               // when the files were downloaded, where that is known better than by Stamp
}

// After returns what to store once the reports of a run are written.
func (s Store) After(run Run) Store {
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

// arrivals returns the times since which the students have the files that a run shows.
func (s Store) arrivals(run Run, shown map[string]Facts) Arrivals {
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

// commandRecords returns the records that bring the commands up to date after a run: the run has graded the program that
// one asked for, has another override than it accepted, or confirms a status that only a sheet had shown.
func (s Store) commandRecords(run Run, current map[string]Facts) []Record {
	var records []Record
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		c := s.Commands[id]
		now, found := current[id]
		if !found {
			continue
		}
		c.OverrideChanged = c.OverrideChanged || !reflect.DeepEqual(c.AcceptedOverride, run.Overrides[id])
		if c.Pending && c.Override.Program == run.Programs[id] {
			c.Facts, c.Pending = c.Facts.WithProgram(now), false
		}
		c.Facts = c.Facts.WithKnownStatus(now.Status)
		if encoded(c) != encoded(s.Commands[id]) {
			records = append(records, c.factsRecord(run.Stamp))
		}
	}
	return records
}

// overrideRecords returns a record for each override that was added, changed or removed. An override is written outside
// the output folder, so the facts that it is about have to be inferred. If its student has no current result, the record is
// left to the run that has one.
func (s Store) overrideRecords(run Run, current map[string]Facts) []Record {
	var records []Record
	kept := map[string]bool{}
	for _, id := range IDs(run.Overrides) {
		kept[id] = true
		now, found := current[id]
		if !found {
			continue
		}
		formerID, written := run.FormerID(id), s.written(run, id, now)
		kept[formerID] = true
		r := written.record(Overridden, id, run.Stamp)
		if r.File = run.File; formerID != id {
			r.FormerID = formerID
		}
		if written.Override.Equal(s.Overrides[formerID].Override) {
			r.Kind = OverrideFacts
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

// removalRecords returns the records that begin or end the listing of a removed override.
func (s Store) removalRecords(run Run, current map[string]Facts) []Record {
	var records []Record
	removed := s.removedOverrides(run, current)
	for _, id := range IDs(s.Removed, removed) {
		if !removed[id].Equal(s.Removed[id]) {
			records = append(records, Record{Kind: ScoreRestored, Student: students.Student{ID: id}, Set: removed[id], Stamp: run.Stamp})
		}
	}
	return records
}

// written returns an override with the facts that it was written for. A new or edited override is about the facts of the
// last run, since the instructor has not seen this one yet.
func (s Store) written(run Run, id string, now Facts) Written {
	override, lastID := run.Overrides[id], run.FormerID(id)
	old, found := s.Overrides[lastID]
	if found && old.Override.Equal(override) {
		old.Facts = old.Facts.WithKnownStatus(now.Status)
		return old
	}
	if len(s.Shown) == 0 { // there is no last run
		return run.firstWritten(id, now)
	}
	seen := s.Shown[lastID]
	isNewDeduction := override.Deduct != nil && !equalPoints(override.Deduct, old.Override.Deduct)
	keepsChoice := override.Program != "" && override.Program == old.Override.Program // the program was chosen among the old files
	switch {
	case isNewDeduction && !keepsChoice && seen.Files != now.Files && now.Files != "":
		// The deduction is for work that was about to be graded, whose entries nobody has seen.
		seen, seen.Entries = now, nil
	case override.Program != old.Override.Program:
		seen = seen.WithProgram(now)
	}
	fromFirstRun := old.FromFirstRun && override.ChangesGrade() && override.Describe() == old.Override.Describe()
	seen = s.WithSheet(lastID, seen)
	if !override.Reviewed { // see Store.CommandFacts
		seen.SheetEntries = withoutKey(seen.SheetEntries, KeyNotInSheet)
	}
	return Written{override, seen.WithKnownStatus(now.Status), fromFirstRun}
}

// firstWritten is [Store.written] for a new output folder, which has no last run. In a merge, the other folder knows the
// facts. Otherwise the override is taken to be about this run. It then settles the student's entries only if it sets points or
// is marked as reviewed, because that suggests that the instructor has seen the result elsewhere.
func (run Run) firstWritten(id string, now Facts) Written {
	override := run.Overrides[id]
	if inShard, found := run.InShards[id]; found && inShard.Override.Equal(override) {
		return inShard
	}
	if override.Points == nil && !override.Reviewed {
		now.Entries = nil
	}
	return Written{override, now, true}
}

// removedOverrides returns the overrides that this run or an earlier one has dropped, and that had changed a score. A new
// override for the same student ends the listing.
func (s Store) removedOverrides(run Run, current map[string]Facts) Overrides {
	removed, successors := Overrides{}, Overrides{}
	maps.Copy(removed, s.Removed)
	for id, override := range run.Overrides {
		lastID := run.FormerID(id)
		successors[lastID] = override
		if !s.Overrides[lastID].Override.Equal(override) {
			delete(removed, lastID)
		}
	}
	for id, old := range s.Overrides {
		last := s.Shown[id]
		changedScore := !equalPoints(old.Override.Score(last), Override{}.Score(last)) || old.Override.Program != "" && current[id].Score != last.Score
		if changedScore && !successors[id].ChangesGrade() {
			removed[id] = old.Override
		}
	}
	return removed
}
