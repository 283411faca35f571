package class

import (
	"errors"
	"io/fs"

	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/manifest"
)

// checkOutput reads the last run into the session, and checks that the output folder does not
// belong to another shard (part of a class), track or class, whose reports this run would overwrite. It also
// finds the submissions that are gone: graded earlier, but no longer in the class's folder.
func (u *update) checkOutput() (err error) {
	s := u.session
	out := s.plan.Out
	if s.previous, err = folder.Folder(out).Manifest(); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err == nil && s.previous.Shard.String() != s.plan.Shard.String() {
		return &ShardError{Out: out, Has: s.previous.Shard, Wants: s.plan.Shard}
	}
	if s.facts, err = readFacts(s.folder, s.previous, s.journal); err != nil {
		return err
	}
	track, err := s.journal.Track()
	if err != nil {
		return err
	}
	if track != "" && s.plan.Track != "" && track != s.plan.Track {
		return &OtherTrackError{Out: out, Has: track, Wants: s.plan.Track}
	}
	entries := toStored(s.plan.Entries)
	gone, err := s.previous.CheckClass(out, s.plan.Folder, s.journal, entries)
	u.gone = manifest.MergeGone(entries, s.previous.Gone, gone)
	var labels []string
	for _, r := range gone {
		// A student whose points were set with "isrgrade decide" is not reported here. That student keeps a row in the
		// reports, and appears on the list "Needs your attention".
		if s.facts.Commands[r.ID].Override.Points == nil {
			labels = append(labels, r.Person().Label())
		}
	}
	if len(labels) > 0 && s.plan.Watch.Gone != nil {
		s.plan.Watch.Gone(labels)
	}
	return err
}
