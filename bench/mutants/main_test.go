package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/internal/testing/tier"
)

const root = "../.."

func needPython(t *testing.T) {
	t.Helper()
	tier.Integration(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
}

func TestRandomTracesAreValidAndDependOnlyOnTheSeed(t *testing.T) {
	for _, track := range tracks.All() {
		for seed := range uint64(100) {
			input := randomTrace(&track, gen.NewRand(seed, 0)).Input()
			if _, err := track.Parse("random", input); err != nil {
				t.Fatalf("%v\n%s", err, input)
			}
			if again := randomTrace(&track, gen.NewRand(seed, 0)).Input(); string(again) != string(input) {
				t.Fatalf("%s: seed %d gave two traces", track.ID, seed)
			}
		}
	}
}

func TestIntegrationNoMutantOfASampleSurvives(t *testing.T) {
	needPython(t)
	programs, err := findPrograms(root, tuningPrograms, "", "")
	if err != nil || len(programs) < 2*len(tracks.IDs()) {
		t.Fatalf("got %d programs and the error %v, want two for each track", len(programs), err)
	}
	var out strings.Builder
	_, total, err := measureAll(&out, programs, options{root: root, sample: 2, traces: 20, seed: 1})
	if err != nil || total.survivors+total.variedSurvivors > 0 || total.wrong < 30 {
		t.Errorf("got the error %v and\n%s", err, &out)
	}
}

func TestIntegrationWeakCasesLeaveSurvivors(t *testing.T) {
	needPython(t)
	exercise, _ := tracks.Find("isr")
	exercise.Files = fstest.MapFS{"1-log/a.trace": {Data: []byte("LAG_MAX 5\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n")}}
	weak := program{exercise, root + "/submissions/isr/accepted/bases/script.py"}
	got, err := measure(weak, options{root: root, sample: 3, traces: 60, seed: 1})
	if err != nil || got.survivors == 0 || strings.Count(got.report, "LAG_MAX") < got.survivors || !strings.Contains(got.report, "script.py, line ") {
		t.Errorf("got %+v and the error %v, want survivors, each with its line and a trace", got, err)
	}
}

func TestIntegrationEveryKindOfSlipIsTried(t *testing.T) {
	needPython(t)
	const source = "def f():\n    print(0)\n    for i in 1, 2:\n        print(i)\n    print(3)\n    print(4)\nf()\n"
	printing := func(digits string) *test { return &test{Output: strings.Join(strings.Split(digits, ""), "\n")} }
	process, err := startPython(root)
	if err != nil {
		t.Fatal(err)
	}
	defer process.stop()
	none := []test{}
	loaded, err := process.ask(map[string]any{
		"source": source, "cases": none, "variations": none, "random": none, "edited": none, "maxEdited": 0,
	})
	if err != nil {
		t.Fatal(err)
	}
	round := len(loaded.Rounds) - 1
	for slip, output := range map[string]string{
		"the next statement in the loop":      "013234",
		"the next two statements in the loop": "0134234",
		"the previous statement in the loop":  "010234",
		"a repeated statement":                "012334",
		"an early return":                     "012",
		"an early break":                      "0134",
	} {
		found := false
		for edit := range loaded.Rounds[round] {
			a, err := process.ask(mutant{Round: round, Edit: edit, Trace: printing(output)})
			if err != nil {
				t.Fatal(err)
			}
			found = found || a.Verdict == equivalent
		}
		if !found {
			t.Errorf("no mutant has %s, and so prints %s", slip, output)
		}
	}
}

// Each of these programs passed all cases of 1.11.0.
func TestIntegrationTheCasesExposeWrongNesting(t *testing.T) {
	needPython(t)
	for _, slip := range []struct{ track, file, old, new string }{
		{"isr", "leader.py", "follower.last_fetch_leader_leo = ", "if offset >= self.hw: follower.last_fetch_leader_leo = "},
		{"produce", "leader.py", "follower.in_sync = False", "follower.in_sync = False; self.raise_hw(); self.wake(now)"},
		{"kafka", "plain-functions.py", "known.pop(gone, None)", "known.pop(gone, None)\n        break"},
		{"failover", "epoch-cache.py", `p.role[eligible] = "OUT"`, `p.role[eligible] = "OUT"; break`},
	} {
		source, err := os.ReadFile(filepath.Join(root, "submissions", slip.track, "accepted", slip.file))
		if err != nil {
			t.Fatal(err)
		}
		exercise, _ := tracks.Find(slip.track)
		suite, err := exercise.BuiltIn()
		if err != nil {
			t.Fatal(err)
		}
		process, err := startPython(root)
		if err != nil {
			t.Fatal(err)
		}
		none := []test{}
		a, err := process.ask(map[string]any{
			"source": strings.Replace(string(source), slip.old, slip.new, 1), "cases": testsOf(&exercise.Track, suite),
			"variations": none, "random": none, "edited": none, "maxEdited": 0,
		})
		process.stop()
		if err != nil || a.Verdict != wrong {
			t.Errorf("%s: got the verdict %q and the error %v, want %q", slip.track, a.Verdict, err, wrong)
		}
	}
}

func TestIntegrationAWrongProgramIsRefused(t *testing.T) {
	needPython(t)
	exercise, _ := tracks.Find("isr")
	path := filepath.Join(t.TempDir(), "silent.py")
	if err := os.WriteFile(path, []byte("x = 1\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := measure(program{exercise, path}, options{root: root, sample: 1, traces: 1}); err == nil || !strings.Contains(err.Error(), "is not right") {
		t.Errorf("got the error %v", err)
	}
}
