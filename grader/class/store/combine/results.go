package combine

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
)

// This file decides, for each student, which of two folders has the result that counts after a merge.

// A version describes one student's submission and result in one of the two folders that are being merged.
type version struct {
	files           string    // the digest of the submitted files; "" without a submission
	since           time.Time // when the files were downloaded or found to be gone; zero if unknown
	key             journal.Key
	hasScore        bool
	program         string            // the program that "decide --program" had chosen when the folder was graded
	platform        students.Version  // what the download said about the files; unset if the instructor has chosen them
	rollback        manifest.Rollback // the folder's rollback for this student, or the zero value
	hasOpenRollback bool              // whether the files are the result of a rollback that nobody has accepted
}

// notGraded is the placeholder in version.files for a submission that the folder lists but has never graded.
const notGraded = "?"

func (f *Source) versionOf(id string, submissions map[string]students.Student) version {
	v := version{since: f.Store.Arrived[id], program: f.Run.Programs[id]}
	if student := submissions[id]; !student.IsAbsent() {
		at, isStored := f.Journal.ByID[id]
		v.files, v.key = cmp.Or(at.Key.Content, notGraded), at.Key
		v.hasOpenRollback = f.Run.HasOpenRollback(id, f.Store)
		if _, wentBack := f.Run.Rollbacks[id]; !wentBack || v.hasOpenRollback {
			v.platform = student.Version
		}
		v.hasScore = isStored && !at.IsJudgeError && !slices.Contains(f.Run.Ungraded, id)
	}
	return v
}

// hasOtherChoiceAndCases reports whether two results differ in the chosen program and in the cases. Choosing a program
// changes the digest of the files, but does not make them newer.
func (v version) hasOtherChoiceAndCases(other version) bool {
	return v.files != "" && other.files != "" && v.program != other.program && v.key.Suite != other.key.Suite
}

// HolderOf returns the folder whose result counts for a student after the merge.
func (m *Merger) HolderOf(id string) *Source { return cmp.Or(m.holders[id], m.own.Source) }

// addResults decides, for each student, whether the current result or that of class counts; theirs is the manifest of class.
// m.Run becomes the manifest of the side that was graded last. Each student whose result is taken from the other side is then
// copied into m.Run from that side's manifest.
func (m *Merger) addResults(class FolderSet, theirs manifest.Manifest) {
	ours, name := m.Run, class.name()
	theyAreLater := !ours.Time.After(theirs.Time) || m.own.Interrupted && m.Settings == m.own.Source
	if ours.Roster != nil && theirs.Roster == nil && ours.Key == theirs.Key && reflect.DeepEqual(ours.Values, theirs.Values) {
		// Both sides have the same settings, but only ours has a roster. Keep our manifest, so that the roster is not lost.
		theyAreLater = false
	}
	earlier := theirs
	if theyAreLater {
		m.Run, m.Settings, earlier = theirs, class[0], ours
	} else if !reflect.DeepEqual(ours.Values, theirs.Values) {
		m.Kept = append(m.Kept, "the settings, which are newer than those of "+name)
	}
	ourEntries, theirEntries := byID(ours.Submissions), byID(theirs.Submissions)
	// If the other folder lists some of our current submissions as gone, it was last run on another section of the course. The
	// submissions that it has and we lack then belong to that section and were not withdrawn, so they are taken.
	isOtherSection := slices.ContainsFunc(theirs.Gone, func(s students.Student) bool { return !ourEntries[s.ID].IsAbsent() })
	seen, rollbacks := map[string]bool{}, map[string]manifest.Rollback{}
	for _, student := range slices.Concat(ours.Submissions, theirs.Submissions) {
		id := student.ID
		if seen[id] {
			continue
		}
		seen[id] = true
		holder := class.holderOf(id)
		own, other := m.HolderOf(id).versionOf(id, ourEntries), holder.versionOf(id, theirEntries)
		own.rollback, other.rollback = ours.Rollbacks[id], theirs.Rollbacks[id]
		takes := isOtherSection && own.files == "" && other.files != "" || m.prefersTheirs(id, own, other, holder, theyAreLater)
		if r, found := mergeRollbacks(own, other, takes); found {
			rollbacks[id] = r
		}
		if takes != theyAreLater {
			m.Run = m.Run.WithStudent(id, earlier)
		}
		if own.files == other.files {
			m.keepWholeClassLateness(ourEntries[id], theirEntries[id])
		}
		m.Arrived[id] = own.since
		if takes {
			m.holders[id], m.Arrived[id] = holder, other.since
		}
		if !takes && own.files != other.files && !own.hasOtherChoiceAndCases(other) {
			m.Kept = append(m.Kept, describeKept(student, own, other, name))
		}
	}
	m.Run.Rollbacks = rollbacks
	m.Run.LostByFileTime = m.lostByFileTime
	m.Run.Newest = manifest.JoinNewest(ours.Newest, theirs.Newest)
}

// keepWholeClassLateness keeps what the instructor has said of an upload in either folder, if no source mentions it.
func (m *Merger) keepWholeClassLateness(own, other students.Student) {
	for _, student := range []students.Student{own, other} {
		if student.Late.Source != late.WholeClass || own.UploadName() != other.UploadName() {
			continue
		}
		m.Run.Submissions = slices.Clone(m.Run.Submissions)
		merged := &m.Run.Submissions[students.Index(m.Run.Submissions, student.ID)]
		merged.Late = merged.Late.OrEarlier(student.Late)
	}
}

// prefersTheirs reports whether the other folder's version of a student's submission should replace ours. If the files differ,
// the newer ones win. If only one side's journal has both sets of files, that side's current files are the newer ones.
// Otherwise the download times decide. The argument holder is the folder that has the other version, and theyAreLater says
// whether that side was graded last.
func (m *Merger) prefersTheirs(id string, own, other version, holder *Source, theyAreLater bool) bool {
	if own.files == other.files {
		// With the same files, the later run wins, unless it has no score (for example, because the grader failed) and we have
		// a score that is valid under the merged settings.
		if theyAreLater {
			return other.hasScore || !own.hasScore || !own.key.CountsIn(m.Run.Key)
		}
		return other.hasScore && own.key.Digest() == other.key.Digest() && m.HolderOf(id).Journal.ByID[id].IsJudgeError
	}
	// Keep our submission. The other folder may lack it only because it was run on a part of the class.
	if other.files == "" {
		return false
	}
	weHadTheirs := slices.ContainsFunc(append(slices.Clip(m.added), m.own.Source), func(f *Source) bool { return f.Journal.Had(id, other.files) })
	theyHadOurs := own.files == "" || holder.Journal.Had(id, own.files)
	switch order, _ := other.platform.Compare(own.platform); {
	case order != 0:
		return order > 0
	// Keep the result for the cases that apply after the merge. The next batch grades the chosen program on them.
	case own.hasOtherChoiceAndCases(other):
		return theyAreLater
	case weHadTheirs != theyHadOurs:
		return theyHadOurs
	// Prefer the side without an open rollback. The time of a rollback is recent although its files are old, so comparing the
	// times would mislead.
	case own.hasOpenRollback != other.hasOpenRollback && own.files != "" && weHadTheirs:
		return own.hasOpenRollback
	case other.since.After(own.since):
		m.lostByFileTime[id] = own.files
		return true
	case own.since.After(other.since):
		m.lostByFileTime[id] = other.files
		return false
	}
	return theyAreLater
}

// mergeRollbacks returns the rollback to record for a student after the merge, and whether there is one. The argument takes
// reports whether the other folder's version won. Normally the result is the winning version's rollback. If the merge undoes the
// losing version's rollback by keeping the newer files, the result has Reverted set. The instructor is then still told, because
// the student may really have handed in the old files again.
func mergeRollbacks(own, other version, takes bool) (manifest.Rollback, bool) {
	winner, loser := own, other
	if takes {
		winner, loser = other, own
	}
	r := winner.rollback
	switch {
	case winner.files == loser.files && loser.rollback.Time.After(r.Time):
		r = loser.rollback
	case loser.hasOpenRollback && loser.rollback.Newer == winner.files:
		r = manifest.Rollback{Files: winner.files, Newer: winner.files, Time: loser.rollback.Time, Reverted: true}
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

func byID(submissions []students.Student) map[string]students.Student {
	all := map[string]students.Student{}
	for _, student := range submissions {
		all[student.ID] = student
	}
	return all
}
