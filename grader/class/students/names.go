package students

import (
	"cmp"
	"path"
	"strings"

	"isrgrade/grader/result"
)

// This file is about the submissions whose ids come from their names, and not from a platform.

// Stem returns the part of the submission's name that stays when the student hands in again, which is all but the
// section and a file's extension.
func (s Student) Stem() string {
	name := path.Base(s.Program)
	if strings.HasPrefix(name, s.ID+".") {
		return s.ID
	}
	return name
}

// Prefix returns what precedes the id in the name of a clone, such as "leader-", or "".
func (s Student) Prefix() string {
	if assignment, found := strings.CutSuffix(path.Base(s.Program), "-"+s.ID); found {
		return assignment + "-"
	}
	return ""
}

// HasIDFromName reports whether the id is the submission's name, apart from an extension or a prefix.
func (s Student) HasIDFromName() bool {
	return s.Prefix() != "" || s.ID == s.Stem() || strings.HasPrefix(s.ID, s.Stem()+" (")
}

// SecondRepositories returns, by the id of a student, the clones that are named like that student's with a number
// added. GitHub Classroom names a repository so if the student accepts an assignment again. A clone that the roster
// gives to somebody is left out.
func SecondRepositories(all []Student) map[string][]Student {
	owners := map[string]string{}
	for _, s := range all {
		owners[s.Program] = s.ID
	}
	second := map[string][]Student{}
	for _, s := range all {
		first, isNumbered := strings.CutSuffix(strings.TrimRight(s.Program, "0123456789"), "-")
		if id, found := owners[first]; found && isNumbered && s.Version.IsOfClone() && len(s.Keys) == 0 {
			second[id] = append(second[id], s)
		}
	}
	return second
}

// WithChangedIDs returns a copy of gaps, which may be nil, in which the submissions have the given new ids.
func WithChangedIDs(gaps *result.RosterGaps, changed map[string]string) *result.RosterGaps {
	if gaps == nil {
		return nil
	}
	renamed := func(people []result.Person) (all []result.Person) {
		for _, person := range people {
			person.ID = cmp.Or(changed[person.ID], person.ID)
			all = append(all, person)
		}
		return all
	}
	next := *gaps
	next.Unknown = renamed(gaps.Unknown)
	next.Drafts = renamed(gaps.Drafts)
	next.Several = nil
	for _, student := range gaps.Several {
		var ids []string
		for _, id := range student.Submissions {
			ids = append(ids, cmp.Or(changed[id], id))
		}
		next.Several = append(next.Several, result.PersonSubmissions{Person: student.Person, Submissions: ids})
	}
	return &next
}
