package class

import (
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/tabletest"
)

func TestWhichUploadAResultNames(t *testing.T) {
	var entry Entry
	var r result.Result
	reset := func() {
		entry = Entry{Files: []File{{Item: "first", As: "a.zip"}, {Item: "second", As: "b.zip"}}, LeftOut: []string{"a.py"}}
		r = result.Result{}
	}
	single := func() { entry.Files = entry.Files[:1] }
	chosen := func(name string) func() { return func() { entry.Choice = name } }
	choice := tabletest.New(t, reset, func() string { return entry.choice() })
	choice("one of two uploads", "a.zip", chosen("a.zip"))
	choice("the only one", "", chosen("a.zip"), single)
	choice("a program in it", "a.c", chosen("a.c"), single)

	graded := tabletest.New(t, reset, func() string { entry.recordGradedUpload(&r); return r.Program })
	graded("the first", "first", func() { r.GradedUpload = 1 })
	graded("none has a program", "")
	graded("a twin has more uploads", "", func() { r.GradedUpload = 3 })

	stored := func(d result.Doubt) func() { return func() { r.Doubts = []result.Doubt{d} } }
	doubted := tabletest.New(t, reset, func() string { entry.addUploadNamesToDoubts(&r); return r.Doubts[0].Program })
	doubted("by its number", "second", stored(result.Doubt{Upload: 2}))
	doubted("a twin has more uploads", "", stored(result.Doubt{Upload: 3}))
	doubted("by its name", "first", stored(result.Doubt{Kind: result.DoubtAttempt, Program: "first"}))
	doubted("by a twin's name", "", stored(result.Doubt{Kind: result.DoubtAttempt, Program: "ben"}))
	doubted("a program inside", "a.c", stored(result.Doubt{Kind: result.DoubtChoice, Program: "a.c"}))

	hasPoints := func() { r.Score = 10 }
	warns := tabletest.New(t, reset, func() bool { entry.warnOfReplacedUploads(&r); return r.Doubts != nil })
	warns("a zero replaced a program", true)
	warns("or a report", false, func() { entry.LeftOut = []string{"a.pdf"} })
	warns("a working program did", false, hasPoints)
	warns("the starter did", true, hasPoints, func() { r.Starter = true })
	warns("the grader failed", false, func() { r.Verdict = result.JudgeError })
}
