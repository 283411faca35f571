package class

import (
	"cmp"
	"fmt"

	"isrgrade/grader/internal/admin/journal"
)

// OtherTrackError reports that an output folder holds the results of another exercise.
type OtherTrackError struct {
	Out        string
	Has, Wants string // the track ids of the stored results and of this run
}

func (e *OtherTrackError) Error() string {
	return fmt.Sprintf("%s holds results of the track %s, and this run is of %s; give --track %s, or another output folder with -o", e.Out, e.Has, e.Wants, e.Has)
}

// checkTrack prevents a class from being regraded with the wrong track.
func checkTrack(j *journal.Journal, out, wants string) error {
	has, err := j.Track()
	if err != nil {
		return err
	}
	if cmp.Or(has, wants) != cmp.Or(wants, has) {
		return &OtherTrackError{out, has, wants}
	}
	return nil
}
