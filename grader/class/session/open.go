package session

import (
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
)

// StartUpdate reads the last run and the facts of the scope's output folder, and starts an update of it. Unless it is
// nil, tellGone gets the names of the submissions that have left the class's folder.
func StartUpdate(w *folder.Writer, scope Scope, tellGone func(labels []string)) (*Update, error) {
	state, err := w.Load(w.Journal, scope.Upgrader())
	if err != nil {
		return nil, err
	}
	if isUsed := state.Run.Schema != ""; isUsed && state.Run.Shard.String() != scope.Shard.String() {
		return nil, refusal.New("give each shard an output folder of its own",
			"%s holds shard %s, and this is shard %s", scope.Out, state.Run.Shard, scope.Shard)
	}
	if err := state.Run.CheckMoodle(scope.Out, scope.MoodleAddress()); err != nil {
		return nil, err
	}
	if scope, err = scope.withUnselected(state.Run, state.Store, w.Journal); err != nil {
		return nil, err
	}
	s := New(scope, w.Journal, state.Run, withStoredCells(state.Store, scope.Out))
	s.Writer = w
	u := &Update{
		Session: s, EarlierScores: map[string]manifest.EarlierScore{}, LastRunInterrupted: w.Has(folder.Unfinished),
	}
	return u, u.checkOutput(tellGone)
}

// checkOutput checks that the output folder does not belong to another track or class, whose reports this run would
// overwrite. It also finds the submissions that are gone: graded earlier, but no longer in the class's folder.
func (u *Update) checkOutput(tellGone func(labels []string)) error {
	s := u.Session
	out := s.Scope.Out
	track, err := s.Journal.Track()
	if err != nil {
		return err
	}
	if track != "" && s.Scope.Track != "" && track != s.Scope.Track {
		return &manifest.OtherTrackError{Out: out, Has: track, Wants: s.Scope.Track}
	}
	submissions := collect.ToStored(s.Class)
	gone, err := s.Previous.CheckClass(out, s.Scope.Folder, s.Journal, submissions)
	u.Gone = manifest.MergeGone(submissions, s.Previous.Gone, gone)
	var labels []string
	for _, r := range gone {
		// A student whose points were set with "isrgrade decide" is not reported here. That student keeps a row in the
		// reports, and appears on the list "Needs your attention".
		if s.Store.Commands[r.ID].Adjustment.Points == nil {
			labels = append(labels, r.Person().Label())
		}
	}
	if len(labels) > 0 && tellGone != nil {
		tellGone(labels)
	}
	return err
}
