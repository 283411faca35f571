//go:build unix

package class

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// withTools gives the classroom a C compiler and a Lua that print the given versions.
func (s *classroom) withTools(t *testing.T, gcc, lua string) {
	s.plan.Grading.Toolchain.Tools = toolchain.NewTools(folderWithTool(t, "gcc", gcc) + ":" + folderWithTool(t, "lua", lua))
	s.plan.Open = func(context.Context) (runner.Runner, error) {
		return &toyTools{fakeRunner{runs: &s.runs, track: s.track}}, nil
	}
}

// gradeShard grades one of two shards into a folder in dir. Ada is in the first, and Eve in the second.
func (s *classroom) gradeShard(dir string, index int) string {
	s.plan.Shard, s.plan.Out = manifest.Shard{Index: index, Count: 2}, filepath.Join(dir, fmt.Sprint("shard-", index))
	s.run()
	return s.plan.Out
}

func TestOnlyAUsedToolCausesARegrade(t *testing.T) {
	s := newClassroom(t, map[string]string{"ada.c": scriptWith(), "eve.sh": scriptWith()})
	var told []string
	s.plan.Watch.ToolChanged = func(change string) { told = append(told, change) }
	for _, step := range []struct {
		gcc, lua string
		graded   int
	}{{"gcc 1", "Lua 1", 2}, {"gcc 1", "Lua 2", 0}, {"", "Lua 2", 0}, {"gcc 2", "Lua 2", 1}, {"gcc 2", "Lua 2", 0}} {
		s.withTools(t, step.gcc, step.lua)
		done := s.run()
		if done.Graded != step.graded || step.graded == 1 && !slices.Equal(done.Changes[0].Why, []string{"tools"}) {
			t.Errorf("%+v: graded %d, with the changes %+v", step, done.Graded, done.Changes)
		}
	}
	if want := []string{`C was cc "gcc 1", and is now cc "gcc 2"`}; !slices.Equal(told, want) {
		t.Errorf("got %q, want %q", told, want)
	}
}

func TestAResultOfAnUnknownVersionIsGradedAgainAtTheNextChange(t *testing.T) {
	s := newClassroom(t, map[string]string{"ada.c": scriptWith()})
	var graded []int
	for _, gcc := range []string{"", "gcc 1", "gcc 2"} {
		s.withTools(t, gcc, "Lua 1")
		graded = append(graded, s.run().Graded)
	}
	if want := []int{1, 0, 1}; !slices.Equal(graded, want) {
		t.Errorf("the runs graded %v submissions, want %v", graded, want)
	}
}

func TestAMergeRefusesTwoVersionsInOneShard(t *testing.T) {
	s, dir := newClassroom(t, map[string]string{"ada.c": scriptWith(), "bob.c": scriptWith() + "\n"}), t.TempDir()
	s.withTools(t, "gcc 1", "Lua 1")
	shards := []string{s.gradeShard(dir, 1), s.gradeShard(dir, 2)}
	s.withTools(t, "gcc 2", "Lua 1")
	s.plan.Only = []string{"ada"}
	s.gradeShard(dir, 1)
	_, err := merge.Run(shards, filepath.Join(dir, "class"), "", findTrack)
	if !strings.Contains(fmt.Sprint(err), "not the same tools") {
		t.Errorf("got %v", err)
	}
}

func TestOnlyAUsedToolBlocksAMerge(t *testing.T) {
	for gcc, want := range map[string]string{"gcc 1": "<nil>", "": "<nil>", "gcc 2": `shard-1 graded C with cc "gcc 1", and .*shard-2 with cc "gcc 2"`} {
		s, dir := newClassroom(t, map[string]string{"ada.c": scriptWith(), "eve.c": scriptWith()}), t.TempDir()
		s.withTools(t, "gcc 1", "Lua 1")
		first := s.gradeShard(dir, 1)
		s.withTools(t, gcc, "Lua 2")
		_, err := merge.Run([]string{first, s.gradeShard(dir, 2)}, filepath.Join(dir, "class"), "", findTrack)
		if !regexp.MustCompile(want).MatchString(fmt.Sprint(err)) {
			t.Errorf("%q: got %v, want %s", gcc, err, want)
		}
	}
}

func TestAMergeNamesAStaleShardAndOneWithAJudgeError(t *testing.T) {
	s, dir := newClassroom(t, map[string]string{"ada.c": scriptWith()}), t.TempDir() // there is no compiler
	handIn := func(comment string) {
		s.write("eve.sh", scriptWith()+comment)
		if err := os.Chtimes(filepath.Join(s.dir, "eve.sh"), time.Time{}, time.Unix(1, 0)); err != nil {
			t.Fatal(err)
		}
	}
	handIn("#1")
	stale := s.gradeShard(dir, 2)
	handIn("#2")
	shards := []string{s.gradeShard(dir, 1), stale}
	_, err := merge.Run(shards, filepath.Join(dir, "class"), "", findTrack)
	if !strings.HasSuffix(fmt.Sprint(err), "run again: "+stale) {
		t.Errorf("got %v, want advice to run %s again", err, stale)
	}
	s.gradeShard(dir, 2)
	done, err := merge.Run(shards, filepath.Join(dir, "class"), "", findTrack)
	if err != nil || !slices.Equal(done.FailedIn, shards[:1]) {
		t.Errorf("got %v and judge errors in %v", err, done.FailedIn)
	}
}

func TestAMergeTakesTheScoreOfARegrade(t *testing.T) {
	s, dir := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "eve.sh": scriptWith()}), t.TempDir()
	healthy := s.plan.Open
	s.plan.Open = func(context.Context) (runner.Runner, error) { return &silentRunner{}, nil }
	for _, accepted := range []int{0, 2} {
		shards := []string{s.gradeShard(dir, 1), s.gradeShard(dir, 2)}
		done, err := merge.Run(shards, filepath.Join(dir, "class"), "", findTrack)
		if err != nil || done.Summary.Verdicts[result.Accepted] != accepted || done.FailedIn != nil {
			t.Fatalf("got %v and %v, want %d accepted", err, done.Summary.Verdicts, accepted)
		}
		s.plan.Open, s.plan.Regrade = healthy, true
	}
}

// Under a silentRunner, every program prints nothing.
type silentRunner struct{ fakeRunner }

func (*silentRunner) Run(context.Context, runner.Spec, []byte, runner.Limits) (runner.Outcome, error) {
	return runner.Outcome{Ending: runner.Exited}, nil
}
