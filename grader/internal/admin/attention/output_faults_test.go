package attention

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/result"
)

func TestWhoIsListedForUnreadableReplies(t *testing.T) {
	const penalty result.Points = 1000
	for _, row := range []struct {
		name   string
		change func(s *Summary)
		want   bool
	}{
		{"they may cost more than the penalty", func(*Summary) {}, true},
		{"they may cost just the penalty", func(s *Summary) { s.UnreadablePoints = penalty }, false},
		{"a debug print has cost the penalty already", func(s *Summary) {
			s.UnreadablePoints, s.ScoreIfFixed = 1, new(s.Score+penalty)
		}, true},
		{"the class has no penalty", func(s *Summary) { s.HasOutputPenalty = false }, false},
		{"the score is listed as low", func(s *Summary) { s.Score = 2000 }, false},
		{"the instructor has set the points", func(s *Summary) { s.PointsSet = true }, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := adasRecord{}.build()
			r.Result.HasOutputPenalty, r.Result.PenaltyShare, r.Result.UnreadablePoints = true, penalty, penalty+1
			r.Result.Score, r.Result.MaxScore = 8000, 10000
			row.change(r.Result)
			if got := askUnreadableReplies(r) != nil; got != row.want {
				t.Errorf("listed: %t", got)
			}
		})
	}
}

func TestWhoWouldGainFromThePenaltyAndWhomItCovers(t *testing.T) {
	fixed := new(result.Points(10000))
	for _, row := range []struct {
		name             string
		summary          Summary
		gains, isCovered bool
	}{
		{"a debug print costs 80 points", Summary{Score: 2000, ScoreIfFixed: fixed}, true, false},
		{"it costs no more than the penalty", Summary{Score: 9000, ScoreIfFixed: fixed}, false, false},
		{"the class has a penalty", Summary{Score: 2000, ScoreIfFixed: fixed, HasOutputPenalty: true}, false, true},
		{"the instructor has set the points", Summary{Score: 2000, ScoreIfFixed: fixed, PointsSet: true}, false, false},
		{"the fault is a wrong rule", Summary{Score: 2000, HasOutputPenalty: true}, false, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			gains, isCovered := row.summary.wouldGain(), row.summary.isCoveredByPenalty()
			if gains != row.gains || isCovered != row.isCovered {
				t.Errorf("would gain: %t; is covered: %t", gains, isCovered)
			}
		})
	}
}

func TestOnlyAnOldResultWithAPenaltyGetsAWarning(t *testing.T) {
	for _, s := range []Summary{
		{HasOutputPenalty: true}, {PredatesIfFixed: true}, {HasOutputPenalty: true, PredatesIfFixed: true},
	} {
		warning := Index{Summaries: []Summary{s}}.oldResultsWarning()
		if (warning != nil) != (s.HasOutputPenalty == s.PredatesIfFixed) {
			t.Errorf("with a penalty: %t; old: %t; got %q", s.HasOutputPenalty, s.PredatesIfFixed, warning)
		}
	}
}

func TestAdviceAboutThePenaltyFitsTheSettingsFile(t *testing.T) {
	for _, row := range []struct {
		name  string
		file  SettingsFile
		text  string
		lines []string
	}{
		{"there is a file", SettingsFile{Name: "a.yaml"}, "add this line to a.yaml", nil},
		{"its name is not known", SettingsFile{}, "add this line to grading.yaml", nil},
		{"an old run had none", SettingsFile{IsMissing: true}, "--print-config", nil},
		{"there is none", SettingsFile{IsMissing: true, NewText: "suites: {edition: 2}\ntrack: isr"},
			"with these lines", []string{"suites: {edition: 2}", "track: isr"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			choices := penaltyChoices(row.file)
			var lines []string
			for _, choice := range choices[1:] {
				lines = append(lines, choice.Command)
			}
			want := append(row.lines, "output-penalty: 10")
			if !strings.Contains(choices[0].Text, row.text) || !slices.Equal(lines, want) {
				t.Errorf("got %+v", choices)
			}
		})
	}
}
