package report_test

import (
	"io"
	"iter"
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// classWriters are the class formats that are written as a stream.
var classWriters = map[string]func(io.Writer, iter.Seq2[result.Result, error]) error{
	"json": func(w io.Writer, results iter.Seq2[result.Result, error]) error {
		return result.WriteClassJSON(w, nil, results)
	},
	"junit": report.WriteClassJUnit,
	"csv": func(w io.Writer, results iter.Seq2[result.Result, error]) error {
		return report.WriteCSV(w, stageIDs, results)
	},
}

func TestClassWritersStreamResults(t *testing.T) {
	for _, name := range []string{"json", "junit"} {
		var out strings.Builder
		results := func(yield func(result.Result, error) bool) {
			for _, result := range []result.Result{accepted(), wrongAnswer(), compileError()} {
				if !yield(result, nil) {
					return
				}
				if !strings.Contains(out.String(), result.ID) {
					t.Errorf("%s asks for a further result before it wrote %s", name, result.ID)
				}
			}
		}
		if err := classWriters[name](&out, results); err != nil {
			t.Fatal(err)
		}
	}
}
