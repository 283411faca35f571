package failover

import (
	"context"
	"iter"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/testing/gate"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/failover"
)

// The expected numbers of states and transitions are those of the handout's four models.
func TestIntegrationTheExamTakesEveryTransition(t *testing.T) {
	tier.IntegrationAndEval(t)
	exercise := Exercise()
	if !tier.Large() {
		exercise.Exam = exercise.Exam[:3] // the last is four times as large as any of them
	}
	exam, err := gen.NewExam(context.Background(), &exercise)
	if err != nil {
		t.Fatal(err)
	}
	want := [][2]int{{5_965, 23_830}, {9_571, 37_566}, {6_954, 27_953}, {23_948, 152_354}}
	for i, model := range exam.Worlds {
		if model.States != want[i][0] || model.Transitions != want[i][1] || model.Covered != model.Transitions {
			t.Errorf("%s: %d states, %d of %d transitions are taken; want %d and all of %d",
				model.Name, model.States, model.Covered, model.Transitions, want[i][0], want[i][1])
		}
		t.Logf("%s: %d commands", model.Name, model.Commands)
	}
	if !tier.Large() {
		return // some mistakes show in the last model only
	}
	tracktest.Exam(t, exercise.Model, tracktest.TracesOf(exam.Cases), needThreeBrokersAndELR...)
}

// needThreeBrokersAndELR lists the mistakes that show only with ELR on and three brokers. None of
// the exam's models has both.
var needThreeBrokersAndELR = []string{"elr-at-any-shrink", "elr-not-cleared"}

// occurrence is where a tour takes a transition.
type occurrence struct{ trace, at int }

type edge struct {
	from int32
	edge int
}

// fault is one wrong field in the state after a transition. kind selects the field, and n the broker
// and the value.
type fault struct {
	edge edge
	kind int
	n    int
}

// inject returns a copy of the state with the fault, and reports whether the copy differs.
func (f fault) inject(right *failover.State) (failover.State, bool) {
	s := right.Clone()
	b := &s.Brokers[f.n%len(s.Brokers)]
	value := f.n / 8 % 4
	switch f.kind {
	case 0:
		b.Known = value - 1
	case 1:
		s.Start = value
	case 2:
		b.HW = value
	case 3:
		b.InISR = !b.InISR
	case 4:
		b.Eligible = !b.Eligible
	case 5:
		b.Clean = !b.Clean
	case 6:
		s.Epoch++
	case 7:
		s.Waiting = s.Waiting[:max(0, len(s.Waiting)-1)]
	case 8:
		s.Acknowledged = s.Acknowledged[:max(0, len(s.Acknowledged)-1)]
	case 9:
		if b.LEO() > 0 {
			s.Acknowledged = append(s.Acknowledged, b.Log[b.LEO()-1].Record)
		}
	case 10:
		b.Log = b.Log[:max(0, b.LEO()-1)]
	case 11:
		if b.LEO() > 0 {
			b.Log[b.LEO()-1].Epoch++
		}
	case 12:
		s.Leader = value - 1
		if s.Leader >= len(s.Brokers) {
			s.Leader = failover.Nobody
		}
	case 13:
		s.Last = s.Leader
	}
	return s, !reflect.DeepEqual(s, right.Clone())
}

const numFaultKinds = 14

// repliesDiffer runs the commands on both states and reports whether any reply differs.
func repliesDiffer(c *failover.Config, right, wrong failover.State, commands iter.Seq[failover.Command]) bool {
	r := failover.CorrectRules()
	right, wrong = right.Clone(), wrong.Clone()
	var a, b reference.Reply
	for command := range commands {
		a.Reset()
		b.Reset()
		r.Step(c, &right, command, &a)
		r.Step(c, &wrong, command, &b)
		if !a.Equal(&b) {
			return true
		}
	}
	return false
}

// randomWalk yields a random valid walk from a state, with a STATUS after each command.
func randomWalk(random *rand.Rand, c *failover.Config, from failover.State) iter.Seq[failover.Command] {
	return func(yield func(failover.Command) bool) {
		m := boundedModel{config: *c, maxRecords: 1 << 10, epochLimit: 1 << 10}
		state, r := from.Clone(), failover.CorrectRules()
		var reply reference.Reply
		for record := 10_000; record < 10_014; record++ {
			moves := m.moves(&state, record)
			command := moves[random.IntN(len(moves))]
			r.Step(c, &state, command, &reply)
			if !yield(command) || !yield(failover.Command{Kind: failover.Status}) {
				return
			}
		}
	}
}

// A fault that the exam misses counts only if it is detectable: if one of 600 random walks from the
// place where it was injected exposes it.
func TestEvalTheExamExposesPlantedFaults(t *testing.T) {
	tier.Eval(t)
	const walks = 600
	scale := min(2, tier.Scale())
	faults := 1_000 * scale
	random := rand.New(rand.NewPCG(tier.SeedFrom(4), 1))
	chosen := examModels()
	exposed, missed := 0, 0
	for _, m := range chosen {
		tour, err := m.tour(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		where := occurrences(tour)
		for counted := 0; counted < faults/len(chosen); {
			from := int32(random.IntN(len(tour.graph.Edges)))
			if len(tour.graph.Edges[from]) == 0 {
				continue
			}
			f := fault{edge{from, random.IntN(len(tour.graph.Edges[from]))}, random.IntN(numFaultKinds), random.IntN(1 << 10)}
			found, right, wrong, isFault := tour.exposes(f, where[f.edge])
			switch {
			case !isFault:
				continue
			case found:
				exposed++
				counted++
			case slices.ContainsFunc(make([]struct{}, walks), func(struct{}) bool {
				return repliesDiffer(&m.config, right, wrong, randomWalk(random, &m.config, right))
			}):
				missed++
				counted++
				t.Logf("%s: missed kind %d", m.name, f.kind)
			}
		}
	}
	t.Logf("of %d planted faults the exam exposes %d", exposed+missed, exposed)
	sample := gate.Sample{Seed: tier.SeedFrom(1)}.With("scale", scale, 1)
	if err := sample.Check("exam/failover", exposed, exposed+missed); err != nil {
		t.Error(err)
	}
}

func occurrences(t *tour) map[edge][]occurrence {
	where := map[edge][]occurrence{}
	for i, trace := range t.Traces {
		for k, s := range trace {
			if e := (edge{s.from, s.edge}); s.edge != noEdge && len(where[e]) < 12 {
				where[e] = append(where[e], occurrence{i, k})
			}
		}
	}
	return where
}

// exposes injects the fault after each occurrence in turn, and reports whether the rest of that trace
// exposes it. It also returns the states after the first occurrence.
func (t *tour) exposes(f fault, where []occurrence) (found bool, right, wrong failover.State, isFault bool) {
	for i, o := range where {
		state, r := failover.Begin(&t.model.config), failover.CorrectRules()
		var reply reference.Reply
		for _, s := range t.Traces[o.trace][:o.at+1] {
			r.Step(&t.model.config, &state, s.command, &reply)
			reply.Reset()
		}
		faulty, differs := f.inject(&state)
		if !differs {
			return false, right, wrong, false
		}
		if i == 0 {
			right, wrong = state, faulty
		}
		rest := t.Traces[o.trace][o.at+1:]
		if repliesDiffer(&t.model.config, state, faulty, func(yield func(failover.Command) bool) {
			for _, s := range rest {
				if !yield(s.command) {
					return
				}
			}
		}) {
			return true, right, wrong, true
		}
	}
	return false, right, wrong, true
}
