package isr

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
)

// cachedExam generates the exam once for all tests, which must not modify it.
var cachedExam = sync.OnceValues(func() (gen.Exam, error) { exercise := Exercise(); return gen.NewExam(context.Background(), &exercise) })

func newExam(t testing.TB) gen.Exam {
	t.Helper()
	exam, err := cachedExam()
	if err != nil {
		t.Fatal(err)
	}
	return exam
}

// stateKey encodes a state as text, with times relative to now and offsets relative to the leader's
// LEO.
func stateKey(s *isr.State, now int64) string {
	leo := s.LeaderLEO()
	text := fmt.Sprint(leo - s.HW)
	for _, r := range s.Replicas[1:] {
		text += fmt.Sprint("|", leo-r.LEO, min(leo-r.LastFetchLeaderLEO, 2), min(now-r.LastCaughtUpTime, 3), min(now-r.LastFetchTime, 3), r.InISR)
	}
	return text
}

// bruteForceModel enumerates the states and transitions of the bounded model by running the
// lesson's rules directly. A transition is encoded as "state wait command".
func bruteForceModel(followers int) (states, transitions map[string]bool) {
	lesson := isr.CorrectRules()
	config := isr.Config{LagMax: 2, MinISR: 1, Replicas: replicaIDs(followers)}
	type timedState struct {
		state isr.State
		now   int64
	}
	begin := lesson.Begin(&config)
	begin.HW = 100
	for i := range begin.Replicas {
		begin.Replicas[i].LEO, begin.Replicas[i].LastFetchLeaderLEO = 100, 100
	}
	todo := []timedState{{begin, 0}}
	states, transitions = map[string]bool{stateKey(&begin, 0): true}, map[string]bool{}
	for ; len(todo) > 0; todo = todo[1:] {
		from := todo[0]
		for _, command := range smallCommands(followers, from.state.LeaderLEO()) {
			to, now := from.state.Clone(), from.now+command.Time
			name := fmt.Sprint(stateKey(&from.state, from.now), " ", command.Time, commandKey(command, to.LeaderLEO()))
			command.Time = now
			lesson.Step(&config, &to, command, &isr.Reply{})
			if exceedsBounds(&to) {
				continue
			}
			transitions[name] = true
			if key := stateKey(&to, now); !states[key] {
				states[key] = true
				todo = append(todo, timedState{to, now})
			}
		}
	}
	return states, transitions
}

// commandKey encodes a command, with its offset relative to the leader's LEO.
func commandKey(command isr.Command, leo int64) string {
	if command.Kind != isr.Fetch {
		return fmt.Sprint(command.Kind, command.Records)
	}
	return fmt.Sprint(command.Kind, command.Follower, leo-command.Offset)
}

// smallCommands returns the commands of the bounded model: waits of 0 to 3 ms, appends of 1 or 2
// records, and fetches at most 2 behind the leader's LEO.
func smallCommands(followers int, leo int64) []isr.Command {
	var all []isr.Command
	for wait := range int64(4) {
		all = append(all, isr.Command{Kind: isr.Status, Time: wait},
			isr.Command{Kind: isr.Append, Time: wait, Records: 1},
			isr.Command{Kind: isr.Append, Time: wait, Records: 2})
		for follower := 1; follower <= followers; follower++ {
			for behind := range int64(3) {
				all = append(all, isr.Command{Kind: isr.Fetch, Time: wait, Follower: follower, Offset: leo - behind})
			}
		}
	}
	return all
}

func exceedsBounds(s *isr.State) bool {
	return s.LeaderLEO()-s.HW > 2 || slices.ContainsFunc(s.Replicas, func(r isr.Replica) bool { return s.LeaderLEO()-r.LEO > 2 })
}

func TestIntegrationExamTakesEveryTransitionOfTheBoundedModels(t *testing.T) {
	tier.Integration(t)
	exam := newExam(t)
	for i, model := range exam.Worlds {
		followers := i + 1
		states, transitions := bruteForceModel(followers)
		if model.States != len(states) || model.Transitions != len(transitions) {
			t.Errorf("%d followers: the exam counts %d states and %d transitions, brute force finds %d and %d",
				followers, model.States, model.Transitions, len(states), len(transitions))
		}
		for _, tc := range exam.Cases {
			if len(tc.Trace.Config.Brokers)-1 == followers {
				config, commands := typed(tc.Trace)
				removeTaken(*config, commands, transitions)
			}
		}
		if len(transitions) > 0 || model.Covered != model.Transitions {
			t.Errorf("%d followers: %d transitions are never taken; the exam says it takes %d of %d",
				followers, len(transitions), model.Covered, model.Transitions)
		}
	}
}

// removeTaken deletes the transitions that the commands take. Steps outside the bounded model are
// not in the set and are ignored.
func removeTaken(config isr.Config, commands []isr.Command, transitions map[string]bool) {
	right := isr.CorrectRules()
	state, now := right.Begin(&config), int64(0)
	for _, command := range commands {
		delete(transitions, fmt.Sprint(stateKey(&state, now), " ", command.Time-now, commandKey(command, state.LeaderLEO())))
		now = command.Time
		right.Step(&config, &state, command, &isr.Reply{})
	}
}

// needLargeNumbers lists the mistakes that the bounded models cannot expose: offsets are small
// there, and no follower is more than LAG_MAX records behind.
var needLargeNumbers = []string{"lag-in-time-and-records", "offsets-in-32-bits"}

func TestIntegrationTheExamIsValidAndExposesEveryMistakeThatSmallNumbersCanShow(t *testing.T) {
	tier.Integration(t)
	model, exam := mistakes.Model(), newExam(t).Cases
	tracktest.Exam(t, model, tracktest.TracesOf(exam), needLargeNumbers...)
	for _, id := range needLargeNumbers {
		program := model.NewSimulator(reference.Mutation{Entry: model.Find(id)})
		if slices.ContainsFunc(exam, func(tc cases.Case) bool { return tracktest.Exposes(program, tc.Trace) }) {
			t.Errorf("the exam exposes %s, which is listed as needing large numbers", id)
		}
	}
}

// The injected fault is not in the catalogue. It keeps a follower out of the ISR if it is one
// record behind and exactly LAG_MAX late, while the other follower is two records behind,
// determines the HW and has just been caught up.
func TestIntegrationExamExposesAFaultInARareState(t *testing.T) {
	tier.IntegrationAndEval(t)
	rare := isr.CorrectRules()
	joins := rare.Joins
	triggered := 0
	rare.Joins = func(c *isr.Config, s *isr.State, follower int, now int64) bool {
		f, other := &s.Replicas[follower], &s.Replicas[len(s.Replicas)-follower]
		if len(s.Replicas) == 3 && f.LEO == s.LeaderLEO()-1 && now-f.LastCaughtUpTime == c.LagMax &&
			other.InISR && other.LEO == s.HW && s.HW == f.LEO-1 && other.LastCaughtUpTime == now {
			triggered++
			return false
		}
		return joins(c, s, follower, now)
	}
	machine := isr.Machine()
	program := reference.NewSimulator(&machine, rare)
	exposed := func(tc cases.Case) bool { return tracktest.Exposes(program, tc.Trace) }
	if !slices.ContainsFunc(newExam(t).Cases, exposed) {
		t.Errorf("the exam does not expose the fault, which was triggered %d times", triggered)
	}
	for _, tc := range suite(t, gen.Options{Seed: 1}).Cases {
		if exposed(tc) {
			t.Errorf("%s exposes the fault too: it is not rare", tc.Name)
		}
	}
}

func rightReplies(trace *cases.Trace) []isr.Reply {
	rules := isr.CorrectRules()
	return rules.Run(typed(trace))
}

func BenchmarkExam(b *testing.B) {
	exercise := Exercise()
	for b.Loop() {
		if _, err := gen.NewExam(b.Context(), &exercise); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkMatrix(b *testing.B) {
	traces := suite(b, gen.Options{Seed: 1, Count: gen.MaxTraces}).Cases
	model := mistakes.Model()
	for b.Loop() {
		gen.Matrix(model, traces)
	}
}
