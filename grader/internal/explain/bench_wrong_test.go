package grader

import (
	"testing"
)

// BenchmarkDiagnosisOverhead measures the cost of grading a wrong program, excluding process runs.
// Like a single check, it builds a new suite each time.
func BenchmarkDiagnosisOverhead(b *testing.B) {
	found, err := theExercise().BuiltIn()
	if err != nil {
		b.Fatal(err)
	}
	rules := rulesWith(b, "no-second-branch")
	for b.Loop() {
		suite, err := NewSuite(theExercise(), StageParts(&theExercise().Track, found))
		if err != nil {
			b.Fatal(err)
		}
		gradeProgram(b, suite, programOf(rules))
	}
}
