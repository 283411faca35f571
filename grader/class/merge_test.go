package class

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// gradeInShards grades a class in count shards and returns their folders.
func gradeInShards(t *testing.T, s *classroom, count int) []string {
	t.Helper()
	var folders []string
	for i := range count {
		s.plan.Shard = manifest.Shard{Index: i + 1, Count: count}
		s.plan.Out = filepath.Join(t.TempDir(), fmt.Sprintf("shard-%d", i+1))
		s.run()
		folders = append(folders, s.plan.Out)
	}
	return folders
}

func TestSampledMergedShardsGiveTheReportsOfOneRun(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, sampleClass())
	s.plan.Gaps = &students.RosterGaps{Missing: []students.Person{{ID: "9", Name: "Kurt"}}}
	single := s.run()
	want := s.reports()
	for _, count := range []int{2, 1, 5}[:min(3, tier.Rounds(t, 1, 3))] {
		s.plan.Shard = manifest.Shard{}
		folders := gradeInShards(t, s, count)
		slices.Reverse(folders) // their order must not matter
		s.plan.Out = filepath.Join(t.TempDir(), "merged")
		report, err := merge.Run(folders, s.plan.Out, "", findTrack)
		if err != nil {
			t.Fatal(err)
		}
		sameReports(t, s.reports(), want)
		if report.Summary.Mean != single.Summary.Mean || report.Summary.Count != single.Summary.Count {
			t.Errorf("the merged summary is %+v; want %+v", report.Summary, single.Summary)
		}
		if _, err := merge.Run(folders, s.plan.Out, "", findTrack); err != nil {
			t.Errorf("merging again into the same folder: %v", err)
		}
		before := s.runs.Load()
		s.plan.Shard = manifest.Shard{}
		if s.run(); s.runs.Load() != before {
			t.Error("a single run in the merged folder graded again")
		}
	}
}

func TestMergeAcceptsAReportInPlaceOfItsFolder(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	folders := gradeInShards(t, s, 2)
	files := []string{filepath.Join(folders[0], folder.JSONFile), filepath.Join(folders[1], folder.JSONFile)}
	if _, err := merge.Run(files, filepath.Join(t.TempDir(), "merged"), "", findTrack); err != nil {
		t.Error(err)
	}
}

func TestIntegrationInconsistentShardsAreNotMerged(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct {
		why     string
		corrupt func(t *testing.T, s *classroom, folders []string) []string
		wantErr string // what the error must name
	}{
		{"one is missing", func(_ *testing.T, _ *classroom, folders []string) []string { return folders[:2] }, "shard 3/3"},
		{"one is there twice", func(_ *testing.T, _ *classroom, folders []string) []string { return append(folders, folders[0]) }, "1/3"},
		{"one is not an output folder", func(t *testing.T, _ *classroom, folders []string) []string { return append(folders, t.TempDir()) }, "isrgrade batch"},
		{"one has another shard count", func(t *testing.T, s *classroom, folders []string) []string {
			return append(folders[:2:2], gradeInShards(t, s, 4)[3])
		}, "4/4"},
		{"one was graded with other cases", func(t *testing.T, s *classroom, folders []string) []string {
			s.plan.Grading.Suite = hiddenSuite()
			return append(folders[:2:2], gradeInShards(t, s, 3)[2])
		}, "not the same cases"},
		{"one was graded with other weights", func(t *testing.T, s *classroom, folders []string) []string {
			s.plan.Grading.Suite = heavierSuite()
			return append(folders[:2:2], gradeInShards(t, s, 3)[2])
		}, "not the same weights"},
		{"one was graded with other limits", func(t *testing.T, s *classroom, folders []string) []string {
			s.plan.Grading.Options.Limits.Memory++
			return append(folders[:2:2], gradeInShards(t, s, 3)[2])
		}, "not the same limits"},
		{"one saw another class", func(t *testing.T, s *classroom, folders []string) []string {
			s.write("late.sh", scriptWith())
			return append(folders[:2:2], gradeInShards(t, s, 3)[2])
		}, "submissions"},
		{"one was joined with another roster", func(t *testing.T, s *classroom, folders []string) []string {
			s.plan.Gaps = &students.RosterGaps{Missing: []students.Person{{ID: "9", Name: "Kurt"}}}
			return append(folders[:2:2], gradeInShards(t, s, 3)[2])
		}, "rosters"},
		{"one did not finish", func(t *testing.T, _ *classroom, folders []string) []string {
			if err := os.WriteFile(folder.Folder(folders[2]).JournalPath(), nil, 0o600); err != nil {
				t.Fatal(err)
			}
			return folders
		}, "not graded yet"},
	} {
		t.Run(test.why, func(t *testing.T) {
			s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases"), "grace.sh": script(crashDirective), "kurt.sh": scriptWith(), "emmy.sh": scriptWith()})
			folders := test.corrupt(t, s, gradeInShards(t, s, 3))
			_, err := merge.Run(folders, filepath.Join(t.TempDir(), "merged"), "", findTrack)
			var wrong *refusal.Error
			if !errors.As(err, &wrong) || !strings.Contains(err.Error(), test.wantErr) {
				t.Errorf("the error is %v; want one that names %q", err, test.wantErr)
			}
		})
	}
}

// A shard that is killed just after its cases changed still has results for the old cases.
func TestAShardWithStaleResultsIsNotMerged(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	folders := gradeInShards(t, s, 2)
	s.plan.Grading.Suite = hiddenSuite()
	for i := range folders {
		s.plan.Shard, s.plan.Out = manifest.Shard{Index: i + 1, Count: 2}, folders[i]
		ctx, cancel := context.WithCancel(t.Context())
		s.plan.Watch.Begin = func(int, int, int) { cancel() }
		if _, err := s.tryRun(ctx); err == nil {
			t.Fatal("the run was not stopped")
		}
		if err := folder.Folder(folders[i]).Change((*folder.Writer).MarkFinished); err != nil { // earlier releases left no mark
			t.Fatal(err)
		}
	}
	var wrong *refusal.Error
	_, err := merge.Run(folders, filepath.Join(t.TempDir(), "merged"), "", findTrack)
	if !errors.As(err, &wrong) || !strings.Contains(err.Error(), "cases") {
		t.Errorf("the error is %v; want one that names the cases", err)
	}
}

// An empty shard has no result that would reveal the different cases.
func TestAnEmptyShardWithDifferentCasesIsNotMerged(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	folders := gradeInShards(t, s, 2)
	empty := 0
	if (manifest.Shard{Index: 1, Count: 2}).Has("ada") {
		empty = 1
	}
	s.plan.Grading.Suite = hiddenSuite()
	s.plan.Shard = manifest.Shard{Index: empty + 1, Count: 2}
	s.plan.Out = filepath.Join(t.TempDir(), "other")
	s.run()
	folders[empty] = s.plan.Out
	var wrong *refusal.Error
	_, err := merge.Run(folders, filepath.Join(t.TempDir(), "merged"), "", findTrack)
	if !errors.As(err, &wrong) || !strings.Contains(err.Error(), "cases") {
		t.Errorf("the error is %v; want one that names the cases", err)
	}
}

func TestShardsCannotShareAnOutputFolder(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	s.plan.Shard = manifest.Shard{Index: 1, Count: 2}
	s.run()
	s.plan.Shard = manifest.Shard{Index: 2, Count: 2}
	if _, err := s.tryRun(t.Context()); !isRefusal(err, "holds shard 1/2, and this is shard 2/2") {
		t.Errorf("the second shard: got %v; want a refusal", err)
	}
}

func TestMergeKeepsTheShowSettingOfTheShards(t *testing.T) {
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith("hw-decreases")})
	s.plan.Grading.Suite, s.plan.Show = hiddenSuite(), result.ShowNone
	folders := gradeInShards(t, s, 2)
	s.plan.Out = filepath.Join(t.TempDir(), "merged")
	if _, err := merge.Run(folders, s.plan.Out, "", findTrack); err != nil {
		t.Fatal(err)
	}
	checkNoLeak(t, s.reports())
	if _, err := merge.Run(folders, s.plan.Out, result.ShowFull, findTrack); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(s.file(folder.JSONFile), secretNumber) {
		t.Error("with full, the hidden case is still concealed")
	}
}
