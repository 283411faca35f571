package decision

import (
	"maps"
	"slices"
	"time"

	"isrgrade/internal/lists"
)

// A Snapshot is the input of [Store.After]. It describes the class as the new reports show it, at the end of a batch, a
// merge or a "decide" command.
type Snapshot struct {
	Stamp    Stamp
	Programs map[string]string // the programs that "decide --program" had chosen for this run, by id
	// Facts holds the facts of each student, by id. For the students in Ungraded, who have no current result, only the field
	// Entries is set.
	Facts    map[string]Facts
	Ungraded []string
	// Arrived holds the download times that a merge takes from the folders. Any other student whose files have changed gets the
	// time in Stamp.
	Arrived Arrivals
	// Rescored holds, by id, the score that a submission had before the instructor changed the settings.
	Rescored map[string]string
}

// After returns the store that the output folder should hold once the reports of a run are written. That store has the run's
// facts as Shown, and new log records for each command that the run has changed. After does not modify s.
func (s Store) After(run Snapshot) Store {
	next, current := s.Clone(), maps.Clone(run.Facts)
	next.Shown = maps.Clone(run.Facts)
	for _, id := range run.Ungraded {
		last := s.Shown[id]
		last.Entries = lists.AppendNew(slices.Clone(last.Entries), current[id].Entries...)
		next.Shown[id] = last
		delete(current, id)
	}
	for _, r := range s.commandRecords(run, current) {
		next.Add(r)
	}
	next.Arrived = s.arrivals(run, next.Shown)
	next.Versions = map[string][]Version{}
	maps.Copy(next.Versions, s.Versions)
	for id := range s.Shown {
		if replaced := s.replaced(id, next.Shown[id], run.Stamp.Time); replaced != nil {
			next.Versions[id] = slices.Concat(s.Versions[id], replaced)
		}
	}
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
// the run has graded the program that the command chose, new settings have moved the score of late work, or the
// run has found a status (late or draft) that the instructor had already seen in a grade sheet.
func (s Store) commandRecords(run Snapshot, current map[string]Facts) []Record {
	var records []Record
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		c := s.Commands[id]
		now, found := current[id]
		if !found {
			continue
		}
		if c.Pending && c.Adjustment.Program == run.Programs[id] {
			c.Facts, c.Pending = c.Facts.WithProgram(now), false
		}
		c = c.withFacts(func(f Facts) Facts { return f.WithKnownStatus(now.Status) })
		c.Facts = c.Facts.withNewSettings(c.Adjustment, run.Rescored[id], now)
		if encoded(c) != encoded(s.Commands[id]) {
			records = append(records, c.factsRecord(run.Stamp))
		}
	}
	return records
}
