package diagnosis_test

import (
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/reference/isr/mistakes"
)

// maxExtraRuns bounds the runs, beyond the cases, needed to confirm one mistake. Up to
// nine of them refute decoys. Each costs as much as a case.
const maxExtraRuns = 14

func TestOneMistakeNeedsFewExperiments(t *testing.T) {
	suite := builtInSuite(t)
	for _, mistake := range mistakes.All()[:10] {
		program := gradertest.ProgramOf(mistakes.Apply(mistake))
		result := gradeProgram(t, suite, program)
		further := *program.Calls - len(suite.cases)
		if len(result.Mistakes) != 1 || !result.Mistakes[0].Certain || further > maxExtraRuns {
			t.Errorf("%s: claims %+v after %d further runs, want it certain after at most %d", mistake.ID, result.Mistakes, further, maxExtraRuns)
		}
	}
}
