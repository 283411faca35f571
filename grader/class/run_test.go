package class

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
)

// sampleClass returns a correct program, its duplicate, some with one mistake each, and a crash. It is
// small so that it is quick under the race detector; workers contend just as in a large class.
func sampleClass() map[string]string {
	const wrong = 4
	files := map[string]string{"right.sh": scriptWith(), "crash.sh": script(crashDirective), "twin.sh": scriptWith(), "text.txt": "hello"}
	for _, mistake := range mistakes.All()[:wrong] {
		files[mistake.ID+".sh"] = scriptWith(mistake.ID)
	}
	return files
}

// reports returns the content of every report on disk, by name.
func (s *classroom) reports() map[string]string {
	s.t.Helper()
	found := map[string]string{}
	for _, name := range []string{folder.JSONFile, folder.CSVFile, folder.JUnitFile, folder.IndexFile} {
		found[name] = s.file(name)
	}
	pages, err := os.ReadDir(filepath.Join(s.plan.Out, folder.PageFolder))
	if err != nil {
		s.t.Fatal(err)
	}
	for _, page := range pages {
		found[page.Name()] = s.file(filepath.Join(folder.PageFolder, page.Name()))
	}
	return found
}

func sameReports(t *testing.T, got, want map[string]string) {
	t.Helper()
	if !slices.Equal(slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(want))) {
		t.Errorf("the reports are %q; want %q", slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(want)))
	}
	for name, text := range want {
		if got[name] != text {
			t.Errorf("%s differs: got %d bytes, want %d", name, len(got[name]), len(text))
		}
	}
}

// Simulated programs take no time, so the reports must be byte-identical.
func TestTheNumberOfWorkersChangesNothing(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, sampleClass())
	s.run()
	want := s.reports()
	for _, jobs := range []int{2, 7, 100} {
		s.plan.Jobs, s.plan.Out = jobs, filepath.Join(t.TempDir(), "out")
		s.run()
		sameReports(t, s.reports(), want)
	}
}

func TestAnInterruptedRunResumesWithTheSameReports(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, sampleClass())
	s.run()
	want, all := s.reports(), s.runs.Load()
	for stopAfter := 0; stopAfter < len(sampleClass()); stopAfter += 3 {
		s.plan.Out, s.plan.Jobs = filepath.Join(t.TempDir(), "out"), 2
		ctx, cancel := context.WithCancel(context.Background())
		graded := 0
		s.plan.Watch.Graded = func(assessment.Assessment) {
			if graded++; graded > stopAfter {
				cancel()
			}
		}
		_, err := s.tryRun(ctx)
		cancel()
		var stopped *batch.InterruptedError
		if !errors.As(err, &stopped) || stopped.Done < stopAfter || stopped.All != len(sampleClass()) {
			t.Fatalf("the stopped run returned %v; want an InterruptedError with its progress", err)
		}
		s.plan.Watch.Graded = nil
		before := s.runs.Load()
		report := s.run()
		sameReports(t, s.reports(), want)
		if report.Graded != len(sampleClass())-stopped.Done {
			t.Errorf("after %d of %d, %d were graded", stopped.Done, stopped.All, report.Graded)
		}
		if s.runs.Load()-before >= all && stopped.Done > 1 {
			t.Error("the second run started as many programs as an undisturbed one")
		}
	}
}

func TestAnUnchangedClassStartsNoProgram(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, sampleClass())
	s.run()
	want, before := s.reports(), s.runs.Load()
	report := s.run()
	if s.runs.Load() != before || report.Graded != 0 || len(report.Changes) != 0 {
		t.Errorf("%d runs, %d graded, changes %v; want none", s.runs.Load()-before, report.Graded, report.Changes)
	}
	sameReports(t, s.reports(), want)
}

func TestIdenticalSubmissionsAreRunOnceAndEachHasItsRow(t *testing.T) {
	t.Parallel()
	files := map[string]string{}
	for i := range 20 {
		files[fmt.Sprintf("s%d.sh", i)] = scriptWith("hw-decreases")
	}
	one := newClassroom(t, map[string]string{"s0.sh": scriptWith("hw-decreases")})
	one.run()
	s := newClassroom(t, files)
	s.run()
	if s.runs.Load() != one.runs.Load() {
		t.Errorf("20 identical programs took %d runs; a single one takes %d", s.runs.Load(), one.runs.Load())
	}
	s.write("late.sh", scriptWith("hw-decreases"))
	if s.run(); s.runs.Load() != one.runs.Load() {
		t.Error("a further identical one, handed in later, was run")
	}
	results := s.results()
	if len(results) != 21 {
		t.Fatalf("%d rows; want 21", len(results))
	}
	for id, r := range results {
		if r.ID != id || r.Program != id+".sh" || r.Score() != results["s0"].Score() ||
			r.Verdict != result.WrongAnswer {
			t.Errorf("%s has the row %s, %s, %s, %s", id, r.ID, r.Program, r.Score(), r.Verdict)
		}
	}
}

func TestAGroupHasOneRowThatNamesItsMembers(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"submission_11/leader.sh": scriptWith(), "submission_12/leader.sh": scriptWith(), "submission_metadata.yml": gradescopeYAML})
	s.run()
	results := s.results()
	group := results["submission_12"]
	if group.Name != "Alan Turing, Grace Hopper" || !slices.Equal(group.Members, []string{"7", "8"}) {
		t.Errorf("the group is %q with the members %q", group.Name, group.Members)
	}
	if single := results["0042"]; len(single.Members) > 0 || len(results) != 2 {
		t.Errorf("there are %d rows, and the single student has the members %q; want 2 and none", len(results), single.Members)
	}
	if gradebook := s.file(folder.CSVFile); !strings.Contains(gradebook, ",members,") ||
		!strings.Contains(gradebook, ",7;8,") {
		t.Errorf("the gradebook lacks the members:\n%s", gradebook)
	}
	want := s.reports()
	folders := gradeInShards(t, s, 2)
	s.plan.Out = filepath.Join(t.TempDir(), "merged")
	if _, err := merge.Run(folders, s.plan.Out, "", findTrack); err != nil {
		t.Fatal(err)
	}
	sameReports(t, s.reports(), want)
}

func TestAnotherRosterChangesTheReportsAndGradesNothing(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	s.run()
	if strings.Contains(s.file(folder.JSONFile), `"roster"`) {
		t.Error("without a roster, results.json mentions one")
	}
	before := s.runs.Load()
	s.plan.Gaps = &students.RosterGaps{
		Missing: []students.Person{{ID: "9", Name: "Kurt"}}, Unknown: []students.Person{{ID: "alan"}},
	}
	s.run()
	var written struct{ Roster *students.RosterGaps }
	if err := json.Unmarshal([]byte(s.file(folder.JSONFile)), &written); err != nil {
		t.Fatal(err)
	}
	if written.Roster == nil || !slices.Equal(written.Roster.Missing, s.plan.Gaps.Missing) ||
		!slices.Equal(written.Roster.Unknown, s.plan.Gaps.Unknown) {
		t.Errorf("results.json has %+v; want %+v", written.Roster, s.plan.Gaps)
	}
	if !strings.Contains(s.file(folder.IndexFile), "Kurt (9)") {
		t.Error("the class's page lacks Kurt, who handed in nothing")
	}
	if strings.Contains(s.file(folder.CSVFile), "Kurt") || s.runs.Load() != before {
		t.Error("Kurt has a row in the gradebook, or something was graded again")
	}
}

func TestRegradeListsOldAndNewScores(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith("never-shrinks"), "alan.sh": scriptWith()})
	s.run()
	s.write("ada.sh", scriptWith())
	report := s.run()
	if len(report.Changes) != 1 || report.Changes[0].ID != "ada" || report.Changes[0].After != 10000 || report.Changes[0].Before >= 10000 || !report.Changes[0].Moved() {
		t.Errorf("the changes are %+v; want ada's, up to 100", report.Changes)
	}
	s.plan.Regrade = true
	before := s.runs.Load()
	report = s.run()
	if len(report.Changes) != 2 || s.runs.Load() == before || report.Changes[0].Moved() || report.Changes[1].Moved() {
		t.Errorf("with Regrade the changes are %+v; want both, the same as before", report.Changes)
	}
}

func TestOnlyGradesWhatIsNamedAndKeepsTheOthers(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith("never-shrinks"), "alan.sh": scriptWith(), "grace.sh": scriptWith("hw-decreases")})
	s.run()
	s.write("ada.sh", scriptWith())
	s.write("alan.sh", scriptWith("never-shrinks"))
	s.plan.Only = []string{"ada"}
	report := s.run()
	results := s.results()
	if results["ada"].Verdict != result.Accepted || results["grace"].Verdict != result.WrongAnswer {
		t.Errorf("ada is %s, grace %s; want ada graded again and grace kept", results["ada"].Verdict, results["grace"].Verdict)
	}
	if results["alan"].Verdict != result.Accepted || !report.Summary.Attention.NeedsDownload() {
		t.Errorf("alan must keep his result, and be listed; got %q and %v", results["alan"].Verdict, report.Summary.Attention)
	}
	s.plan.Only = []string{"nobody"}
	var unknown *students.UnknownIDError
	if _, err := s.tryRun(context.Background()); !errors.As(err, &unknown) {
		t.Errorf("an unknown id: got %v; want an UnknownIDError", err)
	}
}

func TestAJudgeErrorFailsOneSubmissionAndIsRetriedNextTime(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": script(faultDirective), "alan.sh": scriptWith()})
	report := s.run()
	results := s.results()
	if results["ada"].Verdict != result.JudgeError || results["ada"].Error == "" || results["alan"].Verdict != result.Accepted {
		t.Errorf("ada is %q (%s), alan %q", results["ada"].Verdict, results["ada"].Error, results["alan"].Verdict)
	}
	if report.Summary.Verdicts[result.JudgeError] != 1 {
		t.Errorf("the summary has the verdicts %v; want one judge error", report.Summary.Verdicts)
	}
	opened := s.open.Load()
	if opened < 2 {
		t.Error("the runner was not reopened for a second attempt")
	}
	s.plan.Open = func(context.Context) (runner.Runner, error) {
		return &recoveringRunner{fakeRunner{runs: &s.runs, track: s.track}}, nil
	}
	if report = s.run(); report.Graded != 1 || s.results()["ada"].Verdict != result.Accepted {
		t.Errorf("%d were graded again, ada is %q; want her alone, accepted", report.Graded, s.results()["ada"].Verdict)
	}
}

// recoveringRunner simulates a correct program for every submission.
type recoveringRunner struct{ fakeRunner }

func (h *recoveringRunner) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	return h.answers(nil, input)
}

func TestAMachineThatLacksAToolIsNotTheStudentsFault(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.py": "print()"})
	s.run() // no interpreter is on the search path of these tests
	if r := s.results()["ada"]; r.Verdict != result.JudgeError || !strings.Contains(r.Error, "Python") || strings.Contains(r.Error, "/isrgrade-submission") {
		t.Errorf("without an interpreter ada is %q (%s)", r.Verdict, r.Error)
	}
}

func TestASubmissionModifiedDuringGradingIsAJudgeError(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	s.plan.Open = func(context.Context) (runner.Runner, error) {
		change := func() { s.write("ada.sh", scriptWith("hw-decreases")) }
		return &modifyingRunner{runs: &s.runs, track: s.track, change: change}, nil
	}
	s.run()
	if verdict := s.results()["ada"].Verdict; verdict != result.JudgeError {
		t.Errorf("ada is %q; want a judge error", verdict)
	}
}

// modifyingRunner changes the submission while it runs.
type modifyingRunner struct {
	fakeRunner
	change func()
}

func (m *modifyingRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	m.change()
	return m.fakeRunner.Run(ctx, spec, input, limits)
}
