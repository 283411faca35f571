//go:build unix

package class

import (
	"context"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// toySubmissions are simulated by toyTools. C has a build, Lua has none, and a script has no sample program.
func toySubmissions() []map[string]string {
	lua := func(ids ...string) string { return strings.TrimPrefix(scriptWith(ids...), "#!/bin/sh") }
	return []map[string]string{
		{"main.c": scriptWith()}, {"main.lua": lua()}, {"main.sh": scriptWith()},
		{"main.c": scriptWith("late-alarm")}, {"main.lua": lua("no-top")},
		{"main.c": script(crashDirective)}, {"main.c": script(buildErrorDirective)},
		{"main.c": scriptWith(), "old.lua": lua("no-top")},
	}
}

func toySuiteWithHiddenCases(t *testing.T) *grader.Suite {
	all := completeSuite(t, toy())
	hidden := []cases.Case{{Name: secretName, Trace: all[0].Trace}, {Name: secretName + "2", Trace: all[len(all)-1].Trace}}
	suite, err := grader.NewSuite(toy(), append(grader.StageParts(&toy().Track, all), grader.Part{ID: "hidden", Weight: 50, Hidden: true, Cases: hidden}))
	if err != nil {
		t.Fatal(err)
	}
	return suite
}

func checkToyMachine(t *testing.T, seeds int) {
	suite, bin := toySuiteWithHiddenCases(t), t.TempDir()
	for _, tool := range []string{"gcc", "lua"} {
		if err := os.WriteFile(filepath.Join(bin, tool), []byte("#!/bin/sh\necho 1.0\n"), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	students := min(70, tier.Rounds(t, 16, 210))
	checkMachineProperty(t, seeds, students, toySubmissions(), "# student %d\n", func(files map[string]string) *classroom {
		s := newClassroomWith(t, &toy().Track, suite, files)
		s.plan.Tracks = func(string) (cases.Track, bool) { return toy().Track, true }
		s.plan.Grading.Toolchain.Tools = toolchain.NewTools(bin)
		s.plan.Open = func(context.Context) (runner.Runner, error) {
			return &toyTools{fakeRunner{runs: &s.runs, track: s.track}}, nil
		}
		return s
	})
}

func TestSampledAFaultOfTheMachineIsNeverAScore(t *testing.T) {
	checkToyMachine(t, tier.Rounds(t, 1, 6))
}

func TestEvalAFaultOfTheMachineIsNeverAScoreWithARealCompiler(t *testing.T) {
	tier.Eval(t)
	tools := toolchain.NewTools(os.Getenv("PATH"))
	kinds := []map[string]string{{"main.c": "int main(\n"}, {"main.c": "int main(void) { return 1; }\n"}}
	for _, name := range []string{"accepted/leader.c", "wrong_answer/shrink-at-limit.c"} {
		source, err := os.ReadFile("../../submissions/isr/" + name)
		if err != nil {
			t.Fatal(err)
		}
		kinds = append(kinds, map[string]string{"main.c": string(source)})
	}
	checkMachineProperty(t, tier.Scale(), 20, kinds, "// student %d\n", func(files map[string]string) *classroom {
		s := newClassroomWith(t, &isrExercise().Track, hiddenSuite(), files)
		s.plan.Grading.Toolchain.Tools, s.plan.Open = tools, openUnconfined
		return s
	})
}

// checkMachineProperty grades classes of the given kinds of submission. Each student meets one outage. The
// marker is a comment that identifies the student to faultyRunner.
func checkMachineProperty(t *testing.T, seeds, students int, kinds []map[string]string, marker string, newClass func(map[string]string) *classroom) {
	classOf := func(outages []*outage) *classroom {
		files := map[string]string{}
		for i, one := range outages {
			for name, text := range kinds[one.kind] {
				files[fmt.Sprintf("s%d/%s", i, name)] = text + fmt.Sprintf(marker, i)
			}
		}
		s := newClass(files)
		s.plan.Show, s.plan.Grading.Options.HopelessAfter, s.plan.Grading.Options.ExperimentRuns = result.ShowHint, 5, 20
		return s
	}
	var noOutages []*outage
	for kind := range kinds {
		noOutages = append(noOutages, &outage{kind: kind})
	}
	healthy := classOf(noOutages).runWith(noOutages)
	for round := range seeds {
		seed := int(tier.SeedFrom(round))
		outages := rapid.SliceOfN(outageOf(kinds, noOutages), students, students).Example(seed)
		s := classOf(outages)
		during := s.runWith(outages)
		checkNoLeak(t, s.reports())
		for i, one := range outages {
			got, want := during[fmt.Sprint("s", i)], healthy[fmt.Sprint("s", one.kind)]
			about := fmt.Sprintf("seed %d, s%d of kind %d, %v", seed, i, one.kind, one)
			if got.Verdict == result.JudgeError && one.affected > 0 {
				checkCauseIsShown(t, s, about, got, one.fault.cause)
			} else if got.Score() != want.Score() || got.Verdict != want.Verdict {
				t.Errorf("%s: stored %s with %s (%s); want %s with %s", about, got.Verdict, got.Score(), got.Error, want.Verdict, want.Score())
			}
		}
		s.run()
		after := s.results()
		for i, one := range outages {
			if got, want := after[fmt.Sprint("s", i)], healthy[fmt.Sprint("s", one.kind)]; got.Score() != want.Score() || got.Verdict != want.Verdict {
				t.Errorf("seed %d, s%d: a healthy run leaves %s with %s; want %s with %s", seed, i, got.Verdict, got.Score(), want.Verdict, want.Score())
			}
		}
	}
}

// outageOf draws an outage that begins during the runs that a healthy machine makes for the submission.
func outageOf(kinds []map[string]string, healthy []*outage) *rapid.Generator[*outage] {
	return rapid.Custom(func(t *rapid.T) *outage {
		one := &outage{kind: rapid.IntRange(0, len(kinds)-1).Draw(t, "kind")}
		_, isScript := kinds[one.kind]["main.sh"]
		one.fault = rapid.SampledFrom(machineFaults()).Filter(func(f machineFault) bool { return !isScript || !f.needsTool }).Draw(t, "fault")
		runs := healthy[one.kind].runs
		one.begin = rapid.IntRange(0, runs).Draw(t, "begin")
		one.end = one.begin + rapid.OneOf(rapid.IntRange(1, 3*runs), rapid.Just(math.MaxInt32)).Draw(t, "length")
		return one
	})
}

func checkCauseIsShown(t *testing.T, s *classroom, about string, r assessment.Assessment, cause string) {
	t.Helper()
	_, row, _ := strings.Cut(s.file(folder.CSVFile), "\n"+r.ID+",")
	row, _, _ = strings.Cut(row, "\n")
	texts := map[string]string{
		folder.JSONFile: r.Error, folder.CSVFile: row, folder.IndexFile: s.file(folder.IndexFile),
	}
	for where, text := range texts {
		if !strings.Contains(text, cause) {
			t.Errorf("%s: %s does not say %q; the error is %q", about, where, cause, r.Error)
		}
	}
}

// The sample is small, so it may still fit on a disk on which the student's program does not.
func TestIntegrationANearlyFullDiskIsNoCompileError(t *testing.T) {
	tier.Integration(t)
	if os.Getenv("SMALL_DISK") == "" {
		if _, err := exec.LookPath("cc"); err != nil || exec.Command("unshare", "-Urm", "true").Run() != nil {
			t.Skip("needs cc and a mount namespace")
		}
		script := `mount -t tmpfs -o size=1m none "$SMALL_DISK" && exec "$0" -test.run "^$1\$"`
		again := exec.Command("unshare", "-Urm", "sh", "-c", script, os.Args[0], t.Name())
		again.Env = append(os.Environ(), "SMALL_DISK="+t.TempDir())
		if out, err := again.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return
	}
	s := newClassroom(t, map[string]string{"ina.c": "char table[2 << 20] = {1};\nint main(void) { return 0; }\n"})
	s.plan.Grading.Toolchain = toolchain.Options{Tools: toolchain.NewTools("/usr/bin"), BuildRoot: os.Getenv("SMALL_DISK")}
	s.plan.Open = openUnconfined
	s.run()
	checkCauseIsShown(t, s, "ina", s.results()["ina"], "no space left on device")
}

func openUnconfined(ctx context.Context) (runner.Runner, error) {
	return runner.Open(ctx, runner.Options{Level: runner.LevelNone})
}
