package decision

import (
	"cmp"
	"maps"
	"slices"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/internal/lists"
)

// A Conflict is a decision of another folder that a merge did not take, because both folders had decided.
type Conflict struct {
	Record string `json:"record"` // identifies the other folder's last record about the student
	From   string `json:"from"`   // the name of that folder
	Does   string `json:"does"`   // the decision in words
}

// A Source is a shard or a copy of an output folder that is being merged.
type Source struct {
	Name    string // for the history and the list, such as "shard 1/2"
	IsShard bool
	Store   Store
}

// MergeCommands adds the commands of another folder. For each student, it compares the records of the two logs:
//
//   - If the other log has none that this one lacks, nothing changes.
//   - If only the other log has new ones, its decision replaces this one's, even if that is no decision at all.
//   - If both have, this folder's decision stays. Unless the two are equal, the other becomes a [Conflict].
//
// The argument present holds the students of the merged class, who may have other ids than in the source.
func (s *Store) MergeCommands(source Source, present []students.Student, stamp Stamp) {
	owners := map[string]string{} // the ids of the students here, by the identity of their records
	for id, history := range s.History {
		for _, r := range history {
			owners[r.Identity()] = id
		}
	}
	for _, id := range slices.Sorted(maps.Keys(source.Store.History)) {
		theirs := recordsOf(source.Store.History[id], Commanded, Undone)
		if len(theirs) == 0 {
			continue
		}
		student := theirs[len(theirs)-1].Student
		student.ID = id
		student.ID = cmp.Or(owners[theirs[0].Identity()], students.CurrentID(student, present))
		if r := s.mergedCommand(student.ID, source, id); len(r.Copied) > 0 {
			r.Kind, r.Student, r.Stamp = Merged, student, stamp
			s.Add(r)
		}
	}
}

// mergedCommand returns the record that merges the commands about a student, who has theirID in the source.
func (s *Store) mergedCommand(id string, source Source, theirID string) Record {
	ours, theirs := recordsOf(s.History[id], Commanded, Undone), recordsOf(source.Store.History[theirID], Commanded, Undone)
	own, other := s.Commands[id], source.Store.Commands[theirID]
	copied := source.copies(theirs, ours)
	if len(copied) == 0 {
		return Record{}
	}
	isBehind := len(source.copies(ours, theirs)) == 0
	// A folder that has a conflict's record knows best whether that decision still stands.
	conflicts := slices.DeleteFunc(slices.Clone(s.Conflicts[id]), func(c Conflict) bool { return hasIdentity(theirs, c.Record) })
	for _, c := range source.Store.Conflicts[theirID] {
		if isBehind || !hasIdentity(ours, c.Record) || slices.Contains(s.Conflicts[id], c) {
			conflicts = append(conflicts, c)
		}
	}
	var r Record
	switch {
	case isBehind:
		own = other
		r = own.Record(Merged, Stamp{})
		r.Replaces = true
	case !own.Override.hasSameParts(other.Override):
		conflicts = append(conflicts, Conflict{theirs[len(theirs)-1].Identity(), source.Name, other.inWords()})
	case own.Exists() && own.Facts.Files == other.Facts.Files && own.Facts.Score == other.Facts.Score:
		// Each of two equal commands has settled the entries that its own folder showed.
		own.Facts.Entries = lists.AppendNew(slices.Clone(own.Facts.Entries), other.Facts.Entries...)
		own.Facts.SheetEntries = lists.AppendNew(slices.Clone(own.Facts.SheetEntries), other.Facts.SheetEntries...)
		r = own.Record(Merged, Stamp{})
		r.Replaces = true
	}
	r.Copied, r.Conflicts = copied, slices.DeleteFunc(conflicts, func(c Conflict) bool { return c.Does == own.inWords() })
	return r
}

// MergeOverride returns the override that a student has after a merge, given those of this folder and of the source. The
// side that has changed it since the logs' last common record wins. If both have, this folder wins, and lists a conflict.
//
// The log alone cannot decide this, because a new folder reads its overrides from the configuration file, and so shares no
// record with any other. Such a folder is compared with lastMerged, the override that the source of the last merge had.
func (s *Store) MergeOverride(id string, ours, theirs, lastMerged Override, source Source, stamp Stamp) Override {
	history := recordsOf(source.Store.History[id], Overridden)
	var base Override
	if source.IsShard || len(history) > 0 && history[0].FromFirstRun {
		base = lastMerged
	}
	for _, r := range history {
		if hasIdentity(s.History[id], r.Identity()) {
			base = r.Set
		}
	}
	merged := Record{Kind: Merged, Student: students.Student{ID: id}, Stamp: stamp, Copied: source.copies(history, s.History[id]), Conflicts: s.Conflicts[id]}
	switch {
	case theirs.Equal(ours) && theirs.Key != base.Key, !theirs.Equal(base) && ours.Equal(base):
		ours = theirs
	case !theirs.Equal(base) && !theirs.Equal(ours):
		merged.Conflicts = append(slices.Clip(merged.Conflicts), Conflict{From: source.Name, Does: theirs.asOverride()})
	}
	if len(merged.Copied) > 0 || len(merged.Conflicts) > len(s.Conflicts[id]) {
		s.Add(merged)
	}
	return ours
}

// KeepOneGrade is called once a student's command and override are merged, and returns the override. If one folder has changed
// the grade by a command and the other by an override, this folder keeps what it had before, and lists a conflict.
func (s *Store) KeepOneGrade(id string, ownCommand Command, ownOverride, merged Override, source Source, stamp Stamp) Override {
	command := s.Commands[id]
	if !merged.ChangesGrade() || !command.Override.ChangesGrade() {
		return merged
	}
	conflict := Conflict{From: source.Name, Does: merged.asOverride()}
	if ownOverride.ChangesGrade() {
		conflict.Does = command.inWords()
	}
	r := ownCommand.Record(Merged, stamp)
	r.Student, r.Replaces, r.Conflicts = command.Student, true, append(slices.Clip(s.Conflicts[id]), conflict)
	s.Add(r)
	return ownOverride
}

// MergeRemovals copies the removed overrides that the source still lists. Only a new folder needs that, since any other
// notices by itself that an override is gone.
func (s *Store) MergeRemovals(source Source, stamp Stamp) {
	for _, id := range IDs(source.Store.Removed) {
		s.Add(Record{Kind: ScoreRestored, Student: students.Student{ID: id}, Set: source.Store.Removed[id], Stamp: stamp})
	}
}

// copies returns the records that known lacks, marked with the folder in which they were made.
func (source Source) copies(records, known []Record) []Record {
	var copied []Record
	for _, r := range records {
		if !hasIdentity(known, r.Identity()) {
			r.From = cmp.Or(r.From, source.Name)
			copied = append(copied, r)
		}
	}
	return copied
}

func recordsOf(history []Record, kinds ...Kind) []Record {
	return slices.DeleteFunc(slices.Clone(history), func(r Record) bool { return !slices.Contains(kinds, r.Kind) })
}

func hasIdentity(records []Record, identity string) bool {
	return slices.ContainsFunc(records, func(r Record) bool { return r.Identity() == identity })
}

// Identity is the same for a record and for its copy in another folder.
func (r Record) Identity() string { return encoded([]any{r.Kind, r.Student.ID, r.Time, r.Set}) }

// hasSameParts reports whether two commands have the same effect on the grade, and the same note.
func (o Override) hasSameParts(other Override) bool {
	o.Reviewed = other.Reviewed
	return o.Equal(other)
}

func (c Command) inWords() string {
	return cmp.Or(c.Describe(), "no decision") + c.Override.quotedNote()
}

func (o Override) asOverride() string {
	if o == (Override{}) {
		return "no override"
	}
	return "the override " + o.Describe() + o.quotedNote()
}

// DescribeConflicts returns a student's decision beside those that merges did not take, or "" if there are none.
func (s State) DescribeConflicts(id string, override Override) string {
	if len(s.Conflicts[id]) == 0 {
		return ""
	}
	text := s.Commands[id].inWords()
	if override != (Override{}) && !s.Commands[id].Override.ChangesGrade() {
		text = override.asOverride()
	}
	text += " here"
	for _, c := range s.Conflicts[id] {
		text += ", but " + c.Does + " in " + c.From
	}
	return text
}
