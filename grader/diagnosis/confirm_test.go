package diagnosis

import (
	"fmt"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
)

// A right program answers 0 with A=0 and 1 with B=0. The suspect answers 0 with A=1; its
// rival does that too, and answers 1 with B=1.
const theSuspect, theRival = 0, 1

type suspected struct {
	a, b  int64
	trace *cases.Trace
	ended bool
}

func (p *suspected) Begin(trace *cases.Trace) { p.trace, p.ended = trace, false }

func (p *suspected) Next() *reference.Line {
	if p.ended {
		return nil
	}
	p.ended = true
	if p.trace.Steps[0].Command.Args[0] == 0 {
		return &reference.Line{Values: []int64{p.a, 0}}
	}
	return &reference.Line{Values: []int64{0, p.b}}
}

func suspectTrack() *Track {
	return &Track{
		Entries:    []Entry{{ID: "suspect", Topic: "same", Ways: 1}, {ID: "rival", Topic: "same", Ways: 1}},
		Compatible: func(a, b int) bool { return false },
		Program: func(set Hypothesis) Program {
			p := &suspected{}
			if len(set) > 0 {
				p.a = 1
			}
			if set.Has(theRival) {
				p.b = 1
			}
			return p
		},
	}
}

// answering gives so many runs of a program that answers a number with a line.
func answering(count int, number int64, line string) []Run {
	fields := []reference.Arg{{Label: "A", Kind: reference.Count}, {Label: "B", Kind: reference.Count}}
	model := &reference.Model{Grammar: reference.Grammar{Replies: []reference.Shape{{Name: "both", Fields: fields}}}}
	command := reference.Command{Args: [reference.MaxArgs]int64{number}}
	runs := make([]Run, count)
	for i := range runs {
		runs[i] = Run{Trace: cases.NewTrace(model, reference.Config{}, []reference.Command{command}), Printed: []string{line}}
	}
	return runs
}

func asSuspect(count int) []Run  { return answering(count, 0, "t=0 A=1 B=0") }
func asRight(count int) []Run    { return answering(count, 0, "t=0 A=0 B=0") }
func asNeither(count int) []Run  { return answering(count, 0, "t=0 A=9 B=0") }
func notAsRival(count int) []Run { return answering(count, 1, "t=0 A=0 B=0") }
func asRival(count int) []Run    { return answering(count, 1, "t=0 A=0 B=1") }
func otherThanBoth(n int) []Run  { return answering(n, 1, "t=0 A=0 B=9") }

func confirmedBy(before, since []Run) bool {
	engine := &Engine{Track: suspectTrack()}
	s := engine.NewSession(nil, slices.Concat(before, since))
	s.initial, s.best = len(before), Hypothesis{{Entry: theSuspect}}
	return s.confirms(Mutation{Entry: theSuspect})
}

// The rule is that of "Likely" in docs/diagnosis.md.
func TestASuspectIsNamedOnlyIfWhatTheProgramWasAskedSpeaksForIt(t *testing.T) {
	for _, row := range []struct {
		before, since []Run
		convincing    bool
		why           string
	}{
		{nil, slices.Concat(asSuspect(4), notAsRival(1)), true, "four runs for it, and one against its rival"},
		{nil, slices.Concat(asSuspect(3), notAsRival(1)), false, "three runs are too few"},
		{asSuspect(20), slices.Concat(asSuspect(3), notAsRival(1)), false, "what it was suspected for does not count"},
		{nil, slices.Concat(asSuspect(100), notAsRival(1), asRight(1)), false, "once it printed what a program without it prints"},
		{asRight(1), slices.Concat(asSuspect(100), notAsRival(1)), false, "even before it was a candidate"},
		{nil, slices.Concat(asSuspect(12), notAsRival(1), asNeither(2)), true, "one in six is something else still"},
		{nil, slices.Concat(asSuspect(11), notAsRival(1), asNeither(2)), false, "more than one in six is something else still"},
		{nil, slices.Concat(asSuspect(100), notAsRival(2), asRival(2)), true, "as many speak for the rival as for it"},
		{nil, slices.Concat(asSuspect(100), notAsRival(2), asRival(3)), false, "more speak for the rival"},
		{nil, slices.Concat(asSuspect(100), notAsRival(1), otherThanBoth(3)), true, "once it was told from the rival"},
		{nil, slices.Concat(asSuspect(100), otherThanBoth(1)), false, "where they part it printed what neither prints, and never what it would"},
		{nil, asSuspect(100), true, "no run was one on which the rival prints otherwise"},
	} {
		if convincing := confirmedBy(row.before, row.since); convincing != row.convincing {
			t.Errorf("%s: convincing is %v", row.why, convincing)
		}
	}
}

func TestOfTwoReadingsBothAreGivenAndOfMoreWhatTheyHaveInCommon(t *testing.T) {
	entries := []Entry{{ID: "a"}, {ID: "b"}, {ID: "c"}, {ID: "u", Unlisted: true}, {ID: "v", Unlisted: true}}
	track := &Track{Entries: entries}
	set := func(entries ...int) (set Hypothesis) {
		for _, entry := range entries {
			set = set.With(Mutation{Entry: entry})
		}
		return set
	}
	const a, b, c, u, v = 0, 1, 2, 3, 4
	for _, row := range []struct {
		sets  []Hypothesis
		named Hypothesis
		same  []Hypothesis
		why   string
	}{
		{[]Hypothesis{set(a, u)}, set(a), nil, "one reading"},
		{[]Hypothesis{set(a, u), set(a, v)}, set(a), nil, "one reading beside either of two rules without a name"},
		{[]Hypothesis{set(a, u), set(b, u)}, set(a), []Hypothesis{set(b)}, "two readings"},
		{[]Hypothesis{set(a, c, u), set(b, c, v), set(b, c, u)}, set(a, c), []Hypothesis{set(b, c)}, "two readings, one of them twice"},
		{[]Hypothesis{set(a, u), set(a, b, u)}, set(a), nil, "two of unlike size: what they share"},
		{[]Hypothesis{set(a, c, u), set(b, c, u), set(a, b, u)}, set(), nil, "three that have nothing in common"},
		{[]Hypothesis{set(a, c, u), set(b, c, u), set(c, u)}, set(c), nil, "three that share one"},
	} {
		got := track.besideDecoy(row.sets)
		key := Hypothesis.Key
		if got.Named.Key() != row.named.Key() || fmt.Sprint(mapped(got.Same, key)) != fmt.Sprint(mapped(row.same, key)) || got.Certain {
			t.Errorf("%s: named %v, same %v, certain %v; want %v and %v", row.why, got.Named, got.Same, got.Certain, row.named, row.same)
		}
	}
}

func mapped[A, B any](all []A, f func(A) B) []B {
	var images []B
	for _, one := range all {
		images = append(images, f(one))
	}
	return images
}
