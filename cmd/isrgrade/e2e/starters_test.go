package e2e

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// starterFlags selects the stage that a starter passes and the next one, or all stages in the eval tier.
func starterFlags() []string {
	if tier.Large() {
		return []string{"--all"}
	}
	return []string{"--stage", "1-log", "--stage", "2-fetch"}
}

func TestIntegrationEachStarterPassesStageOneAndNoMore(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, one := range starter.Sources() {
		t.Run(one.Names[0], func(t *testing.T) {
			t.Parallel()
			save, _, err := one.Read(tracks.Default)
			if err != nil {
				t.Fatal(err)
			}
			needTools(t, save)
			done := call(t, "starter", one.Names[0])
			if done.status != exit.Passed {
				t.Fatalf("status %d: %s", done.status, done.errOut)
			}
			file := writeFile(t, t.TempDir(), save, done.out)
			result, _ := checkJSON(t, append(starterFlags(), file)...)
			if len(result.Mistakes) > 0 {
				t.Errorf("got mistakes %+v, want none", result.Mistakes)
			}
			if len(result.Hints) > 0 {
				t.Errorf("got hints %q, want none", result.Hints.Strings())
			}
			if !slices.Contains(result.NotBegun, "2-fetch") || slices.Contains(result.NotBegun, "1-log") {
				t.Errorf("NotBegun = %v, want it to include 2-fetch but not 1-log", result.NotBegun)
			}
			for _, stage := range result.Stages {
				first := stage.ID == "1-log"
				if first && stage.Passed != stage.Cases || !first && stage.Passed > 0 {
					t.Errorf("stage %s: %d of %d cases pass", stage.ID, stage.Passed, stage.Cases)
				}
			}
		})
	}
}

// casesPassedByStarter returns how many cases of the first stage an unchanged starter passes,
// according to the handouts: all of them, except in failover, where all but one need replication.
func casesPassedByStarter(track string, stage result.StageResult) int {
	if track == "failover" {
		return 1
	}
	return stage.Cases
}

// The starters in the other languages must pass the cases that the Python starter passes, and
// no starter may get past the first stage.
func TestIntegrationTheStartersOfTheOtherTracksPassWhatTheirHandoutsSay(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, track := range tracks.IDs()[1:] {
		t.Run(track, func(t *testing.T) {
			t.Parallel()
			result := gradeInInterpreter(t, track, savedStarter(t, track, "python"))
			for i, stage := range result.Stages {
				if want := casesPassedByStarter(track, stage); i == 0 && stage.Passed != want || i > 0 && stage.Passed > 0 {
					t.Errorf("stage %s: %d of %d cases pass", stage.ID, stage.Passed, stage.Cases)
				}
			}
			checkOnlyUnstartedStagesReported(t, result)
			for _, one := range tier.EveryNth(7, starter.Sources()) {
				if language := one.Names[0]; language == "c" || language != "python" && tier.Large() {
					passesWhatPythonPasses(t, track, language, result)
				}
			}
		})
	}
}

// Without --all the check skips the later stages. That must not lead to a mistake being named.
func TestEvalAnUnchangedStarterShowsNoMistake(t *testing.T) {
	tier.Eval(t)
	for track, nextStage := range map[string]string{"isr": "2-fetch", "produce": "2-wait", "kafka": "2-fetch", "failover": "1-copies"} {
		file := savedStarter(t, track, "python")
		needTools(t, file)
		done := call(t, "check", "--track", track, file)
		if output := strings.Join(strings.Fields(done.out), " "); strings.Contains(output, "likely") || !strings.Contains(output, "Next: stage "+nextStage) {
			t.Errorf("%s: want no mistake, and %s as the next stage:\n%s", track, nextStage, done.out)
		}
	}
}

// checkOnlyUnstartedStagesReported requires that the result of an unchanged starter names no mistake.
func checkOnlyUnstartedStagesReported(t *testing.T, r result.Result) {
	t.Helper()
	if len(r.Mistakes) > 0 || len(r.Likeness) > 0 || r.Remaining != nil {
		t.Errorf("got mistakes %+v, likeness %v, residual %+v; want none", r.Mistakes, r.Likeness, r.Remaining)
	}
	next := slices.IndexFunc(r.Stages, func(stage result.StageResult) bool { return stage.Passed < stage.Cases })
	if len(r.NotBegun) == 0 || r.NotBegun[0] != r.Stages[next].ID {
		t.Errorf("NotBegun = %v, want it to start with %s", r.NotBegun, r.Stages[next].ID)
	}
}

func passesWhatPythonPasses(t *testing.T, track, language string, python result.Result) {
	t.Helper()
	t.Run(language, func(t *testing.T) {
		file := savedStarter(t, track, language)
		needTools(t, file)
		flags := []string{"--track", track}
		for _, one := range python.Cases {
			if one.Verdict == result.Accepted {
				flags = append(flags, "--case", one.Name)
			}
		}
		r, done := checkJSON(t, append(flags, file)...)
		if done.status != exit.Passed || r.Verdict != result.Accepted {
			t.Errorf("status %d, verdict %s\n%s", done.status, r.Verdict, done.errOut)
		}
		if tier.Large() {
			whole, _ := checkJSON(t, "--track", track, "--all", file)
			checkOnlyUnstartedStagesReported(t, whole)
		}
	})
}

// savedStarter returns the path of a track's starter as a student saves it.
func savedStarter(t *testing.T, track, language string) string {
	t.Helper()
	one, found := starter.Find(language)
	if !found {
		t.Fatalf("there is no starter in %s", language)
	}
	save, _, err := one.Read(track)
	if err != nil {
		t.Fatal(err)
	}
	done := call(t, "starter", "--track", track, language)
	if done.status != exit.Passed {
		t.Fatalf("status %d: %s", done.status, done.errOut)
	}
	return writeFile(t, t.TempDir(), save, done.out)
}
