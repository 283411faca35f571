package mistakes_test

import (
	"math/rand/v2"
	"testing"

	"isrgrade/reference"
	"isrgrade/reference/produce"
	"isrgrade/reference/produce/mistakes"
)

func playing(edit func(*produce.Rules)) reference.Simulator {
	machine, rules := produce.Machine(), produce.Right()
	if edit != nil {
		edit(&rules)
	}
	return reference.NewSimulator(&machine, rules)
}

const manyTraces = 6_000

// firstToTell gives a trace on which the two print different lines, or nil.
func firstToTell(random *rand.Rand, a, b reference.Simulator) *trace {
	for range manyTraces {
		if t := shapedTrace(random); output(a, t) != output(b, t) {
			return t
		}
	}
	return nil
}

// exercise, "The same output, one name".
func TestEquivalentRulesPrintTheSame(t *testing.T) {
	random := rand.New(rand.NewPCG(seed, 2))
	for _, row := range []struct {
		reason    string
		one, same func(*produce.Rules)
	}{
		{"looking only when the HW rose is the rule", nil, func(r *produce.Rules) { r.Looks = func(rose bool) bool { return rose } }},
		{"head of the line is the rule for producers: their needs grow", nil, func(r *produce.Rules) {
			r.ProducersTurn = func(order []int, ready []bool) []int {
				for i := 0; i < len(ready) && ready[i]; i++ {
					order = append(order, i)
				}
				return order
			}
		}},
		{"each member of the ISR has it now: that is when the HW first comes there", nil, func(r *produce.Rules) {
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
		if trace := firstToTell(random, playing(row.one), playing(row.same)); trace != nil {
			t.Errorf("%s: told apart by\n%s", row.reason, trace)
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
