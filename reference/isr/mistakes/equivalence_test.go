package mistakes_test

import (
	"math/rand/v2"
	"testing"

	"isrgrade/reference/isr"
)

// Each pair edits the same steps, so the order of application could matter.
func TestTheOrderInWhichMistakesAreNamedDoesNotMatter(t *testing.T) {
	random := rand.New(rand.NewPCG(seed, 2))
	for _, pair := range [][2]string{
		{"check-on-every-command", "hw-not-on-fetch"},
		{"check-on-every-command", "hw-only-at-status"},
		{"rejoin-in-check", "rejoin-readmits-all"},
		{"rejoin-by-old-leo", "rejoin-readmits-all"},
	} {
		forward, reversed := rulesWith(t, pair[0], pair[1]), rulesWith(t, pair[1], pair[0])
		if trace := distinguishingTrace(random, &forward, &reversed); trace != nil {
			t.Errorf("%s and %s: the two orders differ on\n%s", pair[0], pair[1], trace.text())
		}
	}
}

// Each row is another way to write a correct program, with the reason why it is equivalent.
func TestCorrectRewritesPrintTheSame(t *testing.T) {
	random := rand.New(rand.NewPCG(seed, 3))
	for _, test := range []struct {
		form    string
		rewrite func(*isr.Rules)
	}{
		{"no max in the caught-up rule: time never goes back", withoutMax},
		{"o == L: no follower asks for more than there is", withEquality},
		{"the HW is raised before the join: a joining follower is not below it", raisingBeforeJoin},
		{"max(L, previous) is kept: the log never shrinks", keepingTheLargerLEO},
		{"nothing is kept of a fetch that was caught up: it is credited already", forgettingCaughtUpFetches},
		{"lastFetchLeaderLEO starts very high: the first fetch could credit time 0 only", startingAt(1 << 62)},
		{"lastFetchLeaderLEO starts below 0: every offset still exceeds it", startingAt(-1)},
	} {
		lesson, rewritten := isr.CorrectRules(), isr.CorrectRules()
		test.rewrite(&rewritten)
		if trace := distinguishingTrace(random, &lesson, &rewritten); trace != nil {
			t.Errorf("%s: differs from the reference on\n%s", test.form, trace.text())
		}
	}
}

func withoutMax(r *isr.Rules) {
	r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
		f := s.Replicas[follower]
		if offset >= s.LeaderLEO() {
			return t
		}
		if offset >= f.LastFetchLeaderLEO {
			return f.LastFetchTime
		}
		return f.LastCaughtUpTime
	}
}

func withEquality(r *isr.Rules) {
	r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
		f := s.Replicas[follower]
		if offset == s.LeaderLEO() {
			return max(f.LastCaughtUpTime, t)
		}
		if offset >= f.LastFetchLeaderLEO {
			return max(f.LastCaughtUpTime, f.LastFetchTime)
		}
		return f.LastCaughtUpTime
	}
}

func raisingBeforeJoin(r *isr.Rules) {
	r.Steps.Fetch = []isr.Action{
		isr.CreditCaughtUp, isr.RecordFetch, isr.RaiseHW, isr.JoinFetcher,
	}
}

func keepingTheLargerLEO(r *isr.Rules) {
	r.Remember = func(s *isr.State, follower int, t, _ int64) {
		f := &s.Replicas[follower]
		f.LastFetchLeaderLEO = max(f.LastFetchLeaderLEO, s.LeaderLEO())
		f.LastFetchTime = t
	}
}

func forgettingCaughtUpFetches(r *isr.Rules) {
	inLesson := r.Remember
	r.Remember = func(s *isr.State, follower int, t, offset int64) {
		if offset < s.LeaderLEO() {
			inLesson(s, follower, t, offset)
		}
	}
}

func startingAt(leo int64) func(*isr.Rules) {
	return func(r *isr.Rules) {
		inLesson := r.Start
		r.Start = func(c *isr.Config, s *isr.State) {
			inLesson(c, s)
			for i := range s.Replicas {
				s.Replicas[i].LastFetchLeaderLEO = leo
			}
		}
	}
}

// Where an entry describes two forms of a mistake, both must print the same.
func TestEquivalentFormsOfAMistakePrintTheSame(t *testing.T) {
	random := rand.New(rand.NewPCG(seed, 4))
	for _, test := range []struct {
		id, form string
		rewrite  func(*isr.Rules)
	}{
		{"no-second-branch", "overwrites lastFetchLeaderLEO before testing it", func(r *isr.Rules) {
			r.Steps.Fetch = []isr.Action{
				isr.RecordFetch, isr.CreditCaughtUp, isr.JoinFetcher, isr.RaiseHW,
			}
		}},
		{"min-isr-strict", "does not count the leader", func(r *isr.Rules) {
			r.AcceptsWrites = func(c *isr.Config, isrSize int) bool { return isrSize-1 >= c.MinISR }
		}},
		{"min-isr-ignored", "counts the replica list", func(r *isr.Rules) {
			r.AcceptsWrites = func(c *isr.Config, _ int) bool { return len(c.Replicas) >= c.MinISR }
		}},
	} {
		catalogued := rulesWith(t, test.id)
		rewritten := isr.CorrectRules()
		test.rewrite(&rewritten)
		if trace := distinguishingTrace(random, &catalogued, &rewritten); trace != nil {
			t.Errorf("%s, which %s: outputs differ on\n%s", test.id, test.form, trace.text())
		}
	}
}

// Raising the HW just before the shrink differs from hw-not-on-shrink only at a STATUS that
// directly follows another.
func TestRaisingBeforeTheShrinkShowsOnlyAtTheNextStatus(t *testing.T) {
	random := rand.New(rand.NewPCG(seed, 5))
	never := rulesWith(t, "hw-not-on-shrink")
	before := isr.CorrectRules()
	before.Steps.Status = []isr.Action{isr.RaiseHW, isr.ShrinkISR, isr.Print}
	for range manyTraces {
		sample := withoutStatusAfterStatus(randomTrace(random, 40))
		if output(&never, sample) != output(&before, sample) {
			t.Fatalf("outputs differ on\n%s", sample.text())
		}
	}
	if distinguishingTrace(random, &never, &before) == nil {
		t.Error("no trace with a STATUS after a STATUS distinguishes them")
	}
}

func withoutStatusAfterStatus(all trace) trace {
	kept := trace{config: all.config}
	for i, command := range all.commands {
		if i == 0 || command.Kind != isr.Status || all.commands[i-1].Kind != isr.Status {
			kept.commands = append(kept.commands, command)
		}
	}
	return kept
}

const manyTraces = 3_000

// distinguishingTrace returns a random trace on which a and b print different lines, or nil.
func distinguishingTrace(random *rand.Rand, a, b *isr.Rules) *trace {
	for range manyTraces {
		t := randomTrace(random, 40)
		if output(a, t) != output(b, t) {
			return &t
		}
	}
	return nil
}
