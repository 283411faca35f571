package manifest

import (
	"maps"
	"slices"

	"isrgrade/grader/class/record/students"
	"isrgrade/internal/lists"
)

// WithStudent returns m with one student's data replaced by that of the other run: the submission, the chosen program, and the
// mismatches with the roster. If the other run has no submission of that student, neither does the result. The caller must sort
// Submissions afterwards.
func (m Manifest) WithStudent(id string, other Manifest) Manifest {
	// keys collects the student's ids in the roster. Roster.Missing lists a student who has no submission under one of them.
	var keys []string
	for _, submissions := range [][]students.Student{m.Submissions, other.Submissions} {
		if at := students.Index(submissions, id); at >= 0 {
			keys = slices.Concat(keys, submissions[at].Keys)
		}
	}
	m.Submissions = replace(m.Submissions, other.Submissions, func(s students.Student) bool { return s.ID == id })
	programs := map[string]string{}
	maps.Copy(programs, m.Programs)
	if delete(programs, id); other.Programs[id] != "" {
		programs[id] = other.Programs[id]
	}
	m.Programs = programs
	if m.Roster == nil {
		return m
	}
	gaps, theirs := *m.Roster, students.RosterGaps{}
	if other.Roster != nil {
		theirs = *other.Roster
	}
	hasID := func(p students.Person) bool { return p.ID == id }
	gaps.Missing = replace(gaps.Missing, theirs.Missing, func(p students.Person) bool { return p.ID == id || slices.Contains(keys, p.ID) })
	gaps.Unknown, gaps.Drafts = replace(gaps.Unknown, theirs.Unknown, hasID), replace(gaps.Drafts, theirs.Drafts, hasID)
	gaps.Named = replace(gaps.Named, theirs.Named, func(n students.Naming) bool { return n.Submission == id })
	gaps.Several = replace(gaps.Several, theirs.Several, func(s students.PersonSubmissions) bool { return slices.Contains(s.Submissions, id) })
	m.Roster = &gaps
	return m
}

// replace returns a copy of ours without the elements that match, followed by the elements of theirs that match.
func replace[T any](ours, theirs []T, matches func(T) bool) []T {
	return append(slices.DeleteFunc(slices.Clone(ours), matches), lists.Filter(theirs, matches)...)
}
