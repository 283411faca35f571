package class

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/store/manifest"
)

func TestAnOutputFolderKeepsItsExercise(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith("never-shrinks"), "alan.sh": scriptWith()})
	s.plan.Track = isrExercise().ID
	s.run()
	want, runs := s.reports(), s.runs.Load()
	s.plan.Track = "another"
	_, err := s.tryRun(context.Background())
	var refusal *manifest.OtherTrackError
	if !errors.As(err, &refusal) || !strings.Contains(err.Error(), "track "+isrExercise().ID) {
		t.Fatalf("with another track the error is %v; want one that names the folder's", err)
	}
	sameReports(t, s.reports(), want)
	if s.runs.Load() != runs {
		t.Error("programs were run with the wrong exercise")
	}
	s.plan.Out = filepath.Join(t.TempDir(), "out")
	if _, err := s.tryRun(context.Background()); err != nil {
		t.Errorf("a new folder must accept any exercise; got %v", err)
	}
}
