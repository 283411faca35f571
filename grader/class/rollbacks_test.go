package class

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
)

func listsRollback(done session.Report) bool {
	return slices.ContainsFunc(done.Summary.Attention, func(c attention.Concern) bool {
		return strings.HasPrefix(c.Title, "returns to files that were replaced") && c.Entries[0].ID == "ada"
	})
}

var oldDownload, newDownload = map[string]string{"ada.sh": scriptWith("shrink-at-limit")}, map[string]string{"ada.sh": scriptWith()}

// afterResubmission returns a class in which ada has replaced a wrong program by a right one.
func afterResubmission(t *testing.T) *classroom {
	class := newClassroom(t, oldDownload)
	class.plan.Grading.Options.ScoreOnly = true
	class.run()
	class.checkRollback("the resubmission", class.runOn(newDownload), false, result.Accepted)
	return class
}

func (s *classroom) checkRollback(after string, done session.Report, listed bool, verdict result.Verdict) {
	s.t.Helper()
	if got := s.results()["ada"].Verdict; got != verdict || listsRollback(done) != listed {
		s.t.Fatalf("after %s, the verdict is %s and the list %v; want %s, and listed: %t", after, got, done.Summary.Attention, verdict, listed)
	}
}

func (s *classroom) mustDecide(request decide.Request) {
	s.t.Helper()
	if _, _, err := decide.Record(s.plan.Out, request, findTrack); err != nil {
		s.t.Fatal(err)
	}
}

func (s *classroom) mustMerge(other string) session.Report {
	s.t.Helper()
	done, err := merge.Run([]string{other}, s.plan.Out, "", findTrack)
	if err != nil {
		s.t.Fatal(err)
	}
	return done
}

var acceptAda = decide.Request{IDs: []string{"ada"}, Adjustment: decision.Adjustment{Reviewed: true}}

func TestAReturnToReplacedFilesIsListedUntilItIsCorrectedOrAccepted(t *testing.T) {
	t.Parallel()
	class := afterResubmission(t)
	class.checkRollback("the old download", class.runOn(oldDownload), true, result.WrongAnswer)
	class.checkRollback("another run", class.run(), true, result.WrongAnswer)
	class.checkRollback("the correction", class.runOn(newDownload), false, result.Accepted)
	class.checkRollback("the old download again", class.runOn(oldDownload), true, result.WrongAnswer)
	class.mustDecide(acceptAda)
	class.checkRollback("accepting", class.run(), false, result.WrongAnswer)
	class.checkRollback("the files that the accepted ones replaced", class.runOn(newDownload), true, result.Accepted)
}

func TestAMergeRevertsAReturnAndListsIt(t *testing.T) {
	t.Parallel()
	class := afterResubmission(t)
	current, back := class.plan.Out, class.copyOutput()
	class.plan.Out = back
	class.runOn(oldDownload)
	for _, folders := range [][2]string{{current, back}, {back, current}} {
		class.plan.Out = folders[0]
		class.plan.Out = class.copyOutput()
		class.checkRollback("the merge", class.mustMerge(folders[1]), true, result.Accepted)
		class.checkRollback("the same merge", class.mustMerge(folders[1]), true, result.Accepted)
		class.mustDecide(acceptAda)
		class.checkRollback("accepting", class.mustMerge(folders[1]), false, result.Accepted)
	}
}

func TestAMergeTakesAnAcceptedReturn(t *testing.T) {
	t.Parallel()
	class := afterResubmission(t)
	stale, other := class.copyOutput(), class.copyOutput()
	class.runOn(oldDownload)
	class.mustDecide(acceptAda)
	back := class.plan.Out
	class.checkRollback("merging a stale copy", class.mustMerge(stale), false, result.WrongAnswer)
	class.plan.Out = other
	class.checkRollback("merging into a stale copy", class.mustMerge(back), false, result.WrongAnswer)
}

func TestUndoingTheChoiceOfAProgramIsNoReturn(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada/one.sh": scriptWith(), "ada/two.sh": scriptWith("shrink-at-limit"), "ben.sh": scriptWith()})
	class.plan.Grading.Options.ScoreOnly = true
	class.run()
	class.mustDecide(decide.Request{IDs: []string{"ada"}, Adjustment: decision.Adjustment{Program: "two.sh"}})
	class.checkRollback("the choice", class.run(), false, result.WrongAnswer)
	class.mustDecide(decide.Request{IDs: []string{"ada"}, Undo: true})
	if done := class.run(); listsRollback(done) {
		t.Errorf("the list is %v", done.Summary.Attention)
	}
}
