package attention

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/result"
	"isrgrade/internal/tabletest"
)

// An adasRecord starts as that of a graded student about whom there is no question.
type adasRecord struct{ Record }

func (r *adasRecord) reset() {
	r.Record = Record{ID: "ada", Result: &Summary{ID: "ada", Program: "ada.c", Score: 80 * point, MaxScore: 100 * point}}
	r.Rows = uploaded.Rows{{}}
}

func (r *adasRecord) late()        { r.Status.Late = "late" }
func (r *adasRecord) newer()       { r.Rows[0].Submission.IsNewer = true }
func (r *adasRecord) undated()     { r.Rows[0].Submission.IsUndated = true }
func (r *adasRecord) rowAccepted() { r.Rows[0].Accepted = new(uploaded.Acceptance) }
func (r *adasRecord) pointsSet()   { r.Result.PointsSet = true }
func (r *adasRecord) graderFails() { r.Result.Verdict = result.JudgeError }
func (r *adasRecord) noResult()    { r.Result = nil }
func (r *adasRecord) missing()     { r.Missing = &result.Person{ID: "ada"} }

func (r *adasRecord) entry(e decision.Entry) func() {
	return func() { r.Entries = append(r.Entries, e) }
}

func (r *adasRecord) decidedFor(seen, now string) func() {
	return func() {
		r.Decision = &decision.Decision{Seen: decision.Facts{Files: seen}, Now: decision.Facts{Files: now}, CanUndo: true}
	}
}

func TestWhatStopsVerify(t *testing.T) {
	r := new(adasRecord)
	wentBack := r.entry(decision.Entry{Kind: decision.KindRollback})
	reverted := r.entry(decision.Entry{Kind: decision.KindRollback, IsReverted: true})
	executable := func() { r.Result.Language = "executable" }
	unused := func() { r.Result.Doubts = append(r.Result.Doubts, result.Doubt{Kind: result.DoubtUnused}) }
	resubmitted := r.decidedFor("1", "2")
	stops := tabletest.New(t, r.reset, func() Kind { return Conclude(r.Record).Obstacle.Kind })
	stops("late work", "", r.late)
	stops("Moodle has newer files", "newer", r.newer, wentBack)
	stops("the row is accepted", "", r.newer, r.undated, r.rowAccepted)
	stops("the old score is accepted", "", r.newer, r.decidedFor("1", "1"), func() {
		r.Decision.Seen.SheetEntries = []string{decision.ResubmissionKey(r.Rows[0])}
	})
	stops("files without a new date", "undated", r.undated, resubmitted)
	stops("they are accepted", "", r.undated, r.decidedFor("2", "2"))
	stops("they are a step back", "rollback", r.undated, wentBack)
	stops("a merge undid the step back", "", reverted, r.entry(decision.Entry{Kind: decision.KindConflict}))
	stops("points for other files", outdated, resubmitted, r.pointsSet)
	stops("a program of other files", outdated, resubmitted, func() { r.Decision.ChoosesProgram = true })
	stops("a deduction for other files", "", resubmitted)
	stops("which are not graded yet", "", resubmitted, r.noResult)
	stops("points for removed files", "", r.decidedFor("1", ""), r.pointsSet)
	stops("points, and new weights", "", r.decidedFor("1", "1"), r.pointsSet, func() { r.Decision.Now.Score = "5" })
	stops("points from the first run", "", r.decidedFor("1", "1"), r.pointsSet, func() { r.Decision.Inherited = true })
	stops("an unused source", "doubt", unused)
	stops("and points", "doubt", unused, r.pointsSet)
	stops("a lone executable in an old folder", "", executable, unused)
	stops("an executable beside a source", "doubt", executable, unused, func() { r.Result.Prebuilt = true })
	stops("and in an old folder", "doubt", executable, unused, unused)
	stops("another doubt about it", "doubt", executable, func() { r.Result.Doubts = []result.Doubt{{}} })

	held := tabletest.New(t, r.reset, func() bool { return Conclude(r.Record).IsHeld })
	held("a step back", true, wentBack, r.late)
	held("that a merge undid", false, reverted)
	held("that has no score", false, wentBack, r.graderFails)
	held("with points set by hand", false, wentBack, r.pointsSet)
	held("a mere doubt", false, unused)
}

func TestWhichChoicesAQuestionOffers(t *testing.T) {
	r := new(adasRecord)
	offers := func(has func(Question) bool) func(string, bool, ...func()) {
		return tabletest.New(t, r.reset, func() bool { return slices.ContainsFunc(Conclude(r.Record).Questions, has) })
	}
	deduct := offers(func(q Question) bool { return q.CanDeduct })
	deduct("late work", true, r.late)
	deduct("with no points", false, r.late, func() { r.Result.Score = 0 })
	deduct("with a deduction", false, r.late, func() { r.Result.GradedScore = new(90 * point) })

	handedIn := func() { r.Rows[0].Snapshot.IsHandedIn = true }
	zero := offers(func(q Question) bool { return q.CanZero })
	zero("no submission", true, r.missing, r.noResult)
	zero("the sheet says so", true, r.entry(decision.Entry{Kind: decision.KindNoSubmission, CanZero: true}))
	zero("typed text", false, r.missing, r.noResult, func() { r.Missing.Note = "only text" })
	zero("points were set", false, r.missing, r.pointsSet)
	zero("a grade was typed", false, r.missing, r.noResult, func() { r.Rows[0].Grade = cell(5) })
	zero("Moodle has a submission", false, r.missing, r.noResult, handedIn)
	zero("an empty attempt", true, r.missing, r.noResult, handedIn, func() { r.Rows[0].Snapshot.IsReopened = true })

	undo := offers(func(q Question) bool { return q.CanUndo })
	undo("a decision without effect", true, r.decidedFor("", ""), func() { r.UnusedOverride = new(result.Person) })
	override := offers(func(q Question) bool { return q.Override != "" })
	override("late work", true, r.late)
	override("with a decision", false, r.late, r.decidedFor("1", "2"))
	override("the grader failed", false, r.graderFails)
	score := offers(func(q Question) bool { return q.Score != "" })
	score("the grader failed", false, r.graderFails)
	listed := offers(func(q Question) bool { return q.Kind == "ungraded" || q.Kind == notInSheet })
	listed("a second entry that stays", true, r.graderFails, func() { r.Ungraded = new(result.Person) })
	listed("a sheet says why it lacks a student with a grade", true, func() { r.Rows[0].Grade = cell(5) },
		r.entry(decision.Entry{Kind: decision.KindNotInSheet, Detail: "two rows fit"}))
}

func TestWhatResultsOutsideTheirFolderTell(t *testing.T) {
	r := new(adasRecord)
	unnamed := func() { r.Result.Program = "" }
	hasProgram := tabletest.New(t, r.reset, func() bool { return r.hasProgram() })
	hasProgram("a caller of the library gives no path", true, unnamed)
	hasProgram("only points", false, unnamed, r.pointsSet)
	hasProgram("the roster misses the student", false, unnamed, r.missing)

	infer := func(isReviewed bool) func() { return func() { r.inferDecision(isReviewed) } }
	flaky := func() { r.Result.Flaky = true }
	overridden := func() { r.Result.GradedScore = new(90 * point) }
	open := tabletest.New(t, r.reset, func() int { return len(Conclude(r.Record).Questions) })
	open("a flaky program", 1, flaky, infer(false))
	open("that was reviewed", 0, flaky, infer(true))
	open("with a deduction", 1, flaky, overridden, infer(false))
	open("with points", 0, flaky, overridden, r.pointsSet, infer(false))
}

func TestWhomTheReminderToUploadNames(t *testing.T) {
	var class Index
	onlyWithoutRow := false
	reset := func() {
		class = Index{Summaries: []Summary{{ID: "ada", Score: point}, {ID: "ben", Score: point}}}
		class.Notices.Sheets.Rows = uploaded.Rows{{Student: students.Student{ID: "cy"}, Grade: cell(0)}}
		onlyWithoutRow = false
	}
	says := func(text string) func(string, bool, ...func()) {
		return tabletest.New(t, reset, func() bool {
			all := class.uploadReminder(onlyWithoutRow)
			return len(all) > 0 && strings.Contains(all[0].Text, text)
		})
	}
	noRow := func() {
		class.Notices.Sheets.SheetEntries = []decision.Entry{{Kind: decision.KindNotInSheet, ID: "ada"}, {ID: "ada"}}
	}
	left := func() {
		facts := decision.Facts{SheetEntries: []string{decision.KeyNotInSheet}}
		class.Notices.Decisions = map[string]decision.Decision{"ada": {Seen: facts}}
	}
	afterFill := func() { onlyWithoutRow = true }
	names := says("ada")
	names("never uploaded", true)
	names("held back", false, func() { class.Notices.Versions = map[string]students.Version{"ada": {Upstream: "b"}} })
	names("fill has her row", false, afterFill)
	names("fill lacks it", true, afterFill, noRow)
	names("she has left", false, noRow, left)
	names("and is back", true, left)
	says("has left the course")("one of two has no row", true, noRow)
}

func TestCommitsThatWereCheckedOutAreRemarkedOn(t *testing.T) {
	var class Index
	class.Notices.Versions = map[string]students.Version{"ada": {IsPinned: true}, "ben": {}}
	if got := class.Remarks(); len(got) != 1 || !strings.Contains(got[0], "1 clone ") {
		t.Errorf("got %q", got)
	}
}
