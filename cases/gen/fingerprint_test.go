package gen

import (
	"math/rand/v2"
	"slices"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

// If the hash left out a part of a line, such as the HW, a mistake that changes only that part would
// look correct.
func TestFingerprintCoversEveryTimeShapeAndValue(t *testing.T) {
	line := func(time int64, shape int, values ...int64) reference.Line {
		return reference.Line{Time: time, Shape: shape, Values: values}
	}
	status := line(3, 0, 7, 4, 2, 5, 6, 1)
	for _, row := range []struct {
		other reference.Line
		why   string
	}{
		{line(4, 0, 7, 4, 2, 5, 6, 1), "the time"},
		{line(3, 1, 7, 4, 2, 5, 6, 1), "the shape"},
		{line(3, 0, 8, 4, 2, 5, 6, 1), "the first value, a LEO"},
		{line(3, 0, 7, 3, 2, 5, 6, 1), "the second value, the HW"},
		{line(3, 0, 7, 4, 2, 5, 7, 1), "a member of the ISR"},
		{line(3, 0, 7, 4, 2, 5, 6, 0), "the last value"},
		{line(3, 0, 4, 7, 2, 5, 6, 1), "two values exchanged"},
		{line(3, 0, 7, 4, 2, 5, 6), "a value less"},
		{line(3, 0, 7, 4, 2, 5, 6, 1, 0), "an extra 0"},
	} {
		if hashLines(status) == hashLines(row.other) {
			t.Errorf("two lines that differ in %s have the same fingerprint", row.why)
		}
	}
	for _, row := range []struct {
		first, other []reference.Line
		why          string
	}{
		{[]reference.Line{status}, []reference.Line{status, status}, "a line more"},
		{[]reference.Line{status}, nil, "no line"},
		{[]reference.Line{line(3, 0, 1), line(4, 0, 2)}, []reference.Line{line(4, 0, 2), line(3, 0, 1)}, "the order"},
		{[]reference.Line{line(3, 0, 1), line(3, 0)}, []reference.Line{line(3, 0), line(3, 0, 1)}, "which line has the value"},
	} {
		if hashLines(row.first...) == hashLines(row.other...) {
			t.Errorf("two outputs that differ in %s have the same fingerprint", row.why)
		}
	}
	copied := line(3, 0, 7, 4, 2, 5, 6, 1)
	if hashLines(status, status) != hashLines(copied, copied) {
		t.Error("equal outputs have different fingerprints")
	}
}

func hashLines(lines ...reference.Line) fingerprint { return fingerprint(0).withLines(lines) }

// A scripted program prints, for each command, a line with each of the given times.
type scripted struct {
	reference.Simulator
	replies [][]int64
	steps   int
}

func (s *scripted) Begin(*reference.Config) { s.steps = 0 }

func (s *scripted) Step(_ *reference.Command, reply *reference.Reply) {
	reply.Lines = reply.Lines[:0]
	for _, time := range s.replies[s.steps] {
		reply.Lines = append(reply.Lines, reference.Line{Time: time})
	}
	s.steps++
}

// spread returns a program that prints the lines, divided among the commands at random.
func spread(random *rand.Rand, lines []int64, commands int) *scripted {
	cuts := []int{0, len(lines)}
	for len(cuts) <= commands {
		cuts = append(cuts, random.IntN(len(lines)+1))
	}
	slices.Sort(cuts)
	s := &scripted{}
	for i := range commands {
		s.replies = append(s.replies, lines[cuts[i]:cuts[i+1]])
	}
	return s
}

func TestFingerprintsAreEqualIfTheWholeOutputsAre(t *testing.T) {
	random := rand.New(rand.NewPCG(tier.SeedFrom(1), 0))
	for range 2000 {
		commands, length := 1+random.IntN(1<<random.IntN(8)), 2+random.IntN(600)
		var p programs
		var outputs [][]int64
		for range 2 + random.IntN(4) {
			lines := make([]int64, length-random.IntN(2))
			lines[random.IntN(len(lines))] = random.Int64N(2)
			outputs, p.simulators = append(outputs, lines), append(p.simulators, spread(random, lines, commands))
		}
		trace := make([]reference.Command, commands)
		got := p.run(nil, trace)
		for a := range outputs {
			for b := range a {
				if want := slices.Equal(outputs[a], outputs[b]); (got[a] == got[b]) != want {
					t.Fatalf("%d commands: the fingerprints should be equal: %t", commands, want)
				}
				if (p.runOne(a, nil, trace) == p.runOne(b, nil, trace)) != (got[a] == got[b]) {
					t.Fatalf("%d commands: two programs compare differently when they run alone", commands)
				}
			}
		}
	}
}

func TestAProgramThatDiffersFromAllOthersIsNotRunToTheEnd(t *testing.T) {
	const commands = 1000
	right, wrong := &scripted{}, &scripted{}
	for range commands {
		right.replies, wrong.replies = append(right.replies, []int64{1}), append(wrong.replies, []int64{2})
	}
	p := programs{simulators: []reference.Simulator{right, wrong}}
	if got := p.run(nil, make([]reference.Command, commands)); !got.exposes(0) || wrong.steps > commands/10 {
		t.Errorf("the fingerprints are %v after %d commands", got, wrong.steps)
	}
}
