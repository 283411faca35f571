package gradebook

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func first(f Filling) Difference { return cmp.Or(slices.Concat(f.Differences, f.Accepted)...) }

// remedies returns what the instructor is offered for Ann's cell, or else the list that has her.
func remedies(f Filling) string {
	d := cmp.Or(f.Differences...)
	var words []string
	for word, applies := range map[string]bool{
		"fill": d.CanFill, "accept": d.PlatformMayBeRight, "replace": d.CanReplace, "decide": d.IsInDoubt,
		"excused": f.Excused != nil, "reopened": f.Reopened != nil, "accepted": f.Accepted != nil,
	} {
		if applies {
			words = append(words, word)
		}
	}
	if words == nil && f.Differences != nil {
		return "batch"
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}

func TestWhatVerifyOffersForACell(t *testing.T) {
	s := &situation{t: t}
	row := rowsAbout(s, remedies)
	verify := func(name, want string, changes ...func()) { row(name, want, append(changes, s.verify)...) }
	acceptedFor := func(score result.Points) func() {
		return func() {
			s.known.LastAccepted = &uploaded.Acceptance{Cell: gradeOf("95"), Scores: []result.Points{score}}
		}
	}
	verify("the score", "", s.cell("80"), s.handedIn)
	verify("an empty cell", "fill")
	verify("a cell that waits for a grade", "fill", s.cell(needsGrading))
	verify("a typed grade", "accept replace", s.cell("95"), s.base("80"))
	verify("and a new score", "replace", s.cell("95"), s.base("70"))
	verify("after it was accepted", "accept replace", s.cell("95"), s.base("70"), acceptedFor(7000))
	verify("for this very score", "replace", s.cell("95"), s.base("70"), acceptedFor(8000))
	verify("an accepted grade that was ours", "fill", s.cell("95"), s.base("95"), acceptedFor(7000))
	verify("a locked grade and a new score", "accept", s.moodle, s.locked, s.cell("95"), s.base("70"))
	verify("a word and a new score", "replace", s.cell("ill"), s.base("70"))
	verify("one upload was undone", "fill", s.cell("70"), s.base("80", "70"))
	verify("two were", "accept replace", s.cell("70"), s.base("80", "70"), s.repeated)
	verify("but the score is new", "fill", s.cell("70"), s.base("75", "70"), s.repeated)
	verify("or the cell is empty", "fill", s.base("80", "70"), s.repeated)
	verify("the score of one of two submissions", "batch", s.twice, s.cell("70"))
	verify("excused", "excused", s.cell("EX"))
	verify("a locked cell with the score", "accept", s.cell("80"), s.locked)
	verify("that is accepted", "accepted", s.cell("80"), s.locked, s.accept)
	verify("a locked cell without it", "accept", s.locked)
	verify("nothing to accept", "", s.cell("80"), s.handedIn, s.accept)
	verify("nor without a submission", "", s.absent, s.accept, func() { s.known.Submission.IsNewer = true })
	verify("another grade is accepted", "accepted", s.cell("95"), s.accept)
	verify("a stale one", "accepted", s.cell("80"), s.stale, s.accept)
	verify("one of older files", "accepted", s.cell("80"), s.accept, func() { s.known.Submission.IsNewer = true })
	verify("none for ungraded files", "accepted", s.absent, s.handedIn, s.accept)
	verify("an earlier acceptance", "accepted", s.cell("95"), func() {
		s.known.Accepted = &uploaded.Acceptance{
			Cell: gradeOf("95"), Scores: []result.Points{8000}, Status: "locked false, handed in false",
		}
	})
	row("fill ignores a lock", "", s.cell("80"), s.locked)
	row("fill names an excused student", "batch", s.cell("EX"))
}

func TestWhatVerifyOffersForASubmission(t *testing.T) {
	s := &situation{t: t}
	fill := rowsAbout(s, remedies)
	both := func(name, ofVerify, ofFill string, changes ...func()) {
		fill("fill: "+name, ofFill, changes...)
		fill("verify: "+name, ofVerify, append(changes, s.verify)...)
	}
	gone := func() { s.Gone = []result.Person{{ID: "5", Name: "Ann Ash"}} }
	oldCaller := func() { s.Resubmission = func(report.SheetRow) string { return "" } }
	both("a resubmission", "decide", "", s.cell("80"), s.stale, oldCaller)
	both("no submission", "", "", s.absent, s.cell("0"), s.stale)
	both("but a grade", "accept", "accept", s.absent, s.cell("70"))
	both("one that was not downloaded", "batch", "", s.absent, s.handedIn)
	both("on Canvas", "batch", "", s.absent, s.cell(needsGrading))
	both("typed text", "", "", s.absent, s.handedIn, s.cell(needsGrading), s.typedText)
	both("the grader failed", "batch", "", s.graderFails)
	both("and the cell has 0", "batch", "batch", s.graderFails, s.cell("0"))
	both("or the points that were set", "", "", s.graderFails, s.deducted, s.cell("80"))
	both("not graded yet", "batch", "", s.ungraded)
	both("after a 0 in the last attempt", "batch", "", s.ungraded, s.reopened, s.base("0"))
	both("an empty attempt", "accept", "", s.absent, s.reopened)
	both("after a graded one", "fill", "", s.reopened)
	both("that has the score", "reopened", "reopened", s.reopened, s.base("80"))
	both("the same files again", "reopened", "reopened", s.wasReopened, s.base("80"))
	both("the score may not have arrived", "accept replace", "accept replace",
		s.reopened, s.base("80"), s.writtenInto("6 March 2026, 20:07"))
	both("nor may an old score", "fill", "", s.wasReopened, s.base("70"), s.writtenInto(monday))
	both("other files since", "decide", "reopened", s.wasReopened, s.base("80"), s.writtenInto(monday), s.stale)
	both("our 0 for a lost submission", "accept", "", gone, s.absent, s.cell("0"), s.base("0"))
	both("in Moodle", "", "", s.moodle, gone, s.absent, s.cell("0"), s.base("0"))
	both("a typed 0", "", "", gone, s.absent, s.cell("0"))
	both("no grade", "", "", gone, s.absent, s.base(""))
	both("it is back", "fill", "", gone, s.cell("0"), s.base("0"))
}

func TestWhatADifferenceSays(t *testing.T) {
	s := &situation{t: t}
	typed := func(cell string) func() { return func() { s.cell(cell)(); s.base("80")() } }
	accepted := func() { s.known.LastAccepted = &uploaded.Acceptance{Cell: gradeOf("95")} }
	offersPoints := rowsAbout(s, func(f Filling) bool { return first(f).AgreeingScore != nil })
	offersPoints("a typed grade", true, typed("95"))
	offersPoints("that was accepted before", false, typed("95"), accepted)
	offersPoints("a negative one", false, typed("-5"))
	offersPoints("an old grade", false, s.cell("70"), s.verify)
	offersPoints("an accepted word", false, s.cell("ill"), s.accept)
	offersPoints("the score itself", false, s.cell("80"), s.stale, s.accept)
	offersPoints("two submissions", false, s.cell("95"), s.twice, s.accept)
	offersPoints("a group", false, typed("95"), func() { s.results[0].Members = []string{"5", "6"} })

	known := rowsAbout(s, func(f Filling) string { return first(f).Known })
	known("a typed grade", "80", typed("95"))
	known("in an empty cell", "", s.cell("95"), s.base(""))
	known("a word", "", typed("ill"))
	known("an old grade", "", s.cell("70"), s.base("70"), s.verify)

	lost := rowsAbout(s, func(f Filling) bool { return strings.Contains(first(f).Why, "did not arrive") })
	lost("Moodle has the old grade", true, s.moodle, s.verify, s.cell("70"), s.base("80", "70"))
	lost("Canvas has", false, s.verify, s.cell("70"), s.base("80", "70"))
	lost("the score is new", false, s.moodle, s.verify, s.cell("70"), s.base("75", "70"))
	lost("the cell is empty", false, s.moodle, s.verify, s.base("80", "70"))

	twice := rowsAbout(s, func(f Filling) bool { return first(f).LateDeduction > 0 })
	twice("a late policy after a deduction", true, s.late, s.deducted, typed("70"))
	twice("only the sheet says late", true, s.moodle, s.deducted, typed("70"), func() { s.ann.Late = "late" })
	twice("that is accepted", true, s.late, s.deducted, s.cell("70"), s.accept)
	twice("an old grade", false, s.late, s.deducted, s.cell("70"), s.verify)
	twice("a higher one", false, s.late, s.deducted, typed("95"))
	twice("on time", false, s.deducted, typed("70"))
	twice("no deduction", false, s.late, typed("70"))
	twice("set points", false, s.late, s.deducted, s.pointsSet, typed("70"))
}

func TestWhatMoodleMayDoWithAnUpload(t *testing.T) {
	s := &situation{t: t}
	corrects := rowsAbout(s, func(f Filling) bool { return f.HasCorrections })
	corrects("a first grade", false, s.moodle)
	corrects("after feedback", true, s.moodle, func() { s.ann.HasGradeDate = true })
	corrects("another grade", true, s.moodle, s.cell("70"))
	corrects("that verify asks for", true, s.moodle, s.cell("70"), s.verify)
	corrects("or offers", true, s.moodle, s.cell("95"), s.base("80"), s.verify)
	corrects("a typed grade stays", false, s.moodle, s.cell("95"), s.base("80"))
	corrects("all agrees", false, s.moodle, s.cell("80"), s.verify)

	usesAttempt := rowsAbout(s, func(f Filling) bool { return f.FilledAttempts != nil })
	usesAttempt("a reopened attempt is filled", true, s.moodle, s.reopened)
	usesAttempt("or verified", false, s.moodle, s.reopened, s.verify)
	usesAttempt("a first attempt", false, s.moodle)

	mayPunish := rowsAbout(s, func(f Filling) bool { return f.LateDeductions != nil })
	mayPunish("a deduction for late work", true, s.moodle, s.late, s.deducted)
	mayPunish("no deduction", false, s.moodle, s.late)
	mayPunish("the cell shows the penalty", false, s.moodle, s.late, s.deducted, s.cell("70"), s.base("80"))
}
