package diagnosis_test

import (
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
)

func TestSampledEveryMistakeIsNamedWithCertaintyAndShownByAShortestTrace(t *testing.T) {
	for _, mistake := range mistakes.All() {
		if !mistake.Lesson && !tier.Sample(t, mistake.ID) { // to name the lesson's own mistakes is the product's main job
			continue
		}
		t.Run(mistake.ID, func(t *testing.T) {
			r := gradedWith(t, mistake).plain
			if len(r.Mistakes) != 1 || r.Mistakes[0].ID != mistake.ID || !r.Mistakes[0].Certain {
				t.Fatalf("claims are %+v, want %s alone, certain", r.Mistakes, mistake.ID)
			}
			claim := r.Mistakes[0]
			if claim.Explains != claim.Of || claim.Of == 0 {
				t.Errorf("explains %d of %d failed cases, want all", claim.Explains, claim.Of)
			}
			if r.Counterexample == nil || r.Counterexample.Minimal != result.Shortest {
				t.Errorf("counterexample is %+v, want a shortest one", r.Counterexample)
			}
		})
	}
}

// gradings holds two results for one of the lesson's mistakes: with default options, and stage by stage.
type gradings struct{ plain, staged result.Result }

// gradingsCache maps a mistake's id to its gradings.
var gradingsCache sync.Map

// gradedWith returns the gradings of a mistake, computed once for all tests. The two run
// consecutively so that the second reuses the diagnosis's cache.
func gradedWith(t *testing.T, mistake mistakes.Mistake) gradings {
	t.Helper()
	if known, found := gradingsCache.Load(mistake.ID); found {
		return known.(gradings)
	}
	suite, program := builtInSuite(t), gradertest.ProgramOf(mistakes.Apply(mistake))
	byStage := grader.Options{Limits: runner.DefaultLimits(), MaxTimeouts: 2}
	graded := gradings{gradeProgram(t, suite, program), gradeWith(t, suite, program, byStage)}
	gradingsCache.Store(mistake.ID, graded)
	return graded
}

func TestALikelyMistakeIsNamedAsLikelyWhenSomethingElseGoesWrongToo(t *testing.T) {
	mistake, _ := mistakes.ByID("early-rejoin")
	program := gradertest.ProgramOf(mistakes.Apply(mistake))
	program.Edit = func(_ int, output string) runner.Outcome {
		if strings.Count(output, "\n") > 3 {
			return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stdout: []byte(output), Stderr: []byte("KeyError")}
		}
		return gradertest.Printed(output)
	}
	result := gradeProgram(t, builtInSuite(t), program)
	if len(result.Mistakes) == 0 || result.Mistakes[0].ID != "early-rejoin" || result.Mistakes[0].Certain {
		t.Errorf("named %+v, want early-rejoin, likely", result.Mistakes)
	}
}

func TestDebugPrintsDoNotHideAMistake(t *testing.T) {
	mistake, _ := mistakes.ByID("shrink-at-limit")
	program := gradertest.ProgramOf(mistakes.Apply(mistake))
	program.Edit = func(_ int, output string) runner.Outcome {
		return gradertest.Printed("reading the header\n" + output)
	}
	result := gradeProgram(t, builtInSuite(t), program)
	if len(result.Mistakes) == 0 || result.Mistakes[0].ID != "shrink-at-limit" || !result.Mistakes[0].Certain {
		t.Errorf("named %+v, want shrink-at-limit, certain", result.Mistakes)
	}
}

func TestARightProgramWithDebugPrintsMakesNoMistake(t *testing.T) {
	program := gradertest.ProgramOf(isr.CorrectRules())
	program.Edit = func(_ int, output string) runner.Outcome { return gradertest.Printed("ready\n" + output) }
	r := gradeProgram(t, builtInSuite(t), program)
	if r.Verdict != result.WrongAnswer || len(r.Mistakes) > 0 {
		t.Errorf("verdict %s, named %+v; want wrong_answer and none", r.Verdict, r.Mistakes)
	}
}

// A starter that ignores FETCH and never shrinks the ISR has missing stages, not mistakes.
func TestEmptyProgramHasNoNamedMistake(t *testing.T) {
	rules := gradertest.RulesWith(t, "never-shrinks", "min-isr-ignored")
	rules.HighWatermark = func(*isr.Config, *isr.State, int64) int64 { return 0 }
	result := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(rules))
	if len(result.Mistakes) > 0 || len(result.NotBegun) == 0 || result.NotBegun[0] != "2-fetch" {
		t.Errorf("named %+v, not begun %v; want no name and 2-fetch not begun", result.Mistakes, result.NotBegun)
	}
}

// Output that a crash cut off is evidence neither for nor against a mistake.
func TestTruncatedRunDoesNotRefuteAMistake(t *testing.T) {
	mistake, _ := mistakes.ByID("early-rejoin")
	program := gradertest.ProgramOf(mistakes.Apply(mistake))
	program.Edit = func(_ int, output string) runner.Outcome {
		lines := strings.SplitAfter(output, "\n")
		if len(lines) < 5 {
			return gradertest.Printed(output)
		}
		return runner.Outcome{Ending: runner.Signaled, Signal: "SIGSEGV", Stdout: []byte(strings.Join(lines[:3], ""))}
	}
	result := gradeProgram(t, builtInSuite(t), program)
	if len(result.Mistakes) != 1 || result.Mistakes[0].ID != "early-rejoin" || result.Mistakes[0].Certain {
		t.Errorf("named %+v, want early-rejoin alone, likely", result.Mistakes)
	}
}

// A certain diagnosis depends on every case, so none may be skipped.
func TestSampledStageByStageNamesTheSameMistake(t *testing.T) {
	for _, mistake := range mistakes.All() {
		if !mistake.Lesson && !tier.Sample(t, mistake.ID) {
			continue
		}
		graded := gradedWith(t, mistake)
		whole, staged := graded.plain, graded.staged
		same := func(a, b result.Claim) bool { return reflect.DeepEqual(a, b) }
		if !slices.EqualFunc(whole.Mistakes, staged.Mistakes, same) || whole.Score != staged.Score || staged.NotRun > 0 {
			t.Errorf("%s: named %+v with %d cases left out, want %+v", mistake.ID, staged.Mistakes, staged.NotRun, whole.Mistakes)
		}
	}
}
