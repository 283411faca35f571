package main

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/internal/tier"
)

func TestProgramsLoad(t *testing.T) {
	programs, err := loadPrograms()
	if err != nil || len(programs) < 40 {
		t.Fatalf("got %d programs and the error %v, want at least 40", len(programs), err)
	}
	far := slices.DeleteFunc(programs, func(p program) bool {
		return !strings.HasPrefix(p.name, "far/") || len(p.lines) < 5 || strings.Contains(p.source, "@@")
	})
	if len(far) != 20 {
		t.Errorf("%d programs have five or more marked faults, want 20", len(far))
	}
}

func TestOnlyTheOrderOfAnISRIsForgiven(t *testing.T) {
	got := inOrder([]string{"HW=2,1", "ISR=1,7,1", "ISR=7,9"}, []int64{7, 1})
	if want := []string{"HW=2,1", "ISR=7,1,1", "ISR=9,7"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestIntegrationFalseClaimsAreRefuted(t *testing.T) {
	tier.Integration(t)
	// A version manager's shim would take longer to start than the program takes to run.
	folder, err := exec.Command("python3", "-c", "import os, sys; print(os.path.dirname(sys.executable), end='')").Output()
	if err != nil {
		t.Skip("needs python3")
	}
	t.Setenv("PATH", string(folder))
	data, _ := archives.ReadFile("programs/python.txtar")
	source := strings.Split(strings.SplitN(string(data), "-- leader.py --\n", 2)[1], "\n-- ")[0]
	p := program{file: "leader.py", source: strings.Replace(source, "max(self.hw, ", "max(0, ", 1)}
	faulty, err := build(t.TempDir(), p.file, p.source)
	if err != nil {
		t.Fatal(err)
	}
	exercise, _ := tracks.Find(tracks.Default)
	a, found := auditor{exercise: &exercise}, &findings{}

	// The program passes the first trace, and the second has a needless command.
	const header = "LAG_MAX 10\nMIN_ISR 1\nREPLICAS 1 2\n"
	const falls = "t=1 APPEND 2\nt=2 FETCH 2 offset 2\nt=3 FETCH 2 offset 1\nt=4 STATUS\n"
	for _, trace := range []string{header + "t=0 STATUS\n", header + "t=0 STATUS\n" + falls, header + falls} {
		if err := a.checkCounterexample(found, faulty, &grader.Counterexample{Trace: trace, Minimal: grader.OneMinimal}); err != nil {
			t.Fatal(err)
		}
	}
	if want := []string{"trace", "minimal"}; !slices.Equal(found.refuted, want) {
		t.Errorf("refuted %v, want %v", found.refuted, want)
	}
	if a.predicts(faulty, grader.Result{}) || !a.predicts(faulty, grader.Result{Mistakes: []grader.Claim{{ID: "hw-decreases"}}}) {
		t.Error("want the output to be predicted with hw-decreases, and only with it")
	}
	// On the last trace two mistakes print a wrong HW, but not the same one.
	for _, test := range []struct {
		id, trace string
		want      bool
	}{
		{"hw-decreases", falls, true},
		{"hw-decreases", "t=0 STATUS\n", false},
		{"hw-is-leader-leo", "t=0 APPEND 1\nt=0 STATUS\n", false},
		{"hw-is-leader-leo", "t=0 APPEND 1\n" + falls, false},
	} {
		claim := grader.Claim{ID: test.id, Counterexample: &grader.Counterexample{Trace: header + test.trace}}
		if a.shows(faulty, claim) != test.want {
			t.Errorf("%+v: got the opposite", test)
		}
	}
	found = &findings{}
	if err := a.checkFixes(found, t.TempDir(), p, []grader.Location{{Patch: &grader.Patch{Line: 1, Insert: []string{"# no fix"}}}}); err != nil || len(found.refuted) != 1 {
		t.Errorf("a comment as the fix: refuted %v, error %v", found.refuted, err)
	}
}
