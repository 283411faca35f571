package class

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"

	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/students"
)

// checkOutput reads the last run into s.previous and s.facts, and checks that the output folder does not
// belong to another shard (part of a class), track or class, whose reports this run would overwrite. It also
// finds the submissions that are gone: graded earlier, but no longer in the class's folder.
func (s *update) checkOutput() (err error) {
	out := s.plan.Out
	if s.previous, err = folder.Folder(out).Manifest(); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err == nil && s.previous.Shard.String() != s.plan.Shard.String() {
		return &ShardError{out, s.previous.Shard, s.plan.Shard}
	}
	if s.facts, err = readFacts(s.folder, s.previous, s.journal); err != nil {
		return err
	}
	track, err := s.journal.Track()
	if err != nil {
		return err
	}
	if track != "" && s.plan.Track != "" && track != s.plan.Track {
		return &OtherTrackError{out, track, s.plan.Track}
	}
	gone, err := checkClass(s.previous, out, s.plan.Folder, s.journal, s.plan.Entries)
	s.gone = mergeGone(s.plan.Entries, s.previous.Gone, gone)
	var labels []string
	for _, r := range gone {
		if s.facts.Commands[r.ID].Override.Points == nil { // otherwise the row stays, and is listed
			labels = append(labels, r.Person().Label())
		}
	}
	if len(labels) > 0 && s.plan.Watch.Gone != nil {
		s.plan.Watch.Gone(labels)
	}
	return err
}

// ShardError reports that an output folder belongs to another shard.
type ShardError struct {
	Out        string
	Has, Wants Shard // the shards of the stored results and of this run
}

func (e *ShardError) Error() string {
	return fmt.Sprintf("%s holds shard %s, and this is shard %s; give each shard an output folder of its own", e.Out, e.Has, e.Wants)
}

// OtherTrackError reports that an output folder holds the results of another exercise.
type OtherTrackError struct {
	Out        string
	Has, Wants string // the track ids of the stored results and of this run
}

func (e *OtherTrackError) Error() string {
	return fmt.Sprintf("%s holds results of the track %s, and this run is of %s; give --track %s, or another output folder with -o", e.Out, e.Has, e.Wants, e.Has)
}

// OtherClassError reports that an output folder holds the gradebook of another class, which
// would be lost.
type OtherClassError struct {
	Out        string
	Has, Wants string // the class folders of the earlier run and of this run
	Count      int    // the number of submissions that have results in Out
}

func (e *OtherClassError) Error() string {
	return fmt.Sprintf("%s holds the results of %d submissions from %s, and none of them is in %s; give another output folder, or remove %s if its results are not needed",
		e.Out, e.Count, e.Has, e.Wants, e.Out)
}

// checkClass prevents a gradebook from being replaced by that of another class: at least one
// earlier submission must still be present, even if the folder has moved. It returns the graded
// submissions that are gone.
func checkClass(m manifest.Run, out, in string, graded *journal.Journal, entries []Entry) (gone []students.Student, err error) {
	inClass := map[string]bool{}
	for _, entry := range entries {
		inClass[entry.ID] = !entry.isAbsent() // an absent student has points from the instructor, but no files
	}
	count, anyPresent := 0, false
	for _, stored := range m.Entries {
		anyPresent = anyPresent || inClass[stored.ID]
		if _, found := graded.ByID[stored.ID]; !found || stored.IsAbsent() {
			continue
		}
		count++
		if !inClass[stored.ID] {
			gone = append(gone, stored)
		}
	}
	if count > 0 && !anyPresent {
		return nil, &OtherClassError{out, cmp.Or(m.Folder, "another folder"), in, count}
	}
	return gone, nil
}
