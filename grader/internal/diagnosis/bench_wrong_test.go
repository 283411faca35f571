package diagnosis_test

import (
	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"

	"testing"
)

// BenchmarkDiagnosisOverhead measures the cost of grading a wrong program, excluding process runs.
// Like a single check, it builds a new suite each time.
func BenchmarkDiagnosisOverhead(b *testing.B) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		b.Fatal(err)
	}
	rules := gradertest.RulesWith(b, "no-second-branch")
	for b.Loop() {
		suite, err := grader.NewSuite(gradertest.Exercise(), grader.StageParts(&gradertest.Exercise().Track, found))
		if err != nil {
			b.Fatal(err)
		}
		gradeProgram(b, &testSuite{Suite: suite, exercise: gradertest.Exercise()}, gradertest.ProgramOf(rules))
	}
}
