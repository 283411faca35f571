package edits

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/reference/isr"
)

// editedRules returns the lesson with the edits whose descriptions are given.
func editedRules(t *testing.T, sentences ...string) isr.Rules {
	t.Helper()
	rules, found := isr.CorrectRules(), 0
	for _, group := range Groups() {
		for variant, apply := range group.Variants {
			if slices.Contains(sentences, group.Describe(variant).Does) {
				apply(&rules)
				found++
			}
		}
	}
	if found != len(sentences) {
		t.Fatalf("%d edits are described as %q", found, sentences)
	}
	return rules
}

// The follower is one APPEND behind at each FETCH. By the lesson it was caught up at t=10, so at
// t=25 it stays: 25 - 10 <= 15.
func behindByOneAppend(rules isr.Rules) string {
	replies := rules.Run(&isr.Config{LagMax: 15, MinISR: 2, Replicas: []int64{1, 2}}, []isr.Command{
		{Kind: isr.Append, Time: 1, Records: 4},
		{Kind: isr.Fetch, Time: 10, Follower: 1, Offset: 2},
		{Kind: isr.Append, Time: 11, Records: 3},
		{Kind: isr.Fetch, Time: 20, Follower: 1, Offset: 4},
		{Kind: isr.Status, Time: 25},
		{Kind: isr.Status, Time: 30},
	})
	var lines []string
	for _, r := range replies {
		lines = append(lines, fmt.Sprintf("%d %d %v %t", r.LEO, r.HW, r.ISR, r.WritesAccepted))
	}
	return strings.Join(lines, ", ")
}

// Each line of output is worked out from the sentence: LEO, HW, ISR and writes at t=25 and t=30.
func TestAnEditDoesWhatItSays(t *testing.T) {
	const secondBranch = "in the second branch of the caught-up rule it stored the current time in lastCaughtUpTime"
	for _, test := range []struct {
		does []string
		want string
	}{
		{nil, "7 4 [1 2] true, 7 7 [1] false"},
		{[]string{"after a FETCH it did not change lastFetchTime"}, "7 7 [1] false, 7 7 [1] false"},
		{[]string{"it stored lastFetchLeaderLEO before applying the caught-up rule"}, "7 7 [1] false, 7 7 [1] false"},
		{[]string{secondBranch}, "7 4 [1 2] true, 7 4 [1 2] true"},
		{[]string{secondBranch, "it took the second branch of the caught-up rule when the fetch offset > lastFetchLeaderLEO"}, "7 4 [1 2] true, 7 7 [1] false"},
		{[]string{"after a FETCH it added the fetch offset to the follower's LEO"}, "7 6 [1 2] true, 7 7 [1] false"},
		{[]string{"it stored the follower's LEO only in the first branch of the caught-up rule"}, "7 0 [1 2] true, 7 7 [1] false"},
		{[]string{"it removed a follower from the ISR at STATUS when the current time - lastFetchTime > LAG_MAX"}, "7 4 [1 2] true, 7 4 [1 2] true"},
		{[]string{"it accepted writes when the size of the ISR < MIN_ISR"}, "7 4 [1 2] false, 7 7 [1] true"},
		{[]string{"it raised the HW to the largest LEO among the members of the ISR"}, "7 7 [1 2] true, 7 7 [1] false"},
		{[]string{"it swapped the time and the number of records of an APPEND"}, "12 4 [1 2] true, 12 12 [1] false"},
		{[]string{"at STATUS it printed before removing late followers"}, "7 4 [1 2] true, 7 4 [1 2] true"},
	} {
		if got := behindByOneAppend(editedRules(t, test.does...)); got != test.want {
			t.Errorf("as if %q it prints %s; want %s", test.does, got, test.want)
		}
	}
}

func TestEveryEditRunsAndHasADescription(t *testing.T) {
	rules := strings.Fields("start append fetch caught-up follower-leo last-fetch join shrink high-watermark writes")
	for _, group := range Groups() {
		for variant, apply := range group.Variants {
			d := group.Describe(variant)
			if !slices.Contains(rules, d.Rule) || d.Does == "" || !strings.HasSuffix(d.Should, ".") || d.Prior < 1 || strings.Contains(d.Does+d.Should, "%!") {
				t.Errorf("%s, variant %d: %+v", group.Field, variant, d)
			}
			edited := isr.CorrectRules()
			apply(&edited)
			behindByOneAppend(edited)
		}
	}
}

func TestTheRuleOfSwappedValuesSaysWhereEachBelongs(t *testing.T) {
	should := swapEdit().describe().Should
	for _, want := range []string{"LEO in lastFetchLeaderLEO", "time in lastFetchTime"} {
		if !strings.Contains(should, want) {
			t.Errorf("%q lacks %q", should, want)
		}
	}
}
