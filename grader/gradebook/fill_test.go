package gradebook

import (
	"strings"
	"testing"
)

func TestWhatFillWrites(t *testing.T) {
	s := &situation{t: t}
	writes := rowsAbout(s, func(f Filling) string { return append(f.Changes, Change{})[0].New })
	writes("an empty cell", "80", s.keep)
	writes("an old grade", "80", s.cell("70"), s.base("70"))
	writes("with --keep", "", s.cell("70"), s.keep)
	writes("a typed grade", "", s.cell("95"), s.base("80"))
	writes("with --replace", "80", s.cell("95"), s.base("80"), s.keep, s.accept, s.replace)
	writes("a word, with --replace", "80", s.cell("EX"), s.replace)
	writes("the grader failed", "", s.graderFails)
	writes("but points were set", "80", s.graderFails, s.pointsSet, s.deducted)
	writes("two submissions", "", s.twice)
	writes("one has points", "80", s.twice, s.pointsSet)
	writes("two of three have", "", s.twice, s.twice, s.pointsSet, func() { s.results[1].PointsSet = true })
	writes("the other is not graded", "80", s.twice, func() { s.Ungraded, s.results = s.results[1:], s.results[:1] })
	writes("the test student has handed in", "80", func() { s.ann.IsTest = true })
	writes("the last attempt has the score", "", s.reopened, s.base("80"))
	writes("with --replace", "80", s.reopened, s.base("80"), s.replace)
	writes("but this one has another", "80", s.reopened, s.base("80", "70"), s.cell("70"))
	writes("the last attempt has 0", "80", s.reopened, s.base("0"))
	writes("the last attempt has no grade", "80", s.reopened, s.base("EX"))
	writes("the score never left this attempt", "80", s.reopened, s.base("80"), s.writtenInto(friday))
	writes("it went into an earlier one", "", s.reopened, s.base("80"), s.writtenInto(monday))
	writes("and the sheet has no dates", "", s.wasReopened, s.base("80"))
	writes("the upload was skipped", "80", s.base("80"))
	writes("nothing was handed in", "0", s.absent, s.zeroMissing)
	writes("but there is an extension", "", s.absent, s.zeroMissing, func() { s.ann.Extension = "extension" })
	writes("or another due date", "", s.moodle, s.absent, s.zeroMissing, func() { s.ann.OwnDueDate = friday })
	writes("columns of one's own", "0", s.absent, s.zeroMissing, func() { s.ann.OwnDueDate, s.ann.Status = friday, "a" })

	typed := func() { s.known.Typed = new(gradeOf("95")) }
	writes("an old export lacks a typed grade", "", s.readBefore, typed)
	writes("with --replace", "80", s.readBefore, typed, s.replace)
	writes("an old export, and nothing was typed", "80", s.readBefore)
	writes("a new export lacks it", "80", typed, func() { s.ReadBefore = []string{"another"} })
	writes("so does the last one", "80", typed, s.readBefore, func() { s.ReadBefore = s.ReadBefore[:1] })

	warns := rowsAbout(s, func(f Filling) bool { return f.Warnings != nil })
	ben := func() { s.read(string(s.sheet.text) + "6,Ben Birch,,Tuesday,\n") }
	warns("an old export has the typed grade", false, s.readBefore, typed, s.cell("95"))
	warns("a whole section gets 0", true, s.absent, s.zeroMissing)
	warns("under another title", true, func() { s.read("id,Sections,Grade\n5,A,\n") }, s.absent, s.zeroMissing)
	warns("a student without a section", false, func() { s.read("id,Section,Grade\n5,,\n") }, s.absent, s.zeroMissing)
	warns("no zeros", false, s.absent)
	warns("only points set by hand", false, s.onlyPoints)
	warns("one of two has handed in", false, ben, s.zeroMissing)
	warns("and is not graded yet", false, ben, s.zeroMissing, s.ungraded)
}

func TestWhatFillLists(t *testing.T) {
	s := &situation{t: t}
	lists := rowsAbout(s, func(f Filling) bool { return len(f.Entries) > 0 })
	lists("a graded submission", false, s.handedIn, s.pointsSet)
	lists("one without a path", false, s.handedIn, func() { s.results[0].Program = "" })
	lists("points without a submission", false, s.onlyPoints)
	lists("which has arrived", true, s.onlyPoints, s.handedIn)
	lists("and is accepted", false, s.onlyPoints, s.handedIn, s.accept)
	lists("or is an empty attempt", false, s.onlyPoints, s.handedIn, s.reopened)
	lists("a word in the cell", true, s.cell("ill"))
	lists("that is accepted", false, s.cell("ill"), s.accept)
	lists("batch lists a held score", false, s.held)
	lists("and a failure of the grader", false, s.graderFails)
	lists("no submission", true, s.absent)
	lists("that is accepted", false, s.absent, s.accept)
	lists("that has its 0", false, s.absent, s.cell("0"))
	lists("but has arrived", true, s.absent, s.cell("0"), s.handedIn)
	lists("or has an extension", true, s.absent, s.cell("0"), func() { s.ann.Extension = "extension" })
	lists("or is typed text", true, s.absent, s.cell("0"), s.typedText)
	lists("the 0 is in the last attempt", false, s.absent, s.reopened, s.base("0"))
	lists("and the new one is not empty", true, s.absent, s.wasReopened, s.base("0"))
	lists("the last attempt has points", true, s.absent, s.reopened, s.base("70"))

	offersZero := rowsAbout(s, func(f Filling) bool { return f.WithoutZero != nil })
	offersZero("no submission", true, s.absent)
	offersZero("one that was not downloaded", false, s.absent, s.handedIn)
	offersZero("the cell has it", false, s.absent, s.handedIn, s.cell("0"))
	saysNoZero := rowsAbout(s, func(f Filling) bool { return strings.Contains(f.Missing[0], "no zero") })
	saysNoZero("a zero was asked for", true, s.absent, s.handedIn, s.zeroMissing)
	saysNoZero("none was", false, s.absent, s.handedIn)

	name := rowsAbout(s, func(f Filling) string { return f.Changes[0].Name })
	renamed := func() { s.results[0] = resultOf("5", 1) }
	group := func() { s.results[0].Members = []string{"5"} }
	name("one student", "name of 5", renamed)
	name("a group", "Ann Ash", renamed, group)
	name("in a sheet without names", "name of 5", renamed, group, func() { s.ann.Name = "" })
}

func TestWhatFillRemembers(t *testing.T) {
	s := &situation{t: t}
	base := rowsAbout(s, func(f Filling) string {
		var cells []string
		for _, grade := range f.Rows[0].Base {
			cell := "-" + grade.Text
			if grade.Points != nil {
				cell = grade.Points.String()
			}
			cells = append(cells, cell+grade.Attempt)
		}
		return strings.Join(cells, " ")
	})
	filledBefore := func() { s.WasFilled = true }
	base("a first fill", "80 -", func() { s.ann.Modified = friday })
	base("a grade was deleted", "80 -", s.base("70"))
	base("an old download", "70 80", s.base("70"), filledBefore)
	base("with --replace", "80 -", s.base("70"), filledBefore, s.replace)
	base("the last download again", "80 -", s.base("70", ""), filledBefore)
	base("an old download with a typed grade", "70", s.base("70"), filledBefore, s.cell("95"))
	base("verify sees the score", "80", s.base("80", "70"), s.cell("80"), s.verify)
	base("fill sees it", "80 70", s.base("80", "70"), s.cell("80"), s.accept)
	base("in the first sheet", "80", s.cell("80"))
	base("the score was typed", "80", s.base("70"), s.cell("80"))
	base("excused", "70", s.base("70"), s.cell("EX"), s.verify)
	base("a typed grade", "80", s.base("80"), s.cell("95"), s.verify)
	base("the first sheet is verified", "70", s.cell("70"), s.verify)
	base("and accepted", "-", s.cell("70"), s.verify, s.accept)
	base("or has a grade without a submission", "-", s.cell("70"), s.verify, s.absent)
	base("the old grade is still there", "80 70", s.base("80", "70"), s.cell("70"), s.verify)
	base("and is accepted", "80", s.base("80", "70"), s.cell("70"), s.verify, s.accept)
	base("a reopened attempt is filled", "80"+friday+" 70", s.reopened, s.base("70"))
	base("and is still open", "80"+friday+" 70", s.reopened, s.base("80", "70"), s.writtenInto(friday), s.verify)
	base("the next one is open", "80", s.reopened, s.base("80", "70"), s.writtenInto(monday))
	base("work was handed in since", "80"+monday, s.wasReopened, s.base("80"), s.writtenInto(monday))
	base("which is accepted", "80", s.wasReopened, s.base("80"), s.writtenInto(monday), s.accept)

	repeated := rowsAbout(s, func(f Filling) bool { return f.Rows[0].IsRepeated })
	repeated("a first write", false)
	repeated("the old grade survived", true, s.base("80", "70"), s.cell("70"))
	repeated("verify sees that", false, s.base("80", "70"), s.cell("70"), s.verify)
	repeated("the second write arrived", false, s.base("80", "70"), s.cell("80"), s.repeated)
	repeated("a typed grade is replaced", true, s.base("80"), s.cell("95"), s.replace)
	repeated("by a new score", false, s.base("70"), s.cell("95"), s.replace)

	typed := rowsAbout(s, func(f Filling) bool { return f.Rows[0].Typed != nil })
	typed("the score", false, s.cell("80"))
	typed("a typed grade", true, s.base("80"), s.cell("95"))
	typed("in Moodle, which has dates", false, s.moodle, s.base("80"), s.cell("95"))
	typed("that is replaced", false, s.readBefore, s.replace, func() { s.known.Typed = new(gradeOf("95")) })
	typed("an accepted grade", true, s.cell("95"), s.accept)
	typed("excused", true, s.cell("EX"))

	hasGrade := rowsAbout(s, func(f Filling) bool { return f.Rows[0].Grade.Points != nil })
	hasGrade("in the last attempt", true, s.reopened, s.base("80"))
	hasGrade("the empty cell is accepted", false, s.reopened, s.base("80"), s.accept)
}
