package collect

import (
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
)

func twoUploads() []File {
	return []File{{Item: "first", As: "a.zip"}, {Item: "second", As: "b.zip"}}
}

func TestWhichChoiceIsPassedToTheGrader(t *testing.T) {
	for _, test := range []struct {
		name   string
		files  []File
		chosen string
		want   string
	}{
		{"one of two uploads", twoUploads(), "a.zip", "a.zip"},
		{"the only upload", twoUploads()[:1], "a.zip", ""},
		{"a program in the only upload", twoUploads()[:1], "a.c", "a.c"},
	} {
		t.Run(test.name, func(t *testing.T) {
			submission := Submission{
				LeftOut: []string{"a.py"}, Choice: test.chosen, Files: test.files,
			}
			if got := submission.choice(); got != test.want {
				t.Errorf("choice: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhichUploadAResultNames(t *testing.T) {
	for _, test := range []struct {
		name         string
		gradedUpload int
		want         string
	}{
		{"the first upload was graded", 1, "first"},
		{"no upload has a program", 0, ""},
		{"a twin has more uploads", 3, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			submission := Submission{LeftOut: []string{"a.py"}, Files: twoUploads()}
			r := assessment.Assessment{GradedUpload: test.gradedUpload}
			submission.recordGradedUpload(&r)
			if got := r.Program; got != test.want {
				t.Errorf("program: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhichUploadADoubtNames(t *testing.T) {
	for _, test := range []struct {
		name   string
		stored result.Doubt
		want   string
	}{
		{"the number of an upload", result.Doubt{Upload: 2}, "second"},
		{"a twin has more uploads", result.Doubt{Upload: 3}, ""},
		{"a program inside an upload", result.Doubt{Kind: result.DoubtChoice, Program: "a.c"}, "a.c"},
	} {
		t.Run(test.name, func(t *testing.T) {
			submission := Submission{LeftOut: []string{"a.py"}, Files: twoUploads()}
			r := assessment.Assessment{Doubts: []result.Doubt{test.stored}}
			submission.AddUploadNamesToDoubts(&r)
			if got := r.Doubts[0].Program; got != test.want {
				t.Errorf("program: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhenAReplacedUploadRaisesADoubt(t *testing.T) {
	for _, test := range []struct {
		name     string
		replaced string
		graded   assessment.Assessment
		want     bool
	}{
		{"a zero replaced a program", "a.py", assessment.Assessment{}, true},
		{"a zero replaced a report", "a.pdf", assessment.Assessment{}, false},
		{"a working program replaced a program", "a.py", assessment.Assessment{Grade: result.Grade{Score: 10}}, false},
		{"the starter replaced a program", "a.py", assessment.Assessment{
			Grade:   result.Grade{Score: 10},
			Starter: true,
		}, true},
		{"the grader failed", "a.py", assessment.Assessment{Verdict: result.JudgeError}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			submission := Submission{LeftOut: []string{test.replaced}, Files: twoUploads()}
			submission.WarnOfReplacedUploads(&test.graded)
			if got := test.graded.Doubts != nil; got != test.want {
				t.Errorf("has a doubt: got %t, want %t", got, test.want)
			}
		})
	}
}
