package submission

import (
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/grader/result"
)

func TestNoLineOfStandardErrorKeepsTheBuildFolder(t *testing.T) {
	const folder = "build-1"
	lines := func() []string { return []string{`File "` + filepath.Join(folder, "leader.py") + `"`} }
	r := withoutFolder(result.Result{
		Counterexample: &result.Counterexample{EarlierStderr: lines(), Stderr: lines()},
		Cases:          []result.CaseResult{{Evidence: &result.Evidence{EarlierStderr: lines(), Stderr: lines()}}},
	}, folder)
	e, c := r.Cases[0].Evidence, r.Counterexample
	for _, line := range slices.Concat(e.EarlierStderr, e.Stderr, c.EarlierStderr, c.Stderr) {
		if line != `File "leader.py"` {
			t.Errorf("got %s", line)
		}
	}
}
