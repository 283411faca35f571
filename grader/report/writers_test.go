package report_test

import (
	"io"
	"iter"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/result"
)

// classWriters are the class formats that are written as a stream.
var classWriters = map[string]func(io.Writer, iter.Seq2[assessment.Assessment, error]) error{
	"json": func(w io.Writer, results iter.Seq2[assessment.Assessment, error]) error {
		return assessment.WriteClass(w, nil, results)
	},
	"junit": pages.WriteJUnit,
	"csv": func(w io.Writer, results iter.Seq2[assessment.Assessment, error]) error {
		return writeCSV(w, stageIDs, results)
	},
}

func TestClassWritersStreamResults(t *testing.T) {
	for _, name := range []string{"json", "junit"} {
		var out strings.Builder
		results := func(yield func(assessment.Assessment, error) bool) {
			for _, result := range []result.Result{accepted(), wrongAnswer(), compileError()} {
				if !yield(assessed(result), nil) {
					return
				}
				if !strings.Contains(out.String(), assessed(result).ID) {
					t.Errorf("%s asks for a further result before it wrote %s", name, assessed(result).ID)
				}
			}
		}
		if err := classWriters[name](&out, results); err != nil {
			t.Fatal(err)
		}
	}
}
