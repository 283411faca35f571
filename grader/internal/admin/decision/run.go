package decision

import (
	"maps"
	"reflect"
	"slices"

	"isrgrade/grader/internal/admin/students"
)

// A Run is what a finished run, merge or decision shows.
type Run struct {
	Stamp     Stamp
	Overrides Overrides
	File      string            // the configuration file that has them
	Programs  map[string]string // the programs that commands had asked it to grade
	// Facts are those of each student. The students in Ungraded have no current result, and so only entries.
	Facts    map[string]Facts
	Ungraded []string
	FormerID func(id string) string // returns the id that a student had in the last run
	InShards map[string]Written     // the overrides of the shards, for a merge
}

// After returns what to store once the reports of a run are written.
func (s Store) After(run Run) Store {
	next, current := s.Clone(), maps.Clone(run.Facts)
	next.Shown = maps.Clone(run.Facts)
	for _, id := range run.Ungraded {
		last := s.Shown[id]
		last.Entries = appendNew(slices.Clone(last.Entries), current[id].Entries...)
		next.Shown[id] = last
		delete(current, id)
	}
	for _, r := range slices.Concat(s.overrideRecords(run, current), s.removalRecords(run, current), s.commandRecords(run, current)) {
		next.Add(r)
	}
	next.Sheets = s.afterRun(s.Shown, next.Shown)
	return next
}

// commandRecords returns what a run adds to the facts of the commands.
func (s Store) commandRecords(run Run, current map[string]Facts) []Record {
	var records []Record
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		c := s.Commands[id]
		now, found := current[id]
		if !found {
			continue
		}
		c.Superseded = c.Superseded || !reflect.DeepEqual(c.Covers, run.Overrides[id])
		if c.Pending && c.Override.Program == run.Programs[id] {
			c.Facts, c.Pending = c.Facts.WithProgram(now), false
		}
		c.Facts = c.Facts.Learn(now.Status)
		if encoded(c) != encoded(s.Commands[id]) {
			records = append(records, c.factsRecord(run.Stamp))
		}
	}
	return records
}

// overrideRecords returns the changes in the overrides. An override lives apart from the output folder, so the facts
// that it was written for have to be inferred. One whose student has no current result waits for that.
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

// written returns an override with the facts that it was written for. Those of a new or edited override are the
// facts of the last run.
func (s Store) written(run Run, id string, now Facts) Written {
	override, lastID := run.Overrides[id], run.FormerID(id)
	old, found := s.Overrides[lastID]
	if found && old.Override.Equal(override) {
		old.Facts = old.Facts.Learn(now.Status)
		return old
	}
	if len(s.Shown) == 0 { // there is no last run
		return run.firstWritten(id, now)
	}
	seen := s.Shown[lastID]
	isNewDeduction := override.Deduct != nil && !equalPoints(override.Deduct, old.Override.Deduct)
	keepsChoice := override.Program != "" && override.Program == old.Override.Program // it was made among other files
	switch {
	case isNewDeduction && !keepsChoice && seen.Files != now.Files && now.Files != "":
		// The deduction is for work that was about to be graded, whose entries nobody has seen.
		seen, seen.Entries = now, nil
	case override.Program != old.Override.Program:
		seen = seen.WithProgram(now)
	}
	inherited := old.Inherited && override.ChangesGrade() && override.Describe() == old.Override.Describe()
	seen = s.WithSheet(lastID, seen)
	if !override.Reviewed { // see Store.CommandFacts
		seen.SheetEntries = withoutKey(seen.SheetEntries, KeyNotInSheet)
	}
	return Written{override, seen.Learn(now.Status), inherited}
}

// firstWritten is [Store.written] for a new output folder. The instructor can have seen its facts only in another folder:
// in a shard, or in one that is unknown. Only an override that judges the result shows that.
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

// removedOverrides returns the overrides that had changed a score when this run or an earlier one dropped them. A
// later override of the student settles that.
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
