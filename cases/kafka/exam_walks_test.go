package kafka

import (
	"context"
	"testing"

	"isrgrade/internal/testing/tier"
)

// The walks are stored because the search is slow; this searches a sample again.
func TestEvalTheWalksAreThoseThatTheSearchFinds(t *testing.T) {
	tier.Eval(t)
	stride := max(1, 100/tier.Scale())
	first := (tier.Seed() - 1) % stride
	for _, m := range examModels() {
		g, err := m.explore(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		var sample []timedState
		for i := first; i < len(g.Nodes); i += stride {
			sample = append(sample, g.Nodes[i])
		}
		stored, err := m.loadWalks(g)
		if err != nil {
			t.Fatal(err)
		}
		for i, got := range m.searchWalks(sample) {
			if want := formatWalks(stored[first+i*stride]); got != want {
				t.Errorf("%s, state %d: the search finds %q, stored is %q; run `make generate-walks`", m.name, first+i*stride, got, want)
			}
		}
	}
}
