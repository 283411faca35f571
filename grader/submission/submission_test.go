package submission

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/failover"
	lesson "isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// fakeRunner calls a function instead of starting a process.
type fakeRunner struct {
	run  func(spec runner.Spec, input []byte) (runner.Outcome, error)
	runs int
}

func (a *fakeRunner) Run(_ context.Context, spec runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	a.runs++
	return a.run(spec, input)
}

func (a *fakeRunner) Confinement() runner.Confinement {
	return runner.Confinement{Level: runner.LevelNone}
}

func (a *fakeRunner) Close() error { return nil }

// runCorrectly returns the outcome of a correct program.
func runCorrectly(_ runner.Spec, input []byte) (runner.Outcome, error) {
	track := lesson.Track()
	trace, err := track.Parse("input", input)
	if err != nil {
		return runner.Outcome{}, err
	}
	return correctOutcome(trace), nil
}

func correctOutcome(trace *cases.Trace) runner.Outcome {
	var out bytes.Buffer
	for _, lines := range trace.Expected() {
		for _, line := range lines {
			fmt.Fprintln(&out, line)
		}
	}
	return runner.Outcome{Ending: runner.Exited, Stdout: out.Bytes(), StdoutBytes: int64(out.Len())}
}

// newGrader returns a grader with the first stage's cases and a fake gcc, and its folder for
// builds.
func newGrader(t *testing.T) (g Grader, builds string) {
	t.Helper()
	exercise := lesson.Exercise()
	found, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	suite, err := grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, found)[:1])
	if err != nil {
		t.Fatal(err)
	}
	builds = t.TempDir()
	return Grader{
		Suite: suite, Options: grader.Options{Limits: runner.DefaultLimits()}, Seed: 7, Version: "1.2.3",
		Toolchain: toolchain.Options{Tools: toolchain.NewTools(writeTempFile(t, "gcc", "#!/bin/sh\necho 'gcc 99.1'\n")), BuildRoot: builds},
	}, builds
}

// writeTempFile writes an executable file into a new temporary folder and returns the folder.
func writeTempFile(t *testing.T, name, text string) string {
	t.Helper()
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o755); err != nil {
		t.Fatal(err)
	}
	return folder
}

func fileSubmission(t *testing.T, name, text string) toolchain.Submission {
	t.Helper()
	return toolchain.Submission{Path: filepath.Join(writeTempFile(t, name, text), name)}
}

func checkVerdictAndMetadata(t *testing.T, r result.Result, verdict result.Verdict) {
	t.Helper()
	if r.Verdict != verdict || r.Program != "ada" || r.Grader != "1.2.3" || r.Seed != 7 {
		t.Errorf("verdict %s of %q by %q with seed %d; want %s of ada by 1.2.3 with seed 7",
			r.Verdict, r.Program, r.Grader, r.Seed, verdict)
	}
}

func TestCorrectProgramGetsFullPointsAndMetadata(t *testing.T) {
	g, builds := newGrader(t)
	r := &fakeRunner{run: runCorrectly}
	graded, err := g.Grade(t.Context(), []runner.Runner{r}, fileSubmission(t, "leader.sh", "#!/bin/sh\n"), "ada", nil)
	if err != nil {
		t.Fatal(err)
	}
	checkVerdictAndMetadata(t, graded, result.Accepted)
	const sum = "a8076d3d28d21e02012b20eaf7dbf75409a6277134439025f282e368e3305abf" // printf '#!/bin/sh\n' | sha256sum
	if graded.Score != 10000 || graded.SHA256 != sum || graded.Language == "" || r.runs != g.Suite.Len() {
		t.Errorf("%s points, %q, %q after %d runs", graded.Score, graded.SHA256, graded.Language, r.runs)
	}
	if left, _ := os.ReadDir(builds); len(left) > 0 {
		t.Errorf("the build folder is left behind: %v", left)
	}
}

func TestARightProgramRunsTheCasesOnceAndNothingElseRuns(t *testing.T) {
	g, _ := newGrader(t)
	folder := writeTempFile(t, "leader.sh", "#!/bin/sh\n")
	if err := os.WriteFile(filepath.Join(folder, "test.sh"), []byte("#!/bin/sh\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	r := &fakeRunner{run: runCorrectly}
	graded, err := g.Grade(t.Context(), []runner.Runner{r}, toolchain.Submission{Path: folder}, "ada", nil)
	if err != nil || graded.GradedFile != "leader.sh" || graded.Verdict != result.Accepted || r.runs != g.Suite.Len() {
		t.Errorf("%s is %s after %d runs (%v); want %d runs", graded.GradedFile, graded.Verdict, r.runs, err, g.Suite.Len())
	}
}

// rejecting fails the builds of files whose name has the suffix. Everything else copies its input.
func rejecting(suffix, message string) *fakeRunner {
	return &fakeRunner{run: func(spec runner.Spec, input []byte) (runner.Outcome, error) {
		if slices.ContainsFunc(spec.Argv, func(word string) bool { return strings.HasSuffix(word, suffix) }) {
			return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte(message)}, nil
		}
		return runner.Outcome{Ending: runner.Exited, Stdout: input}, nil
	}}
}

func TestACompilerThatRejectsEverythingIsBlamedEachTime(t *testing.T) {
	g, _ := newGrader(t)
	r := rejecting(".c", "cannot execute cc1\n")
	for i, want := range []int{14, 28} { // the program and the sample, each with six builds and a version query
		graded, err := g.Grade(t.Context(), []runner.Runner{r}, fileSubmission(t, "leader.c", "thing\n"), "ada", nil)
		if checkVerdictAndMetadata(t, graded, result.JudgeError); err != nil || !strings.Contains(graded.Error, "cannot execute cc1") || r.runs != want {
			t.Errorf("submission %d: %v, %q after %d runs", i+1, err, graded.Error, r.runs)
		}
	}
}

func TestCompileErrorResultHasTheCompilersOutput(t *testing.T) {
	g, _ := newGrader(t)
	r := rejecting("leader.c", "leader.c:1: no such thing\n")
	graded, err := g.Grade(t.Context(), []runner.Runner{r}, fileSubmission(t, "leader.c", "thing\n"), "ada", nil)
	if err != nil {
		t.Fatal(err)
	}
	checkVerdictAndMetadata(t, graded, result.CompileFailed)
	if graded.Build == nil || !strings.Contains(graded.Build.Output, "leader.c:1: no such thing") || !strings.Contains(graded.Build.Reason, "exit code 1") {
		t.Errorf("the build is %+v; want the compiler's output and its exit code", graded.Build)
	}
	if graded.Language != "C" || graded.SHA256 == "" || graded.Score != 0 || len(graded.Cases) != g.Suite.Len() {
		t.Errorf("%q, %q, %s points in %d cases; want C, its digest, none in all", graded.Language, graded.SHA256, graded.Score, len(graded.Cases))
	}
}

// A student has no other way to learn that builds have no network access.
func TestFailedDownloadGetsANoteOnTheNetwork(t *testing.T) {
	g, _ := newGrader(t)
	r := rejecting("leader.c", "curl: (6) Could not resolve host: example.org\n")
	result, err := g.Grade(t.Context(), []runner.Runner{r}, fileSubmission(t, "leader.c", "thing\n"), "ada", nil)
	if err != nil {
		t.Fatal(err)
	}
	if result.Build == nil || !strings.Contains(result.Build.Note, "without network") {
		t.Errorf("the build is %+v; want a note that there is no network", result.Build)
	}
}

// A program that passes no case may have been written for another track. One that passes any case
// is not tried on other tracks.
func TestAProgramThatPassesNothingIsTriedOnOtherTracks(t *testing.T) {
	wrong := func(runner.Spec, []byte) (runner.Outcome, error) {
		return runner.Outcome{Ending: runner.Exited, Stdout: []byte("nothing of this track\n"), StdoutBytes: 22}, nil
	}
	var first []byte
	once := func(spec runner.Spec, input []byte) (runner.Outcome, error) {
		if first == nil || bytes.Equal(first, input) {
			first = input
			return runCorrectly(spec, input)
		}
		return wrong(spec, input)
	}
	otherCases := otherSuite(t)
	for _, test := range []struct {
		program string
		run     func(runner.Spec, []byte) (runner.Outcome, error)
		others  []string // hints of the other tracks, each with the same suite
		want    string   // the first hint's beginning; "" for none of them
		asked   bool
	}{
		{"for the second track", otherTrackProgram(t, wrong), []string{"it is the other"}, "it is the other", true},
		{"for neither track", wrong, []string{"it is the other"}, "", true},
		{"for both, where the first is reported", otherTrackProgram(t, wrong), []string{"one", "two"}, "one", true},
		{"that passes something", once, []string{"it is the other"}, "", false},
		{"that is right", runCorrectly, []string{"it is the other"}, "", false},
	} {
		g, _ := newGrader(t)
		asked := false
		g.Elsewhere = func() (others []OtherTrack, err error) {
			asked = true
			for _, hint := range test.others {
				others = append(others, OtherTrack{Suite: otherCases, Hint: hint})
			}
			return others, nil
		}
		first = nil
		result, err := g.Grade(t.Context(), []runner.Runner{&fakeRunner{run: test.run}}, fileSubmission(t, "leader.sh", "#!/bin/sh\n"), "ada", nil)
		if err != nil {
			t.Fatal(err)
		}
		hinted := len(result.Hints) > 0 && slices.Contains(test.others, result.Hints[0].String())
		if asked != test.asked || hinted != (test.want != "") || hinted && result.Hints[0].String() != test.want {
			t.Errorf("a program %s: other tracks tried: %v, hints are %q; want %v, and %q first",
				test.program, asked, result.Hints.Strings(), test.asked, test.want)
		}
	}
}

// otherSuite returns the first cases of another track.
func otherSuite(t *testing.T) *grader.Suite {
	t.Helper()
	exercise := failover.Exercise()
	found, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	suite, err := grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, found)[:1])
	if err != nil {
		t.Fatal(err)
	}
	return suite.SmokeTest()
}

// otherTrackProgram replies correctly to the other track's traces, and calls wrong for any other
// input.
func otherTrackProgram(t *testing.T, wrong func(runner.Spec, []byte) (runner.Outcome, error)) func(runner.Spec, []byte) (runner.Outcome, error) {
	t.Helper()
	track := failover.Track()
	return func(spec runner.Spec, input []byte) (runner.Outcome, error) {
		trace, err := track.Parse("input", input)
		if err != nil {
			return wrong(spec, input)
		}
		return correctOutcome(trace), nil
	}
}

func TestBuildFolderIsRemovedFromErrorOutput(t *testing.T) {
	g, builds := newGrader(t)
	r := &fakeRunner{run: func(spec runner.Spec, _ []byte) (runner.Outcome, error) {
		self := spec.Argv[len(spec.Argv)-1]
		return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte(self + ": line 3: oh no\n")}, nil
	}}
	graded, err := g.Grade(t.Context(), []runner.Runner{r}, fileSubmission(t, "leader.sh", "#!/bin/sh\n"), "ada", nil)
	if err != nil {
		t.Fatal(err)
	}
	checkVerdictAndMetadata(t, graded, result.RunTimeError)
	text := fmt.Sprintf("%q", graded.Hints.Strings())
	for _, c := range graded.Cases {
		if c.Evidence != nil {
			text += fmt.Sprintf(" %q", c.Evidence.Stderr)
		}
	}
	if strings.Contains(text, builds) || !strings.Contains(text, "leader.sh: line 3: oh no") {
		t.Errorf("the reported standard error is %s; want it without %s", text, builds)
	}
}

func TestRunnerErrorIsAJudgeError(t *testing.T) {
	g, _ := newGrader(t)
	r := &fakeRunner{run: func(runner.Spec, []byte) (runner.Outcome, error) { return runner.Outcome{}, errors.New("no memory") }}
	graded, err := g.Grade(t.Context(), []runner.Runner{r}, fileSubmission(t, "leader.sh", "#!/bin/sh\n"), "ada", nil)
	if err != nil {
		t.Fatal(err)
	}
	checkVerdictAndMetadata(t, graded, result.JudgeError)
	if !strings.Contains(graded.Error, "no memory") {
		t.Errorf("the result says %q", graded.Error)
	}
}

func TestNonProgramIsAUsageError(t *testing.T) {
	g, _ := newGrader(t)
	r := &fakeRunner{run: runCorrectly}
	for why, submission := range map[string]toolchain.Submission{
		"a file that is not there":    {Path: filepath.Join(t.TempDir(), "none.sh")},
		"a language without its tool": fileSubmission(t, "leader.py", "print()\n"),
		"a program and a command":     {Path: "leader.sh", Command: []string{"leader"}},
	} {
		_, err := g.Grade(t.Context(), []runner.Runner{r}, submission, "ada", nil)
		if usage := (*toolchain.UsageError)(nil); !errors.As(err, &usage) || !strings.HasPrefix(err.Error(), "prepare ada: ") {
			t.Errorf("%s: the error is %v; want a *UsageError about ada", why, err)
		}
	}
	if r.runs > 0 {
		t.Errorf("%d programs were run", r.runs)
	}
}

func TestUngradableSubmissionsStillGetAResult(t *testing.T) {
	g, _ := newGrader(t)
	none := g.WithoutProgram("ada", &toolchain.UsageError{What: "there is no program", Remedy: "hand one in"})
	inside := g.WithoutProgram("ada", &toolchain.UsageError{Subject: "/srv/ada/src/data", Inside: "src/data", What: "is a link", Remedy: "remove it"})
	refused := g.Refused("ada", "the archive is too large", "hand in the program alone")
	for _, test := range []struct {
		result              result.Result
		reason, how, remedy string
	}{
		{result: none, reason: "there is no program", how: "find the program", remedy: "Please hand one in."},
		{result: inside, reason: `"src/data" is a link`, how: "find the program", remedy: "Please remove it."},
		{result: refused, reason: "the archive is too large", how: "open what was handed in", remedy: "Please hand in the program alone."},
	} {
		checkVerdictAndMetadata(t, test.result, result.CompileFailed)
		if b := test.result.Build; b == nil || b.Reason != test.reason || b.Command != test.how || b.Note != test.remedy {
			t.Errorf("the build is %+v; want %q when trying to %s, and %q", b, test.reason, test.how, test.remedy)
		}
	}
	faulty := g.Faulty("ada", errors.New("the disk is full"))
	checkVerdictAndMetadata(t, faulty, result.JudgeError)
	if faulty.Error != "the disk is full" || len(faulty.Cases) != g.Suite.Len() {
		t.Errorf("the judge error is %q, with %d cases", faulty.Error, len(faulty.Cases))
	}
}
