package session

import (
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
)

// A merge refuses shards whose submissions differ, so a decision in one of them must not change those.
func TestOnlyAnOldShardKeepsARowWithoutASubmissionOrPoints(t *testing.T) {
	for shard, want := range map[manifest.Shard]int{{}: 0, {Index: 1, Count: 2}: 1, {Index: 2, Count: 2}: 1} {
		run := manifest.Manifest{Shard: shard, Submissions: []students.Student{{ID: "gus"}}, Ungraded: []string{"gus"}}
		s := Stored(Scope{}, run, new(journal.Journal), decision.Store{}.Clone())
		if run, err := s.SyncAbsent(run); err != nil || len(run.Submissions) != want {
			t.Errorf("shard %s: got %v and %v, want %d rows", shard, run.Submissions, err, want)
		}
	}
}
