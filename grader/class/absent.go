package class

import (
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/submission"
)

// This file handles students without a submission: those who never had one ("absent"), and those whose
// submission has left the class's folder ("gone"). An [Override], the instructor's manual correction of a
// grade, or a command may still name them. A manifest is the stored description of a run.

// isAbsent reports whether the entry is a placeholder for a student who has no submission, but gets points
// from an override.
func (e Entry) isAbsent() bool { return e.Program == "" && len(e.Files) == 0 }

// otherID is the id of a student without a submission if a submission has the student's first id. Moodle's groups
// and participants, for example, are numbered independently.
func otherID(id string) string { return "student-" + id }

// withDistinctIDs returns gaps, which may be nil, with ids for the missing students that no submission has.
func withDistinctIDs(gaps *grader.RosterGaps, entries []Entry) *grader.RosterGaps {
	isTaken := func(person grader.Person) bool {
		at := indexOfID(entries, person.ID)
		return at >= 0 && !entries[at].isAbsent()
	}
	if gaps == nil || !slices.ContainsFunc(gaps.Missing, isTaken) {
		return gaps
	}
	distinct := *gaps
	distinct.Missing = slices.Clone(gaps.Missing)
	for i, person := range gaps.Missing {
		if isTaken(person) {
			distinct.Missing[i].ID = otherID(person.ID)
		}
	}
	return &distinct
}

// missingEntries returns an entry without files for each student in gaps.Missing, which lists those on the
// roster who handed in nothing. The receiver and gaps may be nil.
func (r *Roster) missingEntries(gaps *grader.RosterGaps) []Entry {
	if gaps == nil {
		return nil
	}
	rosterIndex := map[string]int{} // indices in the roster, by student id
	if r != nil {
		for at := range r.list.Students {
			rosterIndex[otherID(r.person(at).ID)], rosterIndex[r.person(at).ID] = at, at
		}
	}
	var entries []Entry
	for _, person := range gaps.Missing {
		entry := Entry{ID: person.ID, Name: person.Name}
		if at, found := rosterIndex[person.ID]; found {
			entry.Email, entry.Keys = r.list.Students[at].Email, r.list.Students[at].Keys // Keys are the student's other ids
		}
		entries = append(entries, entry)
	}
	return entries
}

// students returns the submissions, and the students of the roster who have none.
func (p Plan) students() []Entry {
	submissions := slices.DeleteFunc(slices.Clone(p.Entries), Entry.isAbsent)
	return append(submissions, p.Students.missingEntries(p.Roster)...)
}

// entriesWithAbsent returns the plan's entries, and one for each student without a submission whose points an
// override or one of the commands sets.
func (p Plan) entriesWithAbsent(commands map[string]command) []Entry {
	entries := slices.Clip(p.Entries)
	add := func(entry Entry, points *grader.Points) {
		if points != nil && indexOfID(entries, entry.ID) < 0 {
			entries = append(entries, entry)
		}
	}
	for _, entry := range p.Students.missingEntries(p.Roster) {
		add(entry, p.Overrides[entry.ID].Points)
	}
	for _, c := range commands {
		if p.Shard.Count <= 1 { // all shards must have the same entries
			add(c.Student.entry(), c.Override.Points)
		}
	}
	if order := intake.IDOrder(); len(entries) > len(p.Entries) {
		slices.SortStableFunc(entries, func(a, b Entry) int { return order(a.ID, b.ID) })
	}
	return entries
}

// withDecidedRows is for a session that cannot grade. It gives a row to exactly those students without a submission
// whose points are set, and returns m with these rows.
func (s *session) withDecidedRows(m manifest) (manifest, error) {
	s.plan.Entries = slices.DeleteFunc(slices.Clone(s.plan.Entries), func(e Entry) bool { return e.isAbsent() && m.Overrides[e.ID].Points == nil })
	s.plan.Entries = s.plan.entriesWithAbsent(s.facts.Commands)
	s.selectShard()
	for _, entry := range s.entries {
		if !entry.isAbsent() || s.hasResult(entry.ID) || slices.Contains(m.Ungraded, entry.ID) {
			continue
		}
		example, err := s.anyResult()
		if err != nil {
			return m, err
		}
		s.keys[entry.ID] = s.newJob(entry).key
		if s.hasResult(entry.ID) {
			continue
		}
		if err := s.journal.Add(entry.ID, s.keys[entry.ID], entry.withIdentity(absentResult(example))); err != nil {
			return m, err
		}
	}
	m.Entries = toStored(s.plan.Entries)
	return m, nil
}

func nothingHandedIn() *archive.RefusedError {
	return &archive.RefusedError{What: "nothing was handed in", Remedy: "tell your instructor if that is wrong"}
}

// absentResult returns what a run records for a student without a submission, given any other of its results.
func absentResult(other grader.Result) grader.Result {
	build := submission.RefusedBuild(nothingHandedIn().What, nothingHandedIn().Remedy)
	result := grader.Result{
		Schema: other.Schema, Grader: other.Grader, Track: other.Track, Dialect: other.Dialect, DialectFile: other.DialectFile, Seed: other.Seed,
		Verdict: grader.CompileFailed, MaxScore: other.MaxScore, HiddenCases: other.HiddenCases, Mistakes: []grader.Claim{}, Build: &build,
	}
	for _, stage := range other.Stages {
		result.Stages = append(result.Stages, grader.StageResult{ID: stage.ID, Title: stage.Title, MaxScore: stage.MaxScore, Cases: stage.Cases})
	}
	for _, c := range other.Cases {
		result.Cases = append(result.Cases, grader.CaseResult{Name: c.Name, Stage: c.Stage, Hidden: c.Hidden, Verdict: grader.CompileFailed, MaxScore: c.MaxScore})
	}
	return result
}

// allEntries returns the submissions of the run, and those that had left the folder before it.
func (m manifest) allEntries() []Entry { return fromStored(slices.Concat(m.Entries, m.Gone)) }

// mergeGone concatenates lists of gone submissions, without duplicates and without those that are back in
// entries.
func mergeGone(entries []Entry, lists ...[]storedEntry) []storedEntry {
	skip := map[string]bool{}
	for _, entry := range entries {
		skip[entry.ID] = !entry.isAbsent()
	}
	var gone []storedEntry
	for _, entry := range slices.Concat(lists...) {
		if !skip[entry.ID] {
			gone, skip[entry.ID] = append(gone, entry), true
		}
	}
	return gone
}

// unusedOverrides returns the students whose decision changes a grade, but who have no result to apply it to.
func (m manifest) unusedOverrides(facts factStore) []grader.Person {
	var unused []grader.Person
	joint := facts.joint(m.Overrides)
	for _, id := range overriddenIDs(joint) {
		if joint[id].changesGrade() && m.entryIndex(id) < 0 {
			unused = append(unused, m.person(id, facts, joint[id].describe()+", but there is no submission"))
		}
	}
	return unused
}

func (m manifest) entryIndex(id string) int {
	return slices.IndexFunc(m.Entries, func(r storedEntry) bool { return r.ID == id })
}

// person returns a student, who may have no submission, with a note.
func (m manifest) person(id string, facts factStore, note string) grader.Person {
	known := slices.Concat(fromStored(m.Entries), (*Roster)(nil).missingEntries(m.Roster), fromStored(m.Gone), facts.students())
	person := grader.Person{ID: id, Note: note}
	if at := indexOfID(known, id); at >= 0 {
		person.Name = known[at].Name
	}
	return person
}

// A student has the platform's id with a submission, and the roster's id without one.

// overrideID returns the id under which the run stored the override of a submission's author. It
// is one of the roster's ids (entry.Keys) instead of entry.ID if the author had no submission then.
func (m manifest) overrideID(entry Entry) string {
	if _, found := m.Overrides[entry.ID]; found {
		return entry.ID
	}
	for _, key := range entry.Keys {
		_, overridden := m.Overrides[key]
		if at := m.entryIndex(key); overridden && (at < 0 || m.Entries[at].entry().isAbsent()) {
			return key
		}
	}
	return entry.ID
}

// formerID returns the id that a student of a later run, which has the given entries, had in the run that m describes.
func (m manifest) formerID(id string, entries []Entry) string {
	if at := indexOfID(entries, id); at >= 0 && !entries[at].isAbsent() {
		return m.overrideID(entries[at])
	}
	if _, found := m.Overrides[id]; found || m.entryIndex(id) >= 0 {
		return id
	}
	for _, entry := range m.allEntries() {
		_, overridden := m.Overrides[entry.ID]
		if slices.Contains(entry.Keys, id) && indexOfID(entries, entry.ID) < 0 && (overridden || m.entryIndex(entry.ID) >= 0) {
			return entry.ID
		}
	}
	return id
}
