package submission

import (
	"slices"
	"testing"
	"time"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

// withoutSecondBranch gives a result the finding no-second-branch, with an example.
func withoutSecondBranch(trace string) func(*Grader, *result.Result) {
	return func(g *Grader, r *result.Result) {
		g.LocateTime, g.LocateWait = 0, 5*time.Minute // the brief search of check, which ends sooner
		example := &result.Counterexample{Trace: trace}
		r.Mistakes = []result.Claim{{ID: "no-second-branch", Counterexample: example}}
	}
}

func TestIntegrationAMissingSecondBranchIsPlacedAtTheFirst(t *testing.T) {
	tier.Integration(t)
	const trace = "LAG_MAX 5\nMIN_ISR 1\nREPLICAS 1 2\n" +
		"t=1 APPEND 2\nt=3 FETCH 2 offset 0\nt=4 APPEND 1\nt=5 FETCH 2 offset 2\nt=7 STATUS\n"
	for _, test := range []struct{ name, tool, dialect, file, first, second, trace string }{
		{"leader.py", "python3", "course", "course/accepted/main.py", "if offset >= leo", secondBranch, keepsUpLate},
		{"leader.c", "cc", "handout", "isr/accepted/leader.c", "if (offset >= leo[0])",
			"    else if (offset >= leader_leo_at_fetch[f])\n        proven = fetched_at[f];\n", trace},
	} {
		t.Run(test.name, func(t *testing.T) {
			needTools(t, test.tool)
			source, _ := plant(t, readSubmission(t, test.file), test.second, "")
			program := fileSubmission(t, test.name, source)
			r := locateAtLevel(t, runner.LevelAuto, test.dialect, program, "", withoutSecondBranch(test.trace))
			isFirstBranch := func(l result.Location) bool {
				isPlace := l.Evidence == result.EvidenceNeighbor && l.Fault == "no-second-branch"
				return isPlace && l.Line == lineOf(t, source, test.first)
			}
			if len(editsOf(r)) > 0 || !slices.ContainsFunc(r.Locations, isFirstBranch) {
				t.Errorf("got %+v, want only the place of %q", r.Locations, test.first)
			}
		})
	}
}

func TestIntegrationASecondBranchThatAnEditCorrectsGetsNoOtherPlace(t *testing.T) {
	tier.Integration(t)
	source := withMistake(t, `offset >= f["leader_leo"]`, `offset > f["leader_leo"]`)
	program := fileSubmission(t, "leader.py", source)
	r := locateAtLevel(t, runner.LevelAuto, "course", program, "", withoutSecondBranch(keepsUpLate))
	if len(r.Locations) != 1 || r.Locations[0].Line != lineOf(t, source, "elif offset >") {
		t.Errorf("got %+v, want only the second branch", r.Locations)
	}
}
