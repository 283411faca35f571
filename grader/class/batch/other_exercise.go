package batch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
)

// This file notices a class that is graded with the settings of another assignment.

// OtherExerciseError reports that most programs are for another exercise than the plan's. The run has left the output
// folder as it was.
type OtherExerciseError struct {
	Has, Wants      string // the track of the plan, and the one that most of those programs are for
	Count, Programs int
	HasResults      bool // whether the output folder holds results of the track Has
	IsTrackNamed    bool // whether a flag or a file of an earlier run has named that track
}

func (e *OtherExerciseError) Error() string {
	const text = "%d of %d programs are for the exercise %s, but this run is for %s, so no result is stored"
	return fmt.Sprintf(text, e.Count, e.Programs, e.Wants, e.Has)
}

// checkpoint returns the state to go back to if the run is for the wrong assignment. A run on whose track the
// instructor insists is never undone.
func (b *batch) checkpoint() (folder.Checkpoint, error) {
	if b.plan.TrackIsChosen {
		return folder.Checkpoint{}, b.session.Writer.DropCheckpoint()
	}
	return b.session.Writer.Checkpoint()
}

// checkExercise undoes a run of the whole class if most programs are for another exercise, unless the instructor has
// insisted on the track. Only running the programs can tell, and their results are stored at once, so that an
// interrupted run loses none.
func (b *batch) checkExercise(before folder.Checkpoint) error {
	s := b.session
	isWhole := s.Scope.Shard.IsWhole() && len(s.Scope.Only) == 0
	if !isWhole && !b.plan.TrackIsChosen {
		return nil
	}
	other, err := mostlyOtherExercise(s)
	if err != nil || other == nil || other.Wants == s.Previous.AcceptedTrack {
		return err
	}
	if b.plan.TrackIsChosen {
		b.acceptedTrack = other.Wants
		return nil
	}
	other.HasResults = before.HasResults
	other.IsTrackNamed = b.plan.Stated.KeepsLastRun && slices.Contains(s.Previous.Named, "track")
	if err := s.Writer.Restore(before); err != nil {
		return err
	}
	return other
}

// mostlyOtherExercise returns nil unless most programs, and at least two, are for other exercises.
func mostlyOtherExercise(s *session.Session) (*OtherExerciseError, error) {
	other := &OtherExerciseError{Has: s.Scope.Track}
	counts := map[string]int{}
	for i, submission := range s.Submissions {
		if unread := len(s.Submissions) - i; 2*(other.Count+unread) <= other.Programs+unread {
			return nil, nil
		}
		if !s.IsGraded(submission.ID) {
			continue
		}
		_, r, err := s.Journal.Read(s.Journal.ByID[submission.ID])
		if err != nil {
			return nil, err
		}
		if r.Language == "" {
			continue
		}
		other.Programs++
		if track := r.IntendedTrack(); track != r.Track {
			other.Count++
			counts[track]++
		}
	}
	for _, track := range slices.Sorted(maps.Keys(counts)) {
		if counts[track] > counts[other.Wants] {
			other.Wants = track
		}
	}
	if other.Count < 2 || 2*other.Count <= other.Programs {
		return nil, nil
	}
	return other, nil
}

// UndoMistakenRun undoes an interrupted run in the output folder out, unless its results show that it was for the right
// assignment. Otherwise the files of another assignment would count as the students' newest work, and its flags would
// be remembered. Call it before [LoadState]. A run that has graded no program yet loses nothing by this.
func UndoMistakenRun(out string) error {
	if out == "" || !folder.Folder(out).HasCheckpoint() {
		return nil
	}
	return folder.Folder(out).Change(func(w *folder.Writer) error {
		before, found := w.StoredCheckpoint()
		if !found {
			return nil
		}
		isRight, err := isMostlyOwnExercise(w.Journal, before.JournalSize)
		if err != nil || isRight {
			return err
		}
		return w.Restore(before)
	})
}

// isMostlyOwnExercise reports whether most of the programs that have run, among the results from an offset on, are for
// the exercise that they were graded in.
func isMostlyOwnExercise(results *journal.Journal, from int64) (bool, error) {
	own, other := 0, 0
	for _, at := range results.ByID {
		if at.Offset < from || at.IsJudgeError {
			continue
		}
		_, r, err := results.Read(at)
		switch {
		case err != nil:
			return false, err
		case r.IntendedTrack() != r.Track:
			other++
		case r.Verdict != result.CompileFailed:
			own++
		}
	}
	return own > other, nil
}

// HandedInSettings returns, for each submission of the plan, what the isrgrade.yaml beside its program says, or nil.
func HandedInSettings(ctx context.Context, plan Plan) []*result.FolderSettings {
	all := make([]*result.FolderSettings, len(plan.Submissions))
	for i, submission := range plan.Submissions {
		if ctx.Err() != nil {
			break
		}
		// A submission that cannot be unpacked is reported when it is graded.
		_, _ = submission.WithUnpackedCopy(func(staged intake.Staged) error {
			all[i] = plan.Grading.HandedInSettings(staged)
			return nil
		})
	}
	return all
}

// IsOtherExercise reports whether an error of [Run] says that the work is for another exercise or assignment.
func IsOtherExercise(err error) bool {
	// Without a new seed, the work may as well be resubmissions, whose authors must be held.
	if other, ok := errors.AsType[*session.OtherAssignmentError](err); ok {
		return other.HasOtherSeed
	}
	return errors.As(err, new(*OtherExerciseError)) || errors.As(err, new(*manifest.OtherTrackError))
}
