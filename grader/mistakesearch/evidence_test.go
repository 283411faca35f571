package mistakesearch

import (
	"slices"
	"testing"

	"isrgrade/cases"
)

// The test weighs one run for the candidate above-ten against a program without it. On this trace
// the sums are 4, 10 and 15. The candidate prints LEVEL=0 on the second line, where a correct
// program prints LEVEL=1.
func TestEvidenceIsTakenAtTheFirstDivergence(t *testing.T) {
	trace := toyTrace(4, 6, 5)
	for _, row := range []struct {
		printed []string
		cut     bool
		want    Evidence
		why     string
	}{
		{[]string{"t=0 SUM=4 LEVEL=0", "t=0 SUM=10 LEVEL=0", "t=0 SUM=15 LEVEL=1"}, false, Evidence{For: 1}, "just what the candidate prints"},
		{[]string{"t=0 SUM=4 LEVEL=0", "t=0 SUM=10 LEVEL=1", "t=0 SUM=15 LEVEL=1"}, false, Evidence{Against: 1}, "what a right program prints"},
		{[]string{"t=0 SUM=4 LEVEL=0", "t=0 SUM=11 LEVEL=0"}, false, Evidence{For: 1}, "another field is wrong as well: only what differs counts"},
		{[]string{"t=0 SUM=4 LEVEL=0", "t=0 SUM=11 LEVEL=1"}, false, Evidence{Against: 1}, "another field is wrong as well"},
		{[]string{"t=0 SUM=4 LEVEL=0", "t=0 SUM=10 LEVEL=7"}, false, Evidence{Neither: 1}, "matches neither"},
		{[]string{"t=0 SUM=5 LEVEL=0", "t=0 SUM=10 LEVEL=0"}, false, Evidence{}, "it went wrong before they diverge"},
		{[]string{"t=0 SUM=4 LEVEL=0"}, true, Evidence{}, "it was cut where they diverge"},
		{[]string{"t=0 SUM=4 LEVEL=0"}, false, Evidence{Neither: 1}, "it ended where they diverge"},
		{[]string{"t=0 SUM=4 LEVEL=0", "t=0 SUM=10 LEVEL=0", "t=0 SUM=16 LEVEL=1"}, false, Evidence{For: 1}, "it goes wrong after the divergence"},
	} {
		run := Observation{Trace: trace, Printed: row.printed, Cut: row.cut}
		if got := toy().Weigh(single(aboveTen), 0, []Observation{run})[0]; got != row.want {
			t.Errorf("%s: %+v, want %+v", row.why, got, row.want)
		}
	}
}

func TestRunThatTheCandidateDoesNotAffectIsNoEvidence(t *testing.T) {
	track := toy()
	runs := runsOf(track, single(aboveTen), toyTrace(4), toyTrace(11))
	if got := track.Weigh(single(aboveTen), 0, runs)[0]; got != (Evidence{}) {
		t.Errorf("%+v of runs in which no sum is ten", got)
	}
	runs = append(runs, runsOf(track, single(aboveTen), toyTrace(10), toyTrace(9, 1))...)
	if got := track.Weigh(single(aboveTen), 0, runs)[0]; got != (Evidence{For: 2}) {
		t.Errorf("%+v, want two for it", got)
	}
}

// The alternatives are the other mistakes of the topic and the candidate with other constants, but
// no decoys.
func TestCandidateIsWeighedAgainstItsTopicAndOtherConstants(t *testing.T) {
	track := toy()
	h := Hypothesis{{Entry: addsOne}, {Entry: aboveTen}}
	want := []Hypothesis{
		{{Entry: addsOne}, {Entry: aboveTen, Variant: 1}},
		{{Entry: addsOne}, {Entry: neverLevel}},
		{{Entry: addsOne}, {Entry: evenOnly}},
	}
	got := track.alternativesTo(h, 1)
	if !slices.EqualFunc(got, want, func(a, b Hypothesis) bool { return a.Key() == b.Key() }) {
		t.Errorf("alternatives are %v, want %v", got, want)
	}
	if got := track.alternativesTo(h, 0); len(got) != 1 || !got[0].Has(keepsLast) {
		t.Errorf("alternatives of adds-one are %v, want keeps-last in its place", got)
	}
	evidence := track.Weigh(single(aboveTen), 0, runsOf(track, single(aboveTen), toyTrace(11)))
	if want := []Evidence{{}, {For: 1}, {For: 1}, {For: 1}}; !slices.Equal(evidence, want) {
		t.Errorf("a sum of eleven gives %+v, want %+v: it distinguishes the candidate from the alternatives, but not from the correct rule", evidence, want)
	}
}

// Each member of a list is compared separately, so that a missing one is detected.
func TestLinesAreComparedValueByValue(t *testing.T) {
	for _, row := range []struct {
		with, instead, printed, blamed string
		want                           Evidence
		why                            string
	}{
		{"ISR=5 HW=2", "ISR=5,6 HW=2", "ISR=5,7 HW=2", "", Evidence{For: 1}, "6 is gone, whatever else is there"},
		{"ISR=5 HW=2", "ISR=5,6 HW=2", "ISR=6 HW=2", "", Evidence{Against: 1}, "6 is there"},
		{"ISR=5 HW=2", "ISR=5,6 HW=1", "ISR=5 HW=1", "", Evidence{Neither: 1}, "half of what the candidate changes"},
		{"ISR=5 HW=2", "ISR=5 HW=1", "ISR=5 HW=3", "", Evidence{Neither: 1}, "a value that neither predicts"},
		{"ISR=5 HW=2", "ISR=5,6 HW=1", "ISR=5 HW=1", "HW", Evidence{For: 1}, "HW is wrong whatever the ISR does"},
		{"ISR=5 HW=2", "ISR=5,6 HW=1", "ISR=5,6 HW=2", "HW", Evidence{Against: 1}, "a match in the unreliable field is ignored too"},
		{"ISR=5 HW=2", "ISR=5,6 HW=1", "ISR=5 HW=1", "LEO", Evidence{Neither: 1}, "the unreliable field is not in dispute"},
		{"ISR=5 HW=2", "ISR=5 HW=1", "ISR=5 HW=3", "HW", Evidence{Neither: 1}, "no other field distinguishes them"},
		{"ISR=5 HW=2", "ISR=5 HW=1", "ISR=5 HW=1", "HW", Evidence{Against: 1}, "the values do not conflict"},
	} {
		var got Evidence
		got.addLine(row.with, row.instead, row.printed, row.blamed)
		if got != row.want {
			t.Errorf("%s: %+v, want %+v", row.why, got, row.want)
		}
	}
}

func TestUnreliableField(t *testing.T) {
	right, sumWrong := []string{"t=0 SUM=10 LEVEL=0"}, []string{"t=0 SUM=12 LEVEL=0"}
	bothWrong, levelWrong := []string{"t=0 SUM=12 LEVEL=1"}, []string{"t=0 SUM=10 LEVEL=1"}
	for _, row := range []struct {
		printed [][]string
		want    string
		why     string
	}{
		{slices.Repeat([][]string{sumWrong}, 8), "SUM", "always"},
		{slices.Repeat([][]string{sumWrong}, 7), "", "too few to say"},
		{append(slices.Repeat([][]string{sumWrong}, 9), bothWrong), "SUM", "nine of ten"},
		{append(slices.Repeat([][]string{sumWrong}, 8), bothWrong), "", "eight of nine"},
		{append(slices.Repeat([][]string{sumWrong}, 9), levelWrong, levelWrong), "", "the other field is wrong by itself"},
		{append(slices.Repeat([][]string{right}, 30), slices.Repeat([][]string{sumWrong}, 8)...), "SUM", "matching runs are ignored"},
	} {
		track := toy()
		var predictions []prediction
		for _, printed := range row.printed {
			run := Observation{Trace: toyTrace(10), Printed: printed}
			lines := linesOf(track.Program(single(aboveTen)), run.Trace)
			predictions = append(predictions, prediction{run: &run, lines: lines, matched: run.matchingLines(lines)})
		}
		if got := unreliableField(predictions); got != row.want {
			t.Errorf("%s: %q is blamed, want %q", row.why, got, row.want)
		}
	}
}

// With the candidate above-ten, a sum of ten has level 0.
func TestExperimentsExposeTheCandidateAlone(t *testing.T) {
	track := toy()
	h := Hypothesis{{Entry: addsOne}, {Entry: aboveTen}} // sums grow by one: ten is the tenth command
	ten := toyTrace(1, 1, 1, 1, 1, 1, 1, 1, 1, 1)        // the candidate shows, adds-one does not
	disturbed := toyTrace(2, 1, 1, 1, 1, 1, 1, 1, 1, 1)
	nothing := toyTrace(1, 1)
	got := track.Experiments(h, 1, []*cases.Trace{nothing, disturbed, ten}, 1)
	if len(got) != 1 || got[0] != ten {
		t.Errorf("chose %v, want the trace on which the candidate alone shows", lengths(got))
	}
	if got = track.Experiments(h, 1, []*cases.Trace{nothing, disturbed, ten}, 5); len(got) != 2 || slices.Contains(got, nothing) {
		t.Errorf("chose %v, want both informative traces", lengths(got))
	}
}

// Experiments alternate between showing the candidate and distinguishing it from its alternatives.
func TestExperimentsAlternateInKind(t *testing.T) {
	track := toy()
	shows := []*cases.Trace{toyTrace(10), toyTrace(9, 1), toyTrace(8, 2)}
	alternatives := []*cases.Trace{toyTrace(11), toyTrace(6, 5), toyTrace(7, 4)}
	got := track.Experiments(single(aboveTen), 0, slices.Concat(alternatives, shows), 4)
	for i, trace := range got {
		if shown := slices.Contains(shows, trace); shown != (i%2 == 0) {
			t.Errorf("experiment %d shows the candidate: %v", i, shown)
		}
	}
	if len(got) != 4 {
		t.Errorf("%d experiments, want 4", len(got))
	}
}

// An untested alternative scores higher than a tested one, and a short trace higher than a long
// one.
func TestExperimentScore(t *testing.T) {
	short, long := toyTrace(10), toyTrace(10, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1)
	for _, row := range []struct {
		good, bad experiment
		why       string
	}{
		{experiment{trace: long, shows: true}, experiment{trace: short, separates: []int{0, 1, 2}}, "the candidate's turn"},
		{experiment{trace: short, shows: true, separates: []int{0}}, experiment{trace: short, shows: true, separates: []int{1}}, "alternative 0 was never tested, 1 once"},
		{experiment{trace: short, shows: true, separates: []int{1}}, experiment{trace: short, shows: true, separates: []int{2}}, "alternative 2 was tested often enough"},
		{experiment{trace: short, shows: true, separates: []int{0}}, experiment{trace: short, shows: true, separates: []int{0}, interfering: 1}, "another mistake shows"},
		{experiment{trace: short, shows: true}, experiment{trace: long, shows: true}, "shorter"},
	} {
		asked := []int{0, 1, maxSeparations}
		if row.good.score(asked, true) <= row.bad.score(asked, true) {
			t.Errorf("%s: %d is not above %d", row.why, row.good.score(asked, true), row.bad.score(asked, true))
		}
	}
}

func TestMistakeInterferesIfItShowsNoLaterThanTheCandidate(t *testing.T) {
	track := toy()
	h := Hypothesis{{Entry: keepsLast}, {Entry: aboveTen}}
	p := track.simulatorsFor(h, 1, nil)
	for _, row := range []struct {
		trace  *cases.Trace
		others int
		why    string
	}{
		{toyTrace(10, 1), 0, "after the line in which the candidate shows"},
		{toyTrace(1, 10), 1, "in the same line"},
		{toyTrace(1, 1, 10), 1, "before it"},
	} {
		if x := p.experiment(row.trace, true); x.interfering != row.others || !x.shows {
			t.Errorf("%s: %+v, want %d others", row.why, x, row.others)
		}
	}
}

func TestExtraLineIsADivergence(t *testing.T) {
	trace := toyTrace(1, 2)
	lines := linesOf(toy().Program(nil), trace)
	if at, line := divergence(toy().Program(nil), trace, lines[:1]); at != 1 || line == nil {
		t.Errorf("they diverge at %d with %v, want 1 and the second line", at, line)
	}
	if at, _ := divergence(toy().Program(nil), trace, lines); at != noDivergence {
		t.Errorf("a program diverges from its own lines at %d", at)
	}
}

func lengths(traces []*cases.Trace) []int {
	var all []int
	for _, trace := range traces {
		all = append(all, len(trace.Steps))
	}
	return all
}
