package isr

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases/gen"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
)

// exerciseWith returns the exercise with search models of the given bounds. Any changes replace its
// catalogue.
func exerciseWith(b bounds, changes ...reference.Mistake[isr.Rules]) *gen.Exercise {
	exercise := Exercise()
	exercise.Search = b.models()
	if len(changes) > 0 {
		exercise.Model = reference.NewModel(isr.Grammar(), isr.NewValidator, isr.Machine(), changes)
	}
	return &exercise
}

func shortest(t testing.TB, entry int) gen.Found {
	t.Helper()
	found, err := gen.Shortest(t.Context(), exerciseWith(defaultBounds()), reference.Mutation{Entry: entry})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// knownLengths are upper bounds on the lengths of the shortest traces for some mistakes.
var knownLengths = map[string]int{
	"shrink-at-limit": 1, "any-fetch-counts": 3, "hw-decreases": 4, "no-second-branch": 5, "check-on-every-command": 5,
	"early-rejoin": 6, "hw-not-on-append": 6, "rejoin-at-leader-leo": 7, "follower-leo-never-back": 7, "rejoin-only-if-recent": 7,
}

func TestEvalShortestTracesAreNoLongerThanTheCatalogueSays(t *testing.T) {
	tier.Eval(t)
	for entry, mistake := range mistakes.All() {
		found := shortest(t, entry)
		if !found.Exists() {
			t.Errorf("%s: no trace within %+v", mistake.ID, defaultBounds())
			continue
		}
		length := len(found.Trace.Steps)
		if limit, ok := knownLengths[mistake.ID]; ok && length > limit {
			t.Errorf("%s: the shortest trace has %d commands, want at most %d:\n%s", mistake.ID, length, limit, found.Trace)
		}
		if index := firstDifference(isr.CorrectRules(), mistakes.Apply(mistake), found); index != length-1 {
			t.Errorf("%s: the outputs differ at command %d of %d, want the last:\n%s", mistake.ID, index+1, length, found.Trace)
		}
	}
}

// firstDifference returns the index of the first command at which a and b print different replies,
// or -1.
func firstDifference(a, b isr.Rules, found gen.Found) int {
	config, commands := typed(found.Trace)
	for i := range commands {
		if !sameReplies(a.Run(config, commands[:i+1]), b.Run(config, commands[:i+1])) {
			return i
		}
	}
	return -1
}

func sameReplies(a, b []isr.Reply) bool {
	return slices.EqualFunc(a, b, func(x, y isr.Reply) bool { return x.String() == y.String() })
}

// The brute-force search tries every trace of at most three commands, without deduplicating states.
func TestSearchAgreesWithTryingEveryTrace(t *testing.T) {
	const maxCommands = 3
	bounds := bounds{Followers: []int{1}, LagMax: []int64{1}, MaxLEO: 2}
	for entry, mistake := range mistakes.All() {
		found, err := gen.Shortest(t.Context(), exerciseWith(bounds), reference.Mutation{Entry: entry})
		if err != nil {
			t.Fatal(err)
		}
		want := maxCommands + 1
		for _, w := range bounds.models() {
			want = min(want, tryAll(&w, mistakes.Apply(mistake), nil, 0, maxCommands))
		}
		got := maxCommands + 1
		if found.Exists() {
			got = min(got, len(found.Trace.Steps))
		}
		if got != want {
			t.Errorf("%s: the search finds %d commands, trying every trace of up to %d finds %d", mistake.ID, got, maxCommands, want)
		}
	}
}

// tryAll returns the length of the shortest extension of commands that distinguishes the program
// from the lesson, or maxCommands+1 if there is none within maxCommands.
func tryAll(w *gen.SearchModel, program isr.Rules, commands []isr.Command, now int64, maxCommands int) int {
	lesson, config := isr.CorrectRules(), isr.ReadConfig(&w.Config)
	if len(commands) > 0 && !sameReplies(lesson.Run(&config, commands), program.Run(&config, commands)) {
		return len(commands)
	}
	best := maxCommands + 1
	if len(commands) == maxCommands {
		return best
	}
	for _, next := range isr.AllFromGeneric(w.Commands(validatorAfter(w, commands), nil)) {
		next.Time += now
		longer := append(slices.Clone(commands), next)
		best = min(best, tryAll(w, program, longer, next.Time, maxCommands))
	}
	return best
}

func validatorAfter(w *gen.SearchModel, commands []isr.Command) reference.Validator {
	validator := isr.NewValidator()
	validator.Begin(&w.Config)
	for _, command := range isr.AllToGeneric(commands) {
		validator.Take(&command)
	}
	return validator
}

// Each rewrite is a correct program, so the search must exhaust its space.
func TestEvalNoTraceExposesTheSixEquivalentRewrites(t *testing.T) {
	tier.Eval(t)
	bounds := defaultBounds()
	for _, name := range tier.EveryNth(6, slices.Sorted(maps.Keys(equivalentRewrites))) {
		rewrite := reference.Mistake[isr.Rules]{
			ID: name, Apply: equivalentRewrites[name],
		}
		exercise := exerciseWith(bounds, rewrite)
		found, err := gen.Shortest(t.Context(), exercise, reference.Mutation{})
		if err != nil {
			t.Fatal(err)
		}
		if found.Exists() {
			t.Errorf("%s is reported as a mistake:\n%s", name, found.Trace)
		}
		if found.States < 10_000 {
			t.Errorf("%s: only %d states were looked at; the space is larger", name, found.States)
		}
	}
}

var equivalentRewrites = map[string]func(*isr.Rules){
	"leaving out max in the caught-up rule": func(r *isr.Rules) {
		r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
			f := &s.Replicas[follower]
			switch {
			case offset >= s.LeaderLEO():
				return t
			case offset >= f.LastFetchLeaderLEO && f.LastFetchTime > f.LastCaughtUpTime:
				return f.LastFetchTime
			}
			return f.LastCaughtUpTime
		}
	},
	"raising the HW before the join within a FETCH": func(r *isr.Rules) {
		r.Steps.Fetch = []isr.Action{isr.CreditCaughtUp, isr.RecordFetch, isr.RaiseHW, isr.JoinFetcher}
	},
	"keeping the larger lastFetchLeaderLEO": func(r *isr.Rules) {
		r.Remember = func(s *isr.State, follower int, t, _ int64) {
			f := &s.Replicas[follower]
			f.LastFetchLeaderLEO, f.LastFetchTime = max(s.LeaderLEO(), f.LastFetchLeaderLEO), t
		}
	},
	"not remembering a fetch whose first branch applied": func(r *isr.Rules) {
		everyFetch := r.Remember
		r.Remember = func(s *isr.State, follower int, t, offset int64) {
			if offset < s.LeaderLEO() {
				everyFetch(s, follower, t, offset)
			}
		}
	},
	"another first value of lastFetchLeaderLEO": func(r *isr.Rules) {
		begin := r.Start
		r.Start = func(c *isr.Config, s *isr.State) {
			begin(c, s)
			for i := range s.Replicas {
				s.Replicas[i].LastFetchLeaderLEO = -1
			}
		}
	},
	"o == L for o >= L": func(r *isr.Rules) {
		r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
			f := &s.Replicas[follower]
			switch {
			case offset == s.LeaderLEO():
				return max(f.LastCaughtUpTime, t)
			case offset >= f.LastFetchLeaderLEO:
				return max(f.LastCaughtUpTime, f.LastFetchTime)
			}
			return f.LastCaughtUpTime
		}
	},
}

// The search relies on this: capping every wait at the oldest relevant age changes no reply of any
// program.
func TestLongerWaitsThanTheOldestAgeMakeNoDifference(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newSearchModel(rapid.IntRange(0, 3).Draw(t, "followers"), rapid.Int64Range(0, 6).Draw(t, "LAG_MAX"), 1, 1, 6)
		rules := mistakes.Apply(rapid.SampledFrom(mistakes.All()).Draw(t, "mistake"))
		long, cut := drawWaits(t, &w)
		config := isr.ReadConfig(&w.Config)
		got, want := rules.Run(&config, cut), rules.Run(&config, long)
		if !slices.EqualFunc(got, want, func(a, b isr.Reply) bool { return sameReply(&a, &b) }) {
			t.Fatalf("with the waits cut to %d: %v\nas they are: %v", w.Oldest, got, want)
		}
	})
}

// drawWaits returns the same commands twice: with any waits, and with waits of at
// most the oldest age.
func drawWaits(t *rapid.T, w *gen.SearchModel) (long, cut []isr.Command) {
	var longNow, cutNow int64
	for range rapid.IntRange(1, 20).Draw(t, "length") {
		command := rapid.SampledFrom(isr.AllFromGeneric(w.Commands(validatorAfter(w, long), nil))).Draw(t, "command")
		wait := rapid.Int64Range(0, 3*w.Oldest).Draw(t, "wait")
		longNow += wait
		cutNow += min(wait, w.Oldest)
		command.Time = longNow
		long = append(long, command)
		command.Time = cutNow
		cut = append(cut, command)
	}
	return long, cut
}

func TestIntegrationEveryPairIsSeparatedWithinTheBounds(t *testing.T) {
	tier.IntegrationAndEval(t)
	var catalogue []int
	for entry := range mistakes.All() {
		catalogue = append(catalogue, entry)
	}
	if !tier.Large() {
		catalogue = byID(t, "no-second-branch", "second-branch-strict", "never-rejoins", "rejoin-above-hw",
			"hw-not-on-fetch", "hw-only-at-status", "offsets-in-32-bits", "append-adds-one", "never-shrinks", "lag-in-whole-seconds")
	}
	for i, a := range catalogue {
		for _, b := range tier.EveryNth(6, catalogue[:i]) {
			first, second := mistakes.All()[a], mistakes.All()[b]
			within := defaultBounds()
			if first.ID == "lag-in-whole-seconds" && second.ID == "never-shrinks" {
				within = bounds{Followers: []int{1}, LagMax: []int64{2000}} // no full second passes within the default bounds
			}
			found, err := gen.ShortestBetween(t.Context(), exerciseWith(within), []reference.Mutation{{Entry: a}}, []reference.Mutation{{Entry: b}})
			if err != nil {
				t.Fatal(err)
			}
			if !found.Exists() || firstDifference(mistakes.Apply(first), mistakes.Apply(second), found) != len(found.Trace.Steps)-1 {
				t.Errorf("%s and %s: no trace within %+v distinguishes them at its last command",
					first.ID, second.ID, within)
			}
		}
	}
}

func BenchmarkShortest(b *testing.B) {
	for entry, mistake := range mistakes.All() {
		b.Run(mistake.ID, func(b *testing.B) {
			for b.Loop() {
				shortest(b, entry)
			}
		})
	}
}
