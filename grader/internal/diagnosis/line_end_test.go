package diagnosis

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

func TestAKeptLineEndIsNamedOnlyIfAnExperimentShowsIt(t *testing.T) {
	silent := program(func(*cases.Trace) []string { return []string{} })
	for _, keepsLineEnd := range []bool{true, false} {
		in := inputOf(t, silent, 10)
		in.Scored.Hints = result.HintList{{Kind: result.HintNoOutput, FixFirst: true}}
		in.run = func(ctx context.Context, all []trial.Case, settings Settings) ([]trial.Run, error) {
			runs, err := silent.run(ctx, all, settings)
			for i := range runs {
				if keepsLineEnd && !bytes.HasSuffix(runs[i].Input, []byte("\n")) {
					runs[i].Outcome.StdoutBytes = 30
				}
			}
			return runs, err
		}
		d, err := Diagnose(t.Context(), in, in.Scored)
		hint, _ := d.Hints.ToFixFirst()
		if err != nil || strings.Contains(hint.Advice, "keeps its line end") != keepsLineEnd {
			t.Errorf("got %+v and %v; want the line end named: %t", hint, err, keepsLineEnd)
		}
	}
}
