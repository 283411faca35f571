package fakemoodle

import (
	"testing"
	"time"
)

func TestThePenaltyTakesAnEmptyAttemptForLateWork(t *testing.T) {
	site := Start(Settings{Max: 20, Due: time.Now().Add(-time.Hour), Attempts: 3, LatePenalty: 100})
	defer site.Close()
	user := site.Enroll(Student{First: "Ada"})
	site.HandIn(user, Work{Files: Files{"leader.c": "int a;"}, At: time.Now().Add(-2 * time.Hour)})
	for _, step := range []struct{ typed, want string }{{"18", "18"}, {"19", "0"}} {
		site.TypeGrade(user, step.typed)
		if got := site.Record(user).Gradebook; got != step.want {
			t.Errorf("after %s, the gradebook has %s; want %s", step.typed, got, step.want)
		}
	}
}
