package mistakesearch

import (
	"fmt"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
)

// A correct program replies to 0 with A=0 and to 1 with B=0. The candidate replies to 0 with A=1.
// Its alternative does too, and also replies to 1 with B=1.
const candidateEntry, alternativeEntry = 0, 1

type candidateProgram struct {
	a, b  int64
	trace *cases.Trace
	ended bool
}

func (p *candidateProgram) Begin(trace *cases.Trace) { p.trace, p.ended = trace, false }

func (p *candidateProgram) Next() *reference.Line {
	if p.ended {
		return nil
	}
	p.ended = true
	if p.trace.Steps[0].Command.Args[0] == 0 {
		return &reference.Line{Values: []int64{p.a, 0}}
	}
	return &reference.Line{Values: []int64{0, p.b}}
}

func candidateTrack() *Track {
	return &Track{
		Entries: []Entry{
			{ID: "candidate", Topic: "same", Variants: 1},
			{ID: "alternative", Topic: "same", Variants: 1},
		},
		Compatible: func(a, b int) bool { return false },
		Program: func(h Hypothesis) Program {
			p := &candidateProgram{}
			if len(h) > 0 {
				p.a = 1
			}
			if h.Has(alternativeEntry) {
				p.b = 1
			}
			return p
		},
	}
}

// repeatedRuns returns count runs in which the program replies to number with line.
func repeatedRuns(count int, number int64, line string) []Observation {
	fields := []reference.Arg{{Label: "A", Kind: reference.Count}, {Label: "B", Kind: reference.Count}}
	model := &reference.Model{Grammar: reference.Grammar{Replies: []reference.Shape{{Name: "both", Fields: fields}}}}
	command := reference.Command{Args: [reference.MaxArgs]int64{number}}
	runs := make([]Observation, count)
	for i := range runs {
		runs[i] = Observation{Trace: cases.NewTrace(model, reference.Config{}, []reference.Command{command}), Printed: []string{line}}
	}
	return runs
}

func likeCandidate(count int) []Observation     { return repeatedRuns(count, 0, "t=0 A=1 B=0") }
func likeCorrect(count int) []Observation       { return repeatedRuns(count, 0, "t=0 A=0 B=0") }
func likeNeither(count int) []Observation       { return repeatedRuns(count, 0, "t=0 A=9 B=0") }
func unlikeAlternative(count int) []Observation { return repeatedRuns(count, 1, "t=0 A=0 B=0") }
func likeAlternative(count int) []Observation   { return repeatedRuns(count, 1, "t=0 A=0 B=1") }
func unlikeBoth(n int) []Observation            { return repeatedRuns(n, 1, "t=0 A=0 B=9") }

func confirmedBy(before, since []Observation) bool {
	engine := &Engine{Track: candidateTrack()}
	s := engine.NewSession(nil, slices.Concat(before, since))
	s.initialRuns, s.best = len(before), Hypothesis{{Entry: candidateEntry}}
	return s.confirms(Mutation{Entry: candidateEntry})
}

// The rule is that of the verdict "likely" in docs/development/thresholds.md.
func TestCandidateIsConfirmedOnlyIfExperimentsSupportIt(t *testing.T) {
	for _, row := range []struct {
		before, since []Observation
		convincing    bool
		why           string
	}{
		{nil, slices.Concat(likeCandidate(4), unlikeAlternative(1)), true, "four runs for it, and one against its alternative"},
		{nil, slices.Concat(likeCandidate(3), unlikeAlternative(1)), false, "three runs are too few"},
		{likeCandidate(20), slices.Concat(likeCandidate(3), unlikeAlternative(1)), false, "runs from before the experiments do not count"},
		{nil, slices.Concat(likeCandidate(100), unlikeAlternative(1), likeCorrect(1)), false, "one run matches a program without the candidate"},
		{likeCorrect(1), slices.Concat(likeCandidate(100), unlikeAlternative(1)), false, "such a run counts even before the experiments"},
		{nil, slices.Concat(likeCandidate(12), unlikeAlternative(1), likeNeither(2)), true, "one run in six matches neither"},
		{nil, slices.Concat(likeCandidate(11), unlikeAlternative(1), likeNeither(2)), false, "more than one run in six matches neither"},
		{nil, slices.Concat(likeCandidate(100), unlikeAlternative(2), likeAlternative(2)), true, "a tie with the alternative"},
		{nil, slices.Concat(likeCandidate(100), unlikeAlternative(2), likeAlternative(3)), false, "more runs favor the alternative"},
		{nil, slices.Concat(likeCandidate(100), unlikeAlternative(1), unlikeBoth(3)), true, "one run distinguishes it from the alternative"},
		{nil, slices.Concat(likeCandidate(100), unlikeBoth(1)), false, "the only distinguishing run matches neither"},
		{nil, likeCandidate(100), true, "no run distinguishes it from the alternative"},
	} {
		if convincing := confirmedBy(row.before, row.since); convincing != row.convincing {
			t.Errorf("%s: convincing is %v", row.why, convincing)
		}
	}
}

func TestVerdictWithDecoyListsTwoHypothesesOrTheCommonMistakes(t *testing.T) {
	entries := []Entry{{ID: "a"}, {ID: "b"}, {ID: "c"}, {ID: "u", IsDecoy: true}, {ID: "v", IsDecoy: true}}
	track := &Track{Entries: entries}
	h := func(entries ...int) (h Hypothesis) {
		for _, entry := range entries {
			h = h.With(Mutation{Entry: entry})
		}
		return h
	}
	const a, b, c, u, v = 0, 1, 2, 3, 4
	for _, row := range []struct {
		hypotheses []Hypothesis
		named      Hypothesis
		same       []Hypothesis
		why        string
	}{
		{[]Hypothesis{h(a, u)}, h(a), nil, "one hypothesis"},
		{[]Hypothesis{h(a, u), h(a, v)}, h(a), nil, "one hypothesis with either of two decoys"},
		{[]Hypothesis{h(a, u), h(b, u)}, h(a), []Hypothesis{h(b)}, "two hypotheses"},
		{[]Hypothesis{h(a, c, u), h(b, c, v), h(b, c, u)}, h(a, c), []Hypothesis{h(b, c)}, "two hypotheses, one of them twice"},
		{[]Hypothesis{h(a, u), h(a, b, u)}, h(a), nil, "two of different sizes: the common mistakes"},
		{[]Hypothesis{h(a, c, u), h(b, c, u), h(a, b, u)}, h(), nil, "three that have nothing in common"},
		{[]Hypothesis{h(a, c, u), h(b, c, u), h(c, u)}, h(c), nil, "three that share one"},
	} {
		got := track.verdictWithDecoy(row.hypotheses)
		key := Hypothesis.Key
		if got.Named.Key() != row.named.Key() || fmt.Sprint(mapped(got.Same, key)) != fmt.Sprint(mapped(row.same, key)) || got.Certain {
			t.Errorf("%s: named %v, same %v, certain %v; want %v and %v", row.why, got.Named, got.Same, got.Certain, row.named, row.same)
		}
	}
}

func mapped[A, B any](all []A, f func(A) B) []B {
	var images []B
	for _, item := range all {
		images = append(images, f(item))
	}
	return images
}
