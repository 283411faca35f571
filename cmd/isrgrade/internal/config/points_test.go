package config

import (
	"strings"
	"testing"
)

func TestWhenADefaultWeightGetsANote(t *testing.T) {
	type sizes = map[string][2]int
	small, oneOwn := sizes{"1-log": {10, 1}, "hidden": {50, 1}}, sizes{"1-log": {10, 5}, "own": {100, 1}}
	for _, test := range []struct {
		situation, file string
		parts           sizes
		want            string
	}{
		{"the usual shares", "", sizes{"1-log": {100, 1}, "hidden": {50, 1}, "random": {randomWeight, 1}}, ""},
		{"many random cases", "weights: {random: 900}", sizes{"1-log": {100, 1}, "hidden": {50, 1}, "random": {900, 1}}, ""},
		{"slightly heavier stages", "", sizes{"1-log": {110, 1}, "hidden": {50, 1}}, ""},
		{"one small stage", "suites: {extra: x}", small, "weights.hidden is 50, the default"},
		{"the weight is chosen", "weights: {hidden: 50}", small, ""},
		{"one case outweighs a stage", "weights: {own: 100}", oneOwn, "weights.own is 100, the default"},
		{"an extra one", "weights: {own: 100}\nsuites: {extra: x}", oneOwn, "weights.own is 100"},
		{"with another weight", "weights: {own: 99}", oneOwn, ""},
		{"there are no stages", "", sizes{"own": {100, 1}}, ""},
	} {
		_, suite := partsWith(t, test.parts)
		notes := parsed(t, "track: isr\n"+test.file).weightNotes(suite)
		if got, _, _ := strings.Cut(strings.Join(notes, ""), ", which"); got != test.want {
			t.Errorf("%s: got %q", test.situation, notes)
		}
	}
}

func TestAnExtraCaseWeighsAsMuchAsAnAverageScoredOne(t *testing.T) {
	parts, _ := partsWith(t, map[string][2]int{
		"1-log": {100, 5}, "2-fetch": {70, 0}, "3-shrink": {0, 3}, "own": {0, 2}, "hidden": {50, 1},
	})
	if got := averageWeight(&defaultTrack().Track, parts); got != 40 {
		t.Errorf("two extra cases weigh %d, want twice 100/5", got)
	}
}
