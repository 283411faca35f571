package decision

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// A Conflict describes another folder's decision that a merge rejected, because this folder had made a different decision about
// the same student.
type Conflict struct {
	Record string `json:"record"` // the Identity of the other folder's last command about the student; may be ""
	From   string `json:"from"`   // the name of the other folder
	Does   string `json:"does"`   // the rejected decision, in words
}

// A Source is a shard or a copy of an output folder that is being merged.
type Source struct {
	Name  string // the name that messages use for the folder, such as "shard 1/2"
	Store Store
	Total result.Total // of the merged class; a [Conflict] is worded in these points
}

// MergeCommands merges the commands of another folder into s. For each student, it compares the records of the two logs:
//
//   - If the other log has no record that this log lacks, nothing changes.
//   - If only the other log has new records, its command replaces this folder's. That includes an undo.
//   - If both logs have new records, this folder's command stays. The other command becomes a [Conflict] if it differs.
//
// The argument present holds the students of the merged class, who may have other ids than in the source.
func (s *Store) MergeCommands(source Source, present []students.Student, stamp Stamp) {
	// owners maps the identity of each record in this log to the id that its student has in this folder. A record that both
	// logs share thus identifies a student whose id differs between the folders.
	owners := map[string]string{}
	for id, history := range s.History {
		for _, r := range history {
			owners[r.Identity()] = id
		}
	}
	s.Overrides = merged(s.Overrides, source.Store.Overrides, func(_, _ Override) bool { return false })
	s.mergeObservations(source.Store)
	directory := students.NewDirectory(present)
	for _, id := range slices.Sorted(maps.Keys(source.Store.History)) {
		theirs := source.Store.History[id]
		if len(theirs) == 0 {
			continue
		}
		student := theirs[len(theirs)-1].Student
		if c, found := source.Store.Commands[id]; found { // The record of an override has only the student's id.
			student = c.Student
		}
		student.ID = id
		student.ID = cmp.Or(owners[theirs[0].Identity()], directory.CurrentID(student))
		if r := s.mergedCommand(student.ID, source, id); len(r.Copied) > 0 {
			r.Kind, r.Student, r.Stamp = Merged, student, stamp
			s.Add(r)
		}
	}
}

// mergedCommand returns the record that merges the source's commands about one student into this log, by the rules of
// [Store.MergeCommands]. The student has the given id in this folder, and theirID in the source. If the source has nothing new,
// the result is the zero Record.
func (s *Store) mergedCommand(id string, source Source, theirID string) Record {
	ours, theirs := s.History[id], source.Store.History[theirID]
	own, other := s.Commands[id], source.Store.Commands[theirID]
	copied := source.copyMissing(theirs, ours)
	if len(copied) == 0 {
		return Record{}
	}
	isBehind := len(source.copyMissing(ours, theirs)) == 0
	// Combine the conflicts that the two folders have from earlier merges. Each conflict refers to the record of a rejected
	// decision. If the other folder's log also has that record, the other folder may have resolved the conflict since, so the
	// conflict is kept only if the other folder still lists it. The same holds in the opposite direction, unless this log is
	// behind the source's.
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
		r = own.As(Merged, Stamp{})
		r.Replaces = true
	case !own.Adjustment.HasSameParts(other.Adjustment):
		last := theirs[len(theirs)-1]
		conflicts = append(conflicts, Conflict{last.Identity(), source.Name, other.inWords(source.Total)})
	case own.Exists() && own.Facts.Files == other.Facts.Files && own.Facts.Score == other.Facts.Score:
		// Both folders made the same decision about the same files and score. Each command settled the entries that its own
		// folder showed, so the merged command settles both sets.
		own.Facts = own.Facts.joinedWith(other.Facts)
		r = own.As(Merged, Stamp{})
		r.Replaces = true
	}
	isOwn := func(c Conflict) bool { return c.Does == own.inWords(source.Total) }
	r.Copied, r.Conflicts = copied, slices.DeleteFunc(conflicts, isOwn)
	return r
}

// copyMissing returns copies of those records that are not in known. It sets their From to the source's name, unless they already
// came from a third folder.
func (source Source) copyMissing(records, known []Record) []Record {
	var copied []Record
	for _, r := range records {
		if !hasIdentity(known, r.Identity()) {
			r.From = cmp.Or(r.From, source.Name)
			copied = append(copied, r)
		}
	}
	return copied
}

func hasIdentity(records []Record, identity string) bool {
	return slices.ContainsFunc(records, func(r Record) bool { return r.Identity() == identity })
}

// Identity returns a string that identifies a record across output folders. A record and the copy that a merge makes of it have
// the same identity.
func (r Record) Identity() string { return encoded([]any{r.Kind, r.Student.ID, r.Time, r.Adjustment}) }

// HasSameParts reports whether two commands have the same effect on the grade, and the same note.
func (a Adjustment) HasSameParts(other Adjustment) bool {
	a.Reviewed = other.Reviewed
	return a.Equal(other)
}

func (r Record) inWords(total result.Total) string {
	return cmp.Or(r.In(total).Describe(), "no decision") + r.Adjustment.quotedNote()
}

// DescribeConflicts describes a student's decision in this folder, followed by the other folders' decisions that merges have
// rejected, as in "10 points deducted here, but accepted in shard 1/2". It returns "" if the student has no conflicts.
func (s State) DescribeConflicts(id string, total result.Total) string {
	if len(s.Conflicts[id]) == 0 {
		return ""
	}
	parts := []string{s.Commands[id].inWords(total) + " here"}
	for _, c := range s.Conflicts[id] {
		parts = append(parts, c.Does+" in "+c.From)
	}
	return strings.Join(parts, ", but ")
}
