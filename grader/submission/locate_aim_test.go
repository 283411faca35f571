package submission

import (
	"slices"
	"testing"
	"time"

	lesson "isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

// Each program has one fault that a small change fixes, and perhaps others that none does. It is graded as by check.
func TestIntegrationTheSearchAimsAtTheFirstFinding(t *testing.T) {
	tier.IntegrationAndEval(t)
	var (
		atLimit        = []string{"> lag_max", ">= lag_max"}
		noSecondBranch = []string{"    else if (offset >= leader_leo_at_fetch[f])\n        proven = fetched_at[f];\n", ""}
		oddWrites      = []string{"size >= min_isr", "(size * 7 + now) % 5 != 4 || size == count"}
	)
	tests := []struct {
		name, line, fault string // line is text of the line to report, or ""
		complete          bool
		planted           []string
	}{
		{"a certain name", ">= lag_max", "shrink-at-limit", true, atLimit},
		{"a missing maximum", "hw = lowest", "hw-decreases", true, []string{"    if (lowest > hw)\n    ", ""}},
		{"a missing condition", "in_isr[f] = 1", "early-rejoin", true, []string{"    if (leo[f] >= hw)\n    ", ""}},
		{"a missing branch has no edit", "", "", false, noSecondBranch},
		{"two certain names", ">= lag_max", "shrink-at-limit", false, slices.Concat(atLimit, noSecondBranch)},
		{"a name beside unexplained output", ">= lag_max", "shrink-at-limit", false,
			slices.Concat(atLimit, noSecondBranch, oddWrites)},
	}
	for _, test := range tier.Size(tests[:5], tests) {
		t.Run(test.name, func(t *testing.T) {
			source := readSubmission(t, "isr/accepted/leader.c")
			for pair := range slices.Chunk(test.planted, 2) {
				source, _ = plant(t, source, pair[0], pair[1])
			}
			edits := editsOf(gradeAndLocate(t, "cc", "leader.c", source))
			if test.line == "" && len(edits) == 0 {
				return
			}
			if len(edits) != 1 || test.line == "" || edits[0].Line != lineOf(t, source, test.line) || edits[0].Fault != test.fault || (edits[0].Scope == nil) != test.complete {
				t.Errorf("got %+v, want %+v", edits, test)
			}
		})
	}
}

// Only the right comparison may be reported. A later clock offsets the fault for followers that fetch. If nobody is
// removed, the rule stays-at-limit holds as well, but no late follower leaves.
func TestIntegrationNoEditIsReportedThatOffsetsOrDisables(t *testing.T) {
	tier.Integration(t)
	const source = `import sys
rows = [line.split() for line in sys.stdin]
lag, need, ids = int(rows[0][1]), int(rows[1][1]), rows[2][1:]
seen = {i: 0 for i in ids}
isr, leo, hw, ends = list(ids), 0, 0, dict(seen)
for stamp, word, *rest in rows[3:]:
    now = int(stamp[2:])
    if word == "APPEND":
        leo += int(rest[0])
    if word == "FETCH":
        ends[rest[0]] = int(rest[2])
        if int(rest[2]) == leo:
            seen[rest[0]] = now
    if word == "STATUS":
        for i in isr[1:2]:
            if now - seen[i] >= lag:
                isr.remove(i)
        hw = max(hw, min([leo] + [ends[i] for i in isr[1:]]))
        writes = "OK" if len(isr) >= need else "NOT_ENOUGH_REPLICAS"
        print(f"t={now} LEO={leo} HW={hw} ISR={','.join(isr)} WRITES={writes}")
`
	edits := editsOf(gradeAndLocate(t, "python3", "leader.py", source))
	isNotTheLoop := func(l result.Location) bool { return l.Line != 15 } // it checks only one follower, which is a fault too
	if len(edits) == 0 || edits[0].Line != 16 || edits[0].Change != "" || slices.ContainsFunc(edits[1:], isNotTheLoop) {
		t.Errorf("got %+v, want a change on line 16, and no right line", edits)
	}
}

func gradeAndLocate(t *testing.T, tool, name, source string) result.Result {
	t.Helper()
	needTools(t, tool)
	r := openRunner(t)
	if r.Confinement().Level < runner.LevelRestricted {
		t.Skip("edited programs need a sandbox")
	}
	exercise := lesson.Exercise()
	found, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	suite, err := grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, found))
	if err != nil {
		t.Fatal(err)
	}
	g := Grader{Suite: suite, Options: grader.Options{Limits: runner.DefaultLimits()}, Locate: true}
	g.LocateTime = 20 * time.Second // A slow machine needs more than a named fault gets by default.
	result, err := g.Grade(t.Context(), []runner.Runner{r}, fileSubmission(t, name, source), name, nil)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// A further if around the body would make every case pass too.
func TestIntegrationAWrongConditionIsNotBlamedOnItsBody(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct{ name, tool, right, wrong string }{
		{"leader.py", "python3", "if follower.leo >= self.hw:", "if not follower.in_sync or offset < 0:"},
		{"leader.c", "cc", "if (leo[f] >= hw)", "if (!in_isr[f] || offset < 0)"},
		{"leader.c", "cc", "if (leo[f] >= hw)", "if (leo[f] >= hw);"},
	} {
		source, line := plant(t, readSubmission(t, "isr/accepted/"+test.name), test.right, test.wrong)
		edits := editsOf(gradeAndLocate(t, test.tool, test.name, source))
		if len(edits) != 1 || edits[0].Line != line {
			t.Errorf("%s: got %+v, want line %d", test.wrong, edits, line)
		}
	}
}

func TestIntegrationANeedlessConditionIsRemoved(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct{ name, tool, right, condition string }{
		{"leader.py", "python3", "follower.leo = offset", "if offset > follower.leo:\n            "},
		{"leader.c", "cc", "leo[f] = offset;", "if (offset > leo[f]) "},
	} {
		source, line := plant(t, readSubmission(t, "isr/accepted/"+test.name), test.right, test.condition+test.right)
		edits := editsOf(gradeAndLocate(t, test.tool, test.name, source))
		if len(edits) != 1 || edits[0].Line != line || edits[0].Change != "unwrap" {
			t.Errorf("%s: got %+v, want the condition on line %d removed", test.name, edits, line)
		}
	}
}

// Raising the HW before the test for rejoining, in fetch, would make every case pass.
func TestIntegrationAMissingStepIsNotBlamedOnAnotherCommand(t *testing.T) {
	tier.Integration(t)
	source, _ := plant(t, readSubmission(t, "isr/accepted/leader.py"), "+= records\n        self.raise_hw()\n", "+= records\n")
	if edits := editsOf(gradeAndLocate(t, "python3", "leader.py", source)); len(edits) > 0 {
		t.Errorf("got %+v, want no line", edits)
	}
}
