package kafka

import (
	"context"
	"testing"

	"isrgrade/internal/tier"
)

// The walks are stored because the search is slow; this searches a sample again.
func TestEvalTheWalksAreThoseThatTheSearchFinds(t *testing.T) {
	tier.Eval(t)
	const every = 10
	for _, w := range examModels() {
		g, err := w.explore(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		found := g.searchWalks(every)
		stored, err := w.walksOf(g)
		if err != nil {
			t.Fatal(err)
		}
		for number, line := range found {
			if line != "" && line != writeWalks(stored[number]) {
				t.Errorf("%s, situation %d: the search finds %q, stored is %q; run `make generate-walks`", w.name, number, line, writeWalks(stored[number]))
			}
		}
	}
}
