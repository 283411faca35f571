package isr

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr"
)

// After the shorter prefix, the replies have the same ISR size and the same distance between HW and LEO as
// after the original prefix.
func TestIntegrationAShorterPrefixLeadsToAnEquivalentState(t *testing.T) {
	tier.Integration(t)
	const tail = 12
	exercise := Exercise()
	for _, tc := range newExam(t).Cases {
		for from := 50; from+tail < len(tc.Trace.Steps) && from < 2_000; from += 997 {
			long := cases.NewTrace(tc.Trace.Model, tc.Trace.Config, tc.Trace.Commands()[:from+tail])
			short := gen.ShortenPrefix(&exercise, long, from)
			if short == nil {
				t.Fatalf("%s, %d: no shorter prefix", tc.Name, from)
			}
			if len(short.Steps) > 30+tail {
				t.Errorf("%s, %d: the shorter prefix takes %d commands", tc.Name, from, len(short.Steps))
			}
			if _, err := exercise.Parse("shortened", short.Input()); err != nil {
				t.Fatal(err)
			}
			checkSameTail(t, long, short, tail)
		}
	}
}

func checkSameTail(t *testing.T, long, short *cases.Trace, tail int) {
	t.Helper()
	a, b := tailReplies(long, tail), tailReplies(short, tail)
	if len(a) != len(b) {
		t.Fatalf("%d replies after the shorter prefix, %d after the original prefix", len(b), len(a))
	}
	for i := range a {
		if a[i].LEO-a[i].HW != b[i].LEO-b[i].HW || len(a[i].ISR) != len(b[i].ISR) {
			t.Errorf("reply %d is %s after the shorter prefix, %s after the original prefix", i, &b[i], &a[i])
		}
	}
}

// tailReplies returns the replies to the last tail commands.
func tailReplies(trace *cases.Trace, tail int) []isr.Reply {
	_, commands := typed(trace)
	before := 0
	for _, command := range commands[:len(commands)-tail] {
		if command.Kind == isr.Status {
			before++
		}
	}
	return rightReplies(trace)[before:]
}

func TestShortenPrefixIsNilForATraceOutsideTheExam(t *testing.T) {
	exercise := Exercise()
	trace := cases.NewTrace(exercise.Model, isr.Header(isr.Config{LagMax: 500, MinISR: 1, Replicas: []int64{5, 6}}), isr.AllToGeneric([]isr.Command{
		{Kind: isr.Append, Records: 1}, {Kind: isr.Status},
	}))
	if short := gen.ShortenPrefix(&exercise, trace, 1); short != nil {
		t.Errorf("got\n%s", short)
	}
}
