package main

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

func TestSortISRsChangesOnlyTheOrderOfAnISR(t *testing.T) {
	got := sortISRs([]string{"HW=2,1", "ISR=1,7,1", "ISR=7,9"}, []int64{7, 1})
	if want := []string{"HW=2,1", "ISR=7,1,1", "ISR=9,7"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestACommandMustPrintTheShownLine(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("needs sh")
	}
	const try = "  try it    printf 'a b\\nc d\\n'\n\n"
	for shown, want := range map[string]bool{
		"    actual    a   b\n":                             true,
		"    actual    c b\n":                               false,
		"    actual    …d\n":                                true,
		"    actual    d\n":                                 false,
		"    expected  e f\n    actual    (no such line)\n": true,
		"    expected  c d\n    actual    (no such line)\n": false,
		"  case      a: run time error\n":                   false,
		"    actual    of another trace\n\n":                true,
	} {
		if commands := shownCommands(shown + try); len(commands) != 1 || commands[0].holds(t.TempDir()) != want {
			t.Errorf("%q: got %+v, want one command that holds = %v", shown, commands, want)
		}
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
	programs, err := loadPrograms("early")
	if err != nil {
		t.Fatal(err)
	}
	p := programs[slices.IndexFunc(programs, func(p program) bool { return p.name == "early/python" })]
	p.faultyFile = "leader.py"
	p.files[p.faultyFile] = strings.Replace(p.files[p.faultyFile], "max(self.hw, ", "max(0, ", 1)
	exercise, _ := tracks.Find(tracks.Default)
	a := &claimAudit{program: p, exercise: &exercise, tempDir: t.TempDir()}
	if a.process, err = a.build(); err != nil {
		t.Fatal(err)
	}
	a.asWritten = a.process

	// The program passes the first trace, and the second has a needless command.
	const header = "LAG_MAX 10\nMIN_ISR 1\nREPLICAS 1 2\n"
	const falls = "t=1 APPEND 2\nt=2 FETCH 2 offset 2\nt=3 FETCH 2 offset 1\nt=4 STATUS\n"
	for _, trace := range []string{header + "t=0 STATUS\n", header + "t=0 STATUS\n" + falls, header + falls} {
		if err := a.checkCounterexample(&result.Counterexample{Trace: trace, Minimal: result.OneMinimal}); err != nil {
			t.Fatal(err)
		}
	}
	if want := []string{"trace", "minimal"}; !slices.Equal(a.refuted, want) {
		t.Errorf("refuted %v, want %v", a.refuted, want)
	}
	if printed := a.String(); !strings.Contains(printed, "false trace: the program fails this trace\n      LAG_MAX 10") || !strings.Contains(printed, "t=3 FETCH 2 offset 1") {
		t.Errorf("want each false claim with its counterexample:\n%s", printed)
	}
	if a.refutePrediction(result.Result{}) == "" || a.refutePrediction(result.Result{
		Mistakes: []result.Claim{{ID: "hw-decreases"}},
	}) != "" {
		t.Error("want the output to be predicted with hw-decreases, and only with it")
	}
	a.refuted = nil
	a.result.Mistakes = []result.Claim{{ID: "hw-decreases"}, {ID: "early-rejoin", ByEffect: true}}
	for _, fault := range []string{"it falls (hw-decreases)", "it rejoins (early-rejoin)"} {
		if err := a.checkSoleSentence(fault); err != nil {
			t.Fatal(err)
		}
	}
	if len(a.refuted) != 1 || !strings.Contains(a.refutations, "every failed case: it rejoins") {
		t.Errorf("want only hw-decreases to explain every failed case:%s", a.refutations)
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
		claim := result.Claim{ID: test.id, Counterexample: &result.Counterexample{Trace: header + test.trace}}
		if a.makesMistake(claim) != test.want {
			t.Errorf("%+v: got the opposite", test)
		}
	}
	a.result.Rules = []result.Rule{{ID: "leo", State: result.RuleHeld}, {ID: "hw-never-falls", State: result.RuleBroken}}
	if a.refuteRules(a.process, "") != "" || a.refuteRules(a.process, "rule-hw-never-falls") == "" {
		t.Error("want the program to keep the rule leo, and to break hw-never-falls")
	}
	a.refuted = nil
	a.result.Locations = []result.Location{{Line: 1, Patch: &result.Patch{Line: 1, Insert: []string{"# no fix"}}}}
	printed := "The HW falls\n  input     " + strings.ReplaceAll(strings.TrimSpace(header+falls), "\n", "\n            ")
	printed += "\n  actual    t=4 HW=77\n  source    1 | x\n            Changing line 1 fixes this example.\n"
	if err := a.checkPrinted(printed); err != nil ||
		!slices.Equal(a.refuted, []string{"example", "fault"}) {
		t.Errorf("a false finding: refuted %v, error %v", a.refuted, err)
	}
	a.refuted = nil
	if err := a.checkFixes([]result.Location{{Patch: &result.Patch{Line: 1, Insert: []string{"# no fix"}}}}); err != nil || len(a.refuted) != 1 {
		t.Errorf("a comment as the fix: refuted %v, error %v", a.refuted, err)
	}
}
