package class

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/students"
)

// This file decides, for each student, which of two folders has the result that counts after a merge.

// A version is what one folder has for a student.
type version struct {
	files    string    // their digest; "" without a submission
	since    time.Time // when they were downloaded, or found gone; zero in the folder of an earlier release
	key      journal.Key
	hasScore bool
}

// notGraded stands for the digest of files that a folder has never graded.
const notGraded = "?"

func (f *source) versionOf(id string, entries map[string]students.Student) version {
	v := version{since: f.facts.Arrived[id]}
	if entry, found := entries[id]; found && !entry.IsAbsent() {
		at, isStored := f.journal.ByID[id]
		v.files, v.key = cmp.Or(at.Key.Content, notGraded), at.Key
		v.hasScore = isStored && !at.IsJudgeError && !slices.Contains(f.run.Ungraded, id)
	}
	return v
}

func (s *merger) holderOf(id string) *source { return cmp.Or(s.holders[id], s.own) }

// addResults makes s.run the description of the folder that was graded last, and then replaces each student for whom the
// other folder has the newer submission.
func (s *merger) addResults(class sourceClass, theirs manifest.Run) {
	ours, name := s.run, class.name()
	theyAreLater := !ours.Time.After(theirs.Time) || s.lastRunInterrupted && s.settings == s.own
	if ours.Roster != nil && theirs.Roster == nil && ours.Key == theirs.Key && reflect.DeepEqual(ours.Values, theirs.Values) {
		theyAreLater = false // they would only lose the roster
	}
	earlier := theirs
	if theyAreLater {
		s.run, s.settings, earlier = theirs, class[0], ours
	} else if !reflect.DeepEqual(ours.Values, theirs.Values) {
		s.kept = append(s.kept, "the settings, which are newer than those of "+name)
	}
	ourEntries, theirEntries := byID(ours.Entries), byID(theirs.Entries)
	seen := map[string]bool{}
	for _, student := range slices.Concat(ours.Entries, theirs.Entries) {
		id := student.ID
		if seen[id] {
			continue
		}
		seen[id] = true
		holder := class.holderOf(id)
		own, other := s.holderOf(id).versionOf(id, ourEntries), holder.versionOf(id, theirEntries)
		takes := s.prefersTheirs(id, own, other, holder, theyAreLater)
		if takes != theyAreLater {
			s.run = s.run.WithStudent(id, earlier)
		}
		if s.arrived[id] = own.since; takes {
			s.holders[id], s.arrived[id] = holder, other.since
		}
		switch {
		case !takes && own.files != other.files:
			s.kept = append(s.kept, describeKept(student, own, other, name))
		case takes && own.files != "" && other.files == "":
			s.taken = append(s.taken, fmt.Sprintf("%s: the submission was removed in %s", student.Person().Label(), name))
		}
	}
}

// prefersTheirs reports whether the other folder's version of a student replaces this one's. The journals show which files
// came first if one folder has had both. Otherwise the times do.
func (s *merger) prefersTheirs(id string, own, other version, holder *source, theyAreLater bool) bool {
	if own.files == other.files {
		if theyAreLater { // a failure of the grader does not replace a score
			return other.hasScore || !own.hasScore || !isCurrent(own.key, s.run.Key)
		}
		return other.hasScore && own.key == other.key && s.holderOf(id).journal.ByID[id].IsJudgeError
	}
	weHadTheirs := other.files == "" || slices.ContainsFunc(append(slices.Clip(s.added), s.own), func(f *source) bool { return f.journal.Had(id, other.files) })
	theyHadOurs := own.files == "" || holder.journal.Had(id, own.files)
	switch {
	case weHadTheirs != theyHadOurs:
		return theyHadOurs
	case !own.since.Equal(other.since):
		return other.since.After(own.since)
	}
	return theyAreLater
}

func describeKept(student students.Student, own, other version, name string) string {
	switch label := student.Person().Label(); {
	case own.files == "":
		return fmt.Sprintf("%s without a submission; the one in %s was removed since", label, name)
	case other.files == "":
		return fmt.Sprintf("%s, whose submission is not in %s", label, name)
	default:
		return fmt.Sprintf("the result of %s, which is newer than that in %s", label, name)
	}
}

func byID(entries []students.Student) map[string]students.Student {
	all := map[string]students.Student{}
	for _, entry := range entries {
		all[entry.ID] = entry
	}
	return all
}
