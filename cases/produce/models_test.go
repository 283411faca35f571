package produce

import (
	"context"
	"fmt"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/produce"
)

// canonical encodes a state relative to now. Ages are capped at LAG_MAX + 1, distant deadlines are
// capped too, and request ids are replaced by their order of arrival. Offsets are distances behind
// anchor, or absolute if anchor is 0.
func canonical(s *produce.State, now, anchor int64) string {
	offset := func(o int64) int64 { return anchor - o }
	if anchor == 0 {
		offset = func(o int64) int64 { return o }
	}
	age := func(t int64) int64 { return min(now-t, lagMax+1) }
	ahead := func(deadline int64) int64 { return min(deadline-now, 100) }
	text := fmt.Sprint(offset(s.HW), offset(s.LeaderLEO()), s.Resigned)
	for _, f := range s.Replicas[1:] {
		text += fmt.Sprint("|", offset(f.LEO), min(2, offset(f.LastFetchLeaderLEO)), age(f.LastCaughtUpTime), age(f.LastFetchTime), f.InISR)
	}
	for _, p := range s.Producers {
		text += fmt.Sprint("|p", offset(p.Base), offset(p.Need), ahead(p.Deadline), rank(s, p.Arrival))
	}
	for _, c := range s.Consumers {
		text += fmt.Sprint("|c", offset(c.Offset), c.Min, ahead(c.Deadline), rank(s, c.Arrival))
	}
	return text
}

func rank(s *produce.State, arrival int64) (n int) {
	for _, p := range s.Producers {
		if p.Arrival < arrival {
			n++
		}
	}
	for _, c := range s.Consumers {
		if c.Arrival < arrival {
			n++
		}
	}
	return n
}

// visitFunc receives a transition: a state, the delay before the next move, and the move.
type visitFunc func(state *produce.State, now, delay int64, move produce.Command)

// visit explores the model breadth-first and calls report for every transition.
func visit(m *boundedModel, report visitFunc) (states, transitions int) {
	type node struct {
		state produce.State
		now   int64
		next  int64
	}
	config, rules := m.config(), produce.CorrectRules()
	uniform := m.header()
	seen := map[string]bool{}
	queue := []node{{rules.Begin(&config), 0, 1}}
	seen[canonical(&queue[0].state, 0, 0)] = true
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		states++
		for _, delay := range m.delays {
			validator := &produce.Validator{}
			validator.Begin(&uniform)
			*validator.State() = at.state.Clone()
			for _, move := range m.moves(validator) {
				report(&at.state, at.now, delay, move)
				state := at.state.Clone()
				move.Time = at.now + delay
				if move.ID > 0 {
					move.ID = at.next
				}
				var reply reference.Reply
				rules.Step(&config, &state, move, &reply)
				transitions++
				key := canonical(&state, move.Time, 0)
				if !seen[key] {
					seen[key] = true
					queue = append(queue, node{state, move.Time, at.next + 1})
				}
			}
		}
	}
	return states, transitions
}

func TestTheModelsAreAsLargeAsTheExerciseSays(t *testing.T) {
	want := map[string][2]int{
		"answer": {362, 5004}, "least": {241, 3225}, "three": {289, 4302}, "three-of-three": {416, 6240},
		"consume": {601, 12858}, "both": {1192, 11700}, "resign": {119, 1572},
	}
	for _, m := range boundedModels() {
		states, transitions := visit(&m, func(*produce.State, int64, int64, produce.Command) {})
		if got := [2]int{states, transitions}; got != want[m.name] {
			t.Errorf("%s: %d states and %d transitions, want %v", m.name, states, transitions, want[m.name])
		}
	}
}

// transition returns a key for a transition that omits request ids and absolute times and offsets.
func transition(state *produce.State, now, delay int64, move produce.Command) string {
	leo := state.LeaderLEO()
	if move.Kind == produce.Fetch || move.Kind == produce.Consume {
		move.Offset = leo - move.Offset
	}
	move.ID, move.Time = 0, 0
	return fmt.Sprint(canonical(state, now, leo+1), delay, move)
}

// The exam's models count offsets from the leader's LEO so that states recur. Each state of the
// exercise's models maps to one of theirs.
func TestIntegrationTheExamTakesEveryTransitionOfAllSevenModels(t *testing.T) {
	tier.Integration(t)
	exercise := Exercise()
	var all []cases.Case
	for i, m := range boundedModels() {
		single := exercise
		single.Exam = exercise.Exam[i : i+1]
		exam, err := gen.NewExam(context.Background(), &single)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, exam.Cases...)
		stats := exam.Worlds[0]
		if stats.Covered != stats.Transitions || stats.Transitions == 0 {
			t.Errorf("%s: %d of %d transitions are taken", m.name, stats.Covered, stats.Transitions)
		}
		taken := map[string]bool{}
		for _, trace := range exam.Cases {
			replay(&m, trace.Trace.Commands(), taken)
		}
		missed := 0
		visit(&m, func(state *produce.State, now, delay int64, move produce.Command) {
			if !taken[transition(state, now, delay, move)] {
				missed++
			}
		})
		if missed > 0 {
			t.Errorf("%s: %d transitions of the exercise's model are missed", m.name, missed)
		}
		t.Logf("%s: %d states, %d transitions, %d traces with %d commands", m.name, stats.States, stats.Transitions, len(exam.Cases), stats.Commands)
	}
	tracktest.Exam(t, exercise.Model, tracktest.TracesOf(all))
}

func replay(m *boundedModel, commands []reference.Command, taken map[string]bool) {
	config, rules := m.config(), produce.CorrectRules()
	state, now := rules.Begin(&config), int64(0)
	var reply reference.Reply
	for i := range commands {
		move := produce.FromGeneric(&commands[i])
		taken[transition(&state, now, move.Time-now, move)] = true
		reply.Reset()
		rules.Step(&config, &state, move, &reply)
		now = move.Time
	}
}
