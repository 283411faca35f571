package mistakes_test

import (
	"math/rand/v2"
	"testing"

	"isrgrade/reference"
	"isrgrade/reference/produce"
	"isrgrade/reference/produce/mistakes"
)

func simulatorWith(edit func(*produce.Rules)) reference.Simulator {
	machine, rules := produce.Machine(), produce.CorrectRules()
	if edit != nil {
		edit(&rules)
	}
	return reference.NewSimulator(&machine, rules)
}

const manyTraces = 6_000

// distinguishingTrace returns a random trace on which a and b print different lines, or nil.
func distinguishingTrace(random *rand.Rand, a, b reference.Simulator) *trace {
	for range manyTraces {
		if t := randomTrace(random); output(a, t) != output(b, t) {
			return t
		}
	}
	return nil
}

func TestEquivalentRulesPrintTheSame(t *testing.T) {
	random := rand.New(rand.NewPCG(seed, 2))
	for _, row := range []struct {
		reason            string
		original, rewrite func(*produce.Rules)
	}{
		{"checking only when the HW rose is equivalent", nil, func(r *produce.Rules) { r.Looks = func(rose bool) bool { return rose } }},
		{"stopping at the first waiting producer is equivalent: required offsets only grow", nil, func(r *produce.Rules) {
			r.ProducersTurn = func(order []int, ready []bool) []int {
				for i := 0; i < len(ready) && ready[i]; i++ {
					order = append(order, i)
				}
				return order
			}
		}},
		{"every ISR member has the records exactly when the HW reaches them", nil, func(r *produce.Rules) {
			r.Reached = func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
				for i := range s.Replicas {
					if s.Replicas[i].InISR && s.Replicas[i].LEO < p.Need {
						return false
					}
				}
				return true
			}
		}},
		{"MIN_ISR compared with REPLICAS refuses nobody", entry(t, "min-isr-unchecked"), func(r *produce.Rules) {
			r.Refuses = func(c *produce.Config, _ *produce.State, acks produce.Acks) bool {
				return acks == produce.AcksAll && len(c.Replicas) < c.MinISR
			}
		}},
	} {
		if trace := distinguishingTrace(random, simulatorWith(row.original), simulatorWith(row.rewrite)); trace != nil {
			t.Errorf("%s: outputs differ on\n%s", row.reason, trace)
		}
	}
}

func entry(t *testing.T, id string) func(*produce.Rules) {
	t.Helper()
	for _, m := range mistakes.All() {
		if m.ID == id {
			return m.Apply
		}
	}
	t.Fatalf("no entry is called %s", id)
	return nil
}
