package students

import (
	"path"
	"strings"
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
