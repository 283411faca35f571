package merge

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
	record   manifest.Rollback // the zero value for none
	wentBack bool              // the files had been replaced, and nobody has accepted their return
}

// notGraded stands for the digest of files that a folder has never graded.
const notGraded = "?"

func (f *Source) versionOf(id string, entries map[string]students.Student) version {
	v := version{since: f.Facts.Arrived[id]}
	if entry, found := entries[id]; found && !entry.IsAbsent() {
		at, isStored := f.Journal.ByID[id]
		v.files, v.key = cmp.Or(at.Key.Content, notGraded), at.Key
		v.wentBack = f.Run.HasOpenRollback(id, f.Facts)
		v.hasScore = isStored && !at.IsJudgeError && !slices.Contains(f.Run.Ungraded, id)
	}
	return v
}

// HolderOf returns the folder that has a student's result.
func (m *Merger) HolderOf(id string) *Source { return cmp.Or(m.holders[id], m.own.Source) }

// addResults makes m.Run the description of the folder that was graded last, and then replaces each student for whom the
// other folder has the newer submission.
func (m *Merger) addResults(class Class, theirs manifest.Run) {
	ours, name := m.Run, class.name()
	theyAreLater := !ours.Time.After(theirs.Time) || m.own.Interrupted && m.Settings == m.own.Source
	if ours.Roster != nil && theirs.Roster == nil && ours.Key == theirs.Key && reflect.DeepEqual(ours.Values, theirs.Values) {
		theyAreLater = false // they would only lose the roster
	}
	earlier := theirs
	if theyAreLater {
		m.Run, m.Settings, earlier = theirs, class[0], ours
	} else if !reflect.DeepEqual(ours.Values, theirs.Values) {
		m.Kept = append(m.Kept, "the settings, which are newer than those of "+name)
	}
	ourEntries, theirEntries := byID(ours.Entries), byID(theirs.Entries)
	// A folder that has dropped some of our students was graded on another section, so what we dropped was not withdrawn.
	isOtherSection := slices.ContainsFunc(theirs.Gone, func(s students.Student) bool { return !ourEntries[s.ID].IsAbsent() })
	seen, rollbacks := map[string]bool{}, map[string]manifest.Rollback{}
	for _, student := range slices.Concat(ours.Entries, theirs.Entries) {
		id := student.ID
		if seen[id] {
			continue
		}
		seen[id] = true
		holder := class.holderOf(id)
		own, other := m.HolderOf(id).versionOf(id, ourEntries), holder.versionOf(id, theirEntries)
		own.record, other.record = ours.Rollbacks[id], theirs.Rollbacks[id]
		takes := isOtherSection && own.files == "" && other.files != "" || m.prefersTheirs(id, own, other, holder, theyAreLater)
		if r, found := mergeRollbacks(own, other, takes); found {
			rollbacks[id] = r
		}
		if takes != theyAreLater {
			m.Run = m.Run.WithStudent(id, earlier)
		}
		m.Arrived[id] = own.since
		if takes {
			m.holders[id], m.Arrived[id] = holder, other.since
		}
		if !takes && own.files != other.files {
			m.Kept = append(m.Kept, describeKept(student, own, other, name))
		}
	}
	m.Run.Rollbacks = rollbacks
}

// prefersTheirs reports whether the other folder's version of a student replaces this one's. The journals show which files
// came first if one folder has had both. Otherwise the times do.
func (m *Merger) prefersTheirs(id string, own, other version, holder *Source, theyAreLater bool) bool {
	if own.files == other.files {
		if theyAreLater { // a failure of the grader does not replace a score
			return other.hasScore || !own.hasScore || !own.key.CountsIn(m.Run.Key)
		}
		return other.hasScore && own.key == other.key && m.HolderOf(id).Journal.ByID[id].IsJudgeError
	}
	if other.files == "" { // the other folder may have been graded on a part of the class
		return false
	}
	weHadTheirs := slices.ContainsFunc(append(slices.Clip(m.added), m.own.Source), func(f *Source) bool { return f.Journal.Had(id, other.files) })
	theyHadOurs := own.files == "" || holder.Journal.Had(id, own.files)
	switch {
	case weHadTheirs != theyHadOurs:
		return theyHadOurs
	case own.wentBack != other.wentBack && own.files != "" && weHadTheirs: // the time of a return says nothing about its files
		return own.wentBack
	case !own.since.Equal(other.since):
		return other.since.After(own.since)
	}
	return theyAreLater
}

// mergeRollbacks returns the record of the version that counts. If the merge reverts a return, that is listed too, since the
// student may really have handed in the old files again.
func mergeRollbacks(own, other version, takes bool) (manifest.Rollback, bool) {
	winner, loser := own, other
	if takes {
		winner, loser = other, own
	}
	r := winner.record
	switch {
	case winner.files == loser.files && loser.record.Time.After(r.Time):
		r = loser.record
	case loser.wentBack && loser.record.Newer == winner.files:
		r = manifest.Rollback{Files: winner.files, Newer: winner.files, Time: loser.record.Time, Reverted: true}
	}
	return r, r.Files != ""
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
