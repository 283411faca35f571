package e2e

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// submissionsOfTracks maps the programs in a folder of each track to the track's id. It omits
// the first track, which has its own tests.
func submissionsOfTracks(t *testing.T, folder string) map[string]string {
	t.Helper()
	found := map[string]string{}
	for _, track := range tracks.All()[1:] {
		for _, file := range programsIn(t, track.ID, folder) {
			found[file] = track.ID
		}
	}
	return found
}

func TestIntegrationRightProgramsOfTheOtherTracksGetFullMarks(t *testing.T) {
	tier.IntegrationAndEval(t)
	for file, track := range submissionsOfTracks(t, "accepted") {
		if filepath.Ext(file) != ".py" && !tier.Large() {
			continue
		}
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			needTools(t, file)
			r := gradeOnAllCases(t, track, file)
			if r.Verdict != result.Accepted || r.Score != r.MaxScore {
				t.Errorf("verdict %s, %s of %s points %s", r.Verdict, r.Score, r.MaxScore, r.Error)
			}
		})
	}
}

// gradeOnAllCases grades a program on all cases. It uses the shared interpreter for Python,
// except in the eval tier, and the built binary otherwise.
func gradeOnAllCases(t *testing.T, track, file string) result.Result {
	t.Helper()
	if filepath.Ext(file) == ".py" && !tier.Large() {
		return gradeInInterpreter(t, track, file)
	}
	result, _ := checkJSON(t, "--track", track, file)
	return result
}

func TestIntegrationWrongSubmissionsAreNamedByTheirMistakeWithAShortestTrace(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, track := range tracks.All() {
		for _, file := range wrongPrograms(t, track.ID) {
			t.Run(file, func(t *testing.T) {
				t.Parallel()
				needTools(t, file)
				want := strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
				r, done := checkJSON(t, append(flagsForMistake(t, track, want), onDisk(t, file))...)
				if done.status != exit.Failed || r.Verdict != result.WrongAnswer {
					t.Errorf("status %d, verdict %s; want 1, wrong_answer", done.status, r.Verdict)
				}
				checkPlaygroundLinks(t, r)
				if track.Find(want) < 0 { // only its effect defines this mistake
					if len(r.Mistakes) != 1 || r.Mistakes[0].ID != want || !r.Mistakes[0].Proven {
						t.Errorf("named %+v, want %s alone, proven", r.Mistakes, want)
					}
					return
				}
				if len(r.Mistakes) != 1 || r.Mistakes[0].ID != want || !r.Mistakes[0].Certain {
					t.Errorf("named %+v, want %s alone, certain", r.Mistakes, want)
				}
				// With a single broker, which the search for shortest traces does not try, this mistake takes one command less.
				// The shortest trace of a variant may show only a side effect, and is then not its example.
				c := r.Counterexample
				isVariant := len(r.Mistakes) == 1 && r.Mistakes[0].Variant > 0
				mayDiffer := isVariant || c != nil && want == "hw-above-log" && c.Commands == 3
				if c == nil || c.Minimal != result.Shortest && !mayDiffer {
					t.Errorf("counterexample %+v, want one of shortest length", r.Counterexample)
				}
				if track.ID != tracks.Default && len(r.Hints) > 0 {
					t.Errorf("got hints %q with a certain diagnosis, want none", r.Hints.Strings())
				}
			})
		}
	}
}

// wrongPrograms lists a track's programs that are named after their mistake. The sample is
// the first one in the language that is cheapest to run.
func wrongPrograms(t *testing.T, track string) []string {
	t.Helper()
	all := programsIn(t, track, "wrong_answer")
	if track == tracks.Default {
		all = append(all, submissionsIn(t, "wrong_answer/another_way")...)
	}
	if tier.Large() {
		return tier.EveryNth(8, all)
	}
	for _, extension := range []string{".c", ".go", ".py"} {
		if i := slices.IndexFunc(all, func(file string) bool { return filepath.Ext(file) == extension }); i >= 0 {
			return all[i : i+1]
		}
	}
	t.Fatalf("%s has no wrong program in C, Go or Python", track)
	return nil
}

// flagsForMistake returns the flags for the track and, in a sample, for the cases of the
// mistake's stage: with the experiments they suffice to name it.
func flagsForMistake(t *testing.T, track cases.Track, id string) []string {
	t.Helper()
	flags := []string{"--track", track.ID}
	for _, mistake := range track.Names() {
		if mistake.ID == id && !tier.Large() {
			return append(flags, "--stage", mistake.Stage)
		}
		if mistake.ID == id {
			return flags
		}
	}
	t.Fatalf("no mistake of %s is called %s", track.ID, id)
	return nil
}
