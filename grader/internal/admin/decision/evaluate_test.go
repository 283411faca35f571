package decision

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/tabletest"
)

func TestWhatMakesADecisionOutdated(t *testing.T) {
	var d Decision
	reset := func() {
		facts := Facts{Files: "1", Score: "80", Members: "Ada", Entries: []string{"flaky"}}
		d = Decision{Seen: facts, Now: facts, Does: "accepted"}
	}
	row := tabletest.New(t, reset, func() string { return d.outdated().Advice })
	row("nothing has changed", "")
	row("there never was a submission", "", func() { d.Seen.Files, d.Now.Files = "", "" })
	row("another group", "the members are now Ben instead of Ada", func() { d.Now.Members = "Ben" })
	row("the first roster", "", func() { d.Seen.Members = "" })
	row("no more roster", "", func() { d.Now.Members = "" })
	row("the first score", "the program now earns 80", func() { d.Seen.Score = "" })
	row("the grader no longer fails", "the program now earns 80", func() { d.Seen.Score = "judge_error" })
	row("only a sheet had shown a draft", "", func() { d.Seen.Entries = []string{KeyDraft} })
	row("the decision has ended a doubt", "", func() { d.Seen.Entries = []string{"doubt" + KeyDetail + "b.c"} })

	settles := tabletest.New(t, reset, func() bool { return slices.Contains(d.Evaluate().Settled, "flaky") })
	settles("the same files", true)
	settles("other files with the same score", false, func() { d.Now.Files = "2" })

	listed := tabletest.New(t, reset, func() int { return len(d.Evaluate().Listed) })
	listed("a new override", 0)
	listed("one that is older than the folder", 1, func() { d.Inherited = true })
	listed("once it is accepted", 0, func() { d.Inherited, d.Confirmed = true, true })
}

func TestAStatusThatTheInstructorSawInASheetIsNoNews(t *testing.T) {
	var facts Facts
	var status Status
	row := tabletest.New(t, func() {
		status = Status{Draft: true}
		facts = Facts{InSheet: &status}
	}, func() string { return strings.Join(facts.WithKnownStatus(status).Entries, ",") })
	row("the sheet showed the draft", KeyDraft)
	row("in the next run", KeyDraft, func() { facts.Entries = []string{KeyDraft} })
	row("no sheet was read", "", func() { facts.InSheet = nil })
	row("the sheet showed no draft", "", func() { facts.InSheet = &Status{} })
	row("the work is only late", "", func() { status = Status{Late: "late"} })
}

func TestNewSettingsNeedNoSecondDecisionOnLateWork(t *testing.T) {
	var seen, now Facts
	var decided Override
	row := tabletest.New(t, func() {
		seen = Facts{Files: "1", Score: "80", Status: Status{Late: "late"}, Entries: []string{"flaky"}}
		now = Facts{Files: "1", Score: "70"}
		decided = Override{Deduct: points("10")}
	}, func() bool { return !reflect.DeepEqual(seen.withNewSettings(decided, "80", now), seen) })
	onTime := func() { seen.Late = "" }
	row("a deduction follows the score", true)
	row("the work was on time", false, onTime)
	row("a sheet said so too", false, onTime, func() { seen.InSheet = &Status{} })
	row("only a sheet showed the lateness", true, onTime, func() { seen.InSheet = &Status{Late: "late"} })
	row("the files have changed too", false, func() { now.Files = "2" })
	row("the decision was outdated already", false, func() { seen.Score = "90" })
	row("the score is the same", false, func() { now.Score = "80" })
	row("the grader fails", false, func() { now.Score = "judge_error" })
	row("fixed points", false, func() { decided = Override{Points: points("85")} })
	row("a chosen program", false, func() { decided.Program = "b.c" })
}

func TestWhatAnOverrideDoesToAResult(t *testing.T) {
	var o Override
	var r result.Result
	var outdated string
	row := tabletest.New(t, func() { o, r, outdated = Override{}, result.Result{Score: 8000}, "" }, func() string {
		r = o.Decided(r, outdated)
		got := []string{r.Score.String(), r.Override, map[bool]string{true: "reviewed"}[r.Reviewed]}
		for _, doubt := range r.Doubts {
			got = append(got, doubt.Kind)
		}
		return wording.JoinWith(", ", got...)
	})
	deduct := func() { o.Deduct = points("10") }
	reviewed := func() { o.Reviewed = true }
	failed := func() { r = result.Result{Verdict: result.JudgeError} }
	resubmitted := func() { outdated = "the files have changed" }
	row("no override", "80")
	row("a note", "80, well done", func() { o.Note = "well done" })
	row("a deduction", "70, 10 deducted", deduct)
	row("a deduction after a judge error", "0", deduct, failed)
	row("points after a judge error", "85, score set to 85", failed, func() { o.Points = points("85") })
	row("an accepted score", "80, reviewed", reviewed)
	row("it was accepted for other files", "80, "+result.DoubtReview, reviewed, resubmitted)
	row("so was a deduction", "70, 10 deducted, "+result.DoubtOverride, deduct, reviewed, resubmitted)
	row("the grader fails on the new files", "0, "+result.DoubtOverride, deduct, failed, resubmitted)
}

func TestACommandConfirmsOnlyTheOverrideThatItSaw(t *testing.T) {
	var c Command
	var o Override
	reset := func() {
		o = Override{Points: points("85")}
		c = Command{Student: students.Student{ID: "ada"}, Override: Override{Reviewed: true}, AcceptedOverride: o}
	}
	row := tabletest.New(t, reset, func() bool { return c.CombinedWith(o).Reviewed })
	row("decide --accept", true)
	row("decide --note", false, func() { c.Override = Override{Note: "a"} })
	row("the override is removed", true, func() { o = Override{} })
	row("it is edited", false, func() { o.Points = points("90") })
	row("it was edited and changed back", false, func() { c.OverrideChanged = true })
	row("it says reviewed itself", true, func() { c, o.Reviewed = Command{}, true })
	if (Command{}).Accepts(Override{}) {
		t.Error("a command that was never given accepts")
	}
}
