package grader

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func drawPenalty(t *rapid.T) *result.Points {
	return new(result.Points(rapid.Int64Range(0, int64(result.Hundred)).Draw(t, "penalty")))
}

func TestTheOutputPenaltyLimitsWhatADebugPrintCosts(t *testing.T) {
	suite := pairedSuite(t)
	rapid.Check(t, func(t *rapid.T) {
		way := rapid.SampledFrom([]string{"right", "noisy", "wrong"})
		ways := rapid.SliceOfN(way, suite.Len(), suite.Len()).Draw(t, "ways")
		penalty := drawPenalty(t)
		points := map[string]result.Points{}
		for i, c := range suite.cases {
			points[ways[i]] += result.Points(c.Max)
		}
		want := max(points["right"], points["right"]+points["noisy"]-*penalty)

		limited := suite.WithOutputPenalty(penalty)
		checked := gradeWays(t, limited, ways, Options{ScoreOnly: true, ExperimentRuns: 1})
		stored := gradeWays(t, suite, ways, Options{ScoreOnly: true, ExperimentRuns: 1, ForInstructor: true})
		added, _ := limited.Rescore(stored)
		removed, _ := suite.Rescore(checked)
		if checked.Score != want || added.Score != want || checked.Verdict != stored.Verdict {
			t.Fatalf("graded with the penalty: %s; added later: %s; want %s", checked.Score, added.Score, want)
		}
		if stored.Score != points["right"] || removed.Score != points["right"] {
			t.Fatalf("without the penalty: %s; removed later: %s; want %s", stored.Score, removed.Score, points["right"])
		}
	})
}

func TestTheOutputPenaltyRevealsOnlyAScore(t *testing.T) {
	plain := pairedSuite(t)
	rapid.Check(t, func(t *rapid.T) {
		suite := plain.WithOutputPenalty(drawPenalty(t))
		visible := drawWays(t, pairs)
		options := Options{ScoreOnly: true, ExperimentRuns: 1, DiagnoseVisibleOnly: true}
		grade := func(hidden []string) result.Result {
			return gradeWays(t, suite, slices.Concat(visible, hidden), options)
		}

		// Gradescope hides even the score.
		first, second := grade(drawWays(t, pairs+1)), grade(drawWays(t, pairs+1))
		a, b := seenOnGradescope(t, first, result.ShowHint), seenOnGradescope(t, second, result.ShowHint)
		if a != b {
			t.Fatalf("the hidden cases change\n%s\ninto\n%s", a, b)
		}

		// A page does not tell which of the failed hidden cases have the right replies.
		failed := rapid.SliceOfN(rapid.SampledFrom([]string{"noisy", "wrong"}), pairs+1, pairs+1).Draw(t, "failed")
		first, second = grade(failed), grade(rapid.Permutation(failed).Draw(t, "in another order"))
		if a, b := concealedPage(t, first), concealedPage(t, second); first.Score == second.Score && a != b {
			t.Fatalf("the pages differ, although both have %s points", first.Score)
		}
	})
}

func concealedPage(t *rapid.T, r result.Result) string {
	var page strings.Builder
	noTracks := func(string) (cases.Track, bool) { return cases.Track{}, false }
	if err := report.WriteHTML(&page, result.Conceal(r, result.ShowNone), noTracks); err != nil {
		t.Fatal(err)
	}
	return page.String()
}

// The program never works out whether writes are accepted. It prints both answers, in any order and form.
func TestCandidateRepliesGainNothingFromTheOutputPenalty(t *testing.T) {
	suite := builtInSuite(t).WithOutputPenalty(new(result.Points))
	scoreOf := func(with string) result.Points {
		return measureWith(t, suite, outputFault{pattern: `(.*WRITES=).*`, with: with}).Score
	}
	bestGuess := max(scoreOf("${1}OK"), scoreOf("${1}NOT_ENOUGH_REPLICAS"))
	rapid.Check(t, func(t *rapid.T) {
		answers := rapid.Permutation([]string{"OK", "NOT_ENOUGH_REPLICAS"}).Draw(t, "answers")
		prefix := rapid.SampledFrom([]string{"", "> ", "debug: "})
		form := rapid.SampledFrom([]func(string) string{strings.Clone, strings.ToLower})
		separators := []string{" ", ",", "/", " or ", " WRITES=", "${1}", "\n", "\n${1}", "\n> ${1}", "\nmaybe ${1}"}
		with := prefix.Draw(t, "prefix") + "${1}" + form.Draw(t, "form")(answers[0]) +
			rapid.SampledFrom(separators).Draw(t, "separator") + form.Draw(t, "form")(answers[1])
		if got := scoreOf(with); got > bestGuess {
			t.Fatalf("%q gets %s points, and one guess at most %s", with, got, bestGuess)
		}
	})
}
