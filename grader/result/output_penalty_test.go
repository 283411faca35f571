package result

import "testing"

func TestWhichPointsTheOutputPenaltyRestores(t *testing.T) {
	points := func(n Points) *Points { return new(n * point) }
	for _, test := range []struct {
		situation        string
		penalty, ifFixed *Points
		want             Points
	}{
		{"a debug print costs 70 points", points(10), points(90), 60},
		{"it costs less than the penalty", points(10), points(25), 0},
		{"no penalty is set", nil, points(120), 0},
		{"the program has no fault of output", points(10), nil, 0},
	} {
		t.Run(test.situation, func(t *testing.T) {
			r := Result{MaxScore: 100 * point, OutputPenalty: test.penalty, ScoreIfFixed: test.ifFixed}
			r.Stages = []StageResult{{Score: 20 * point}}
			if got := r.RestoredPoints(); got != test.want*point {
				t.Errorf("got %s points, want %s", got, test.want*point)
			}
		})
	}
}

func TestWhichOldResultsWereNeverScoredAgain(t *testing.T) {
	for _, test := range []struct {
		situation string
		r         Result
		want      bool
	}{
		{"a wrong answer of 1.13.0", Result{Grader: "1.13.0", Verdict: WrongAnswer}, true},
		{"a crash of 1.13.0", Result{Grader: "1.13.0", Verdict: RunTimeError}, true},
		{"a right program of 1.13.0", Result{Grader: "1.13.0", Verdict: Accepted}, false},
		{"a wrong answer of 1.14.0", Result{Grader: "1.14.0", Verdict: WrongAnswer}, false},
		{"a wrong answer of a later major version", Result{Grader: "2.0.0", Verdict: WrongAnswer}, false},
		{"a version that cannot be read", Result{Grader: "1.x", Verdict: WrongAnswer}, false},
	} {
		t.Run(test.situation, func(t *testing.T) {
			if got := test.r.PredatesScoreIfFixed(); got != test.want {
				t.Errorf("got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhichOldResultsMayGainByRegrading(t *testing.T) {
	onlyCase := func(verdict Verdict, wrongLine int) func(*Result) {
		return func(r *Result) {
			r.SetHints(nil)
			r.Cases = []CaseResult{{Verdict: verdict, Line: wrongLine}}
		}
	}
	for _, test := range []struct {
		situation string
		change    func(*Result)
		want      bool
	}{
		{"a debug print in 1.15.0", func(*Result) {}, true},
		{"in 1.14.0", func(r *Result) { r.Grader = "1.14.0" }, true},
		{"in 1.13.0", func(r *Result) { r.Grader = "1.13.0" }, false},
		{"in 1.16.0", func(r *Result) { r.Grader = "1.16.0" }, false},
		{"it was scored again", func(r *Result) { r.ScoreIfFixed = new(point) }, false},
		{"it is known to gain nothing", func(r *Result) { r.NoGainIfFixed = true }, false},
		{"right replies, and then a crash", onlyCase(RunTimeError, 0), true},
		{"a wrong reply, and then a crash", onlyCase(RunTimeError, 2), false},
		{"only a timeout", onlyCase(TimeLimitExceeded, 0), false},
	} {
		t.Run(test.situation, func(t *testing.T) {
			r := Result{Grader: "1.15.0"}
			r.SetHints(HintList{{Kind: DebugPrint}})
			test.change(&r)
			if got := r.MayGainByRegrading(); got != test.want {
				t.Errorf("got %t, want %t", got, test.want)
			}
		})
	}
}
