package class

import (
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
)

// load reads the last run and the facts of the plan's output folder, and starts an update of it.
func load(w *folder.Writer, plan Plan) (*update, error) {
	state, err := w.Load(w.Journal, plan.upgrader())
	if err != nil {
		return nil, err
	}
	if isUsed := state.Run.Schema != ""; isUsed && state.Run.Shard.String() != plan.Shard.String() {
		return nil, refusal.New("give each shard an output folder of its own",
			"%s holds shard %s, and this is shard %s", plan.Out, state.Run.Shard, plan.Shard)
	}
	if err := state.Run.CheckMoodle(plan.Out, plan.moodleAddress()); err != nil {
		return nil, err
	}
	if plan, err = plan.withUnselected(state.Run, state.Store, w.Journal); err != nil {
		return nil, err
	}
	s := newSession(plan, w.Journal, state.Run, state.Store)
	s.writer = w
	u := &update{session: s, earlierScores: map[string]manifest.EarlierScore{}, lastRunInterrupted: w.Has(folder.Unfinished)}
	return u, u.checkOutput()
}

// checkOutput checks that the output folder does not belong to another track or class, whose reports this run would
// overwrite. It also finds the submissions that are gone: graded earlier, but no longer in the class's folder.
func (u *update) checkOutput() error {
	s := u.session
	out := s.plan.Out
	track, err := s.journal.Track()
	if err != nil {
		return err
	}
	if track != "" && s.plan.Track != "" && track != s.plan.Track {
		return &manifest.OtherTrackError{Out: out, Has: track, Wants: s.plan.Track}
	}
	submissions := toStored(s.class)
	gone, err := s.previous.CheckClass(out, s.plan.Folder, s.journal, submissions)
	u.gone = manifest.MergeGone(submissions, s.previous.Gone, gone)
	var labels []string
	for _, r := range gone {
		// A student whose points were set with "isrgrade decide" is not reported here. That student keeps a row in the
		// reports, and appears on the list "Needs your attention".
		if s.store.Commands[r.ID].Adjustment.Points == nil {
			labels = append(labels, r.Person().Label())
		}
	}
	if len(labels) > 0 && s.plan.Watch.Gone != nil {
		s.plan.Watch.Gone(labels)
	}
	return err
}
