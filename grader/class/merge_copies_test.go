package class

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// Each member of a team grades the download of the day in a copy of one folder. The model knows, for each copy and student,
// the number of the newest download that has reached it.
func TestSampledAMergeKeepsTheNewestSubmissionOfEachStudent(t *testing.T) {
	checkSeeded(t, tier.Rounds(t, 1, 20), func(r *rapid.T) {
		class := newClassroom(t, map[string]string{"zoe.sh": scriptWith()})
		class.plan.Grading.Options.ScoreOnly = true
		class.run()
		copies, has := make([]string, 3), map[string]map[string]int{}
		for i := range copies {
			copies[i] = filepath.Join(t.TempDir(), "copy")
			if err := os.CopyFS(copies[i], os.DirFS(class.plan.Out)); err != nil {
				r.Fatal(err)
			}
			has[copies[i]] = map[string]int{}
		}
		current := map[string]int{} // the day on which each student last handed in
		for day := 1; day <= 10; day++ {
			order := rapid.Permutation(copies).Draw(r, "copies")
			out := order[0]
			if class.plan.Out = out; rapid.Bool().Draw(r, "batch") {
				id := rapid.SampledFrom([]string{"ada", "ben"}).Draw(r, "student")
				class.write(id+".sh", scriptWith()+fmt.Sprintf("# handed in on day %d.\n", day))
				current[id] = day
				class.run()
				has[out] = maps.Clone(current)
				continue
			}
			others := order[1 : 1+rapid.IntRange(1, 2).Draw(r, "folders")]
			keeps := slices.ContainsFunc([]string{"ada", "ben"}, func(id string) bool { return has[out][id] > has[others[0]][id] })
			done, err := merge.Run(others, out, "", findTrack)
			if err != nil || keeps && len(done.KeptByMerge) == 0 || done.Left > 0 {
				r.Fatalf("the error is %v, and the merge has kept %q", err, done.KeptByMerge)
			}
			for _, id := range []string{"ada", "ben"} {
				for _, other := range others {
					has[out][id] = max(has[out][id], has[other][id])
				}
				page, _ := os.ReadFile(filepath.Join(out, folder.PageFolder, id+".html"))
				if want := has[out][id]; (want > 0) != strings.Contains(string(page), fmt.Sprintf("handed in on day %d.", want)) {
					r.Fatalf("the page of %s is not that of day %d", id, want)
				}
			}
			before := class.reports()
			if _, err := merge.Run(others, out, "", findTrack); err != nil || !maps.Equal(class.reports(), before) {
				r.Fatalf("merging again changes the reports (%v)", err)
			}
		}
	})
}

func TestAMergeDoesNotMixSettingsOrBringBackWhatWasRemoved(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada.sh": scriptWith("shrink-at-limit"), "ben.sh": scriptWith()})
	class.plan.Grading.Options.ScoreOnly = true
	class.runWithRoster()
	own, other := class.plan.Out, filepath.Join(t.TempDir(), "copy")
	if err := os.CopyFS(other, os.DirFS(own)); err != nil {
		t.Fatal(err)
	}
	class.write("cy.sh", scriptWith())
	class.plan.Out = other
	class.runWithRoster()
	if err := errors.Join(os.Remove(filepath.Join(class.dir, "cy.sh")), os.Remove(filepath.Join(class.dir, "ben.sh"))); err != nil {
		t.Fatal(err)
	}
	class.plan.Out, class.plan.Grading.Suite = own, heavierSuite()
	class.runWithRoster()
	want := class.results()["ada"].Score()
	done, err := merge.Run([]string{other}, own, "", findTrack)
	results, list := class.results(), fmt.Sprint(done.Summary.Attention)
	if err != nil || len(results) != 1 || results["ada"].Score() != want || !strings.Contains(list, "without a current result [{cy") || !strings.Contains(list, "Ben Birch (1002)") {
		t.Errorf("the error is %v, the list %s, and the results\n%s", err, list, class.file(folder.CSVFile))
	}
}

func TestADecisionIsStoredEvenIfAReportCannotBeWritten(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	class.run()
	index := filepath.Join(class.plan.Out, folder.IndexFile)
	if err := errors.Join(os.Remove(index), os.MkdirAll(filepath.Join(index, "in the way"), 0o755)); err != nil {
		t.Fatal(err)
	}
	_, _, err := decide.Record(class.plan.Out, setPoints("ada", 8500), findTrack)
	if !errors.As(err, new(*session.ReportsError)) || !strings.HasPrefix(err.Error(), "the decision is stored") ||
		!strings.Contains(err.Error(), "run: isrgrade decide ") {
		t.Fatalf("the error is %v", err)
	}
	err = errors.Join(os.RemoveAll(index), session.Recover(class.plan.Out, findTrack))
	if err != nil || class.results()["ada"].Score() != result.Points(8500) {
		t.Errorf("after the remedy (%v), the results are\n%s", err, class.file(folder.CSVFile))
	}
}

func TestAnOldDownloadThatIsGradedLaterIsStillOld(t *testing.T) {
	t.Parallel()
	old, current := newClassroom(t, map[string]string{"ada.sh": scriptWith("shrink-at-limit")}), newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	if err := os.Chtimes(filepath.Join(old.dir, "ada.sh"), time.Time{}, time.Unix(1e9, 0)); err != nil {
		t.Fatal(err)
	}
	current.run()
	done, err := merge.Run(gradeInShards(t, old, 2), current.plan.Out, "", findTrack)
	if err != nil || current.results()["ada"].Verdict != result.Accepted || len(done.KeptByMerge) != 1 {
		t.Errorf("the merge has kept %q (%v)", done.KeptByMerge, err)
	}
}
