package residual

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
)

func TestReorderedRepliesDifferInTheirOrder(t *testing.T) {
	wanted := []string{"t=1 PRODUCE=1 ERROR=NONE OFFSET=0", "t=1 PRODUCE=2 ERROR=NONE OFFSET=1"}
	track := isr.Track()
	found, _ := track.BuiltIn()
	run := trial.Run{Case: trial.NewCase(found[0]), Replies: []string{wanted[1], wanted[0]}}
	if divergence, found := FirstDivergence(&run, wanted); !found || !slices.Equal(divergence.Fields, []string{orderOfReplies}) {
		t.Errorf("the fields are %v, want the order of replies", divergence.Fields)
	}
}

func TestDifferingFields(t *testing.T) {
	for _, row := range []struct{ reason, wanted, got, fields string }{
		{"a field", "t=1 LEO=4 HW=2", "t=1 LEO=4 HW=3", "HW"},
		{"two fields", "t=1 LEO=4 HW=2", "t=1 LEO=5 HW=3", "LEO HW"},
		{"another time", "t=1 LEO=4 HW=2", "t=2 LEO=4 HW=2", "t"},
		{"the reply to another command", "t=1 LEO=4 HW=2", "t=2 LEO=5 HW=2", answeredCommand},
		{"another reply", "t=1 FETCH 6 OK HW=2", "t=1 ALTER_PARTITION VERSION=1 ISR=5,6", kindOfReply},
		{"another word", "t=1 FETCH 6 FENCED_LEADER_EPOCH", "t=1 FETCH 6 UNKNOWN_LEADER_EPOCH", kindOfReply},
	} {
		if fields := strings.Join(differingFields(row.wanted, row.got), " "); fields != row.fields {
			t.Errorf("%s: the fields are %q, want %q", row.reason, fields, row.fields)
		}
	}
}

func TestWrongTimeCountsEvenIfOtherFieldsAreWrong(t *testing.T) {
	var all []Divergence
	for _, got := range []string{"t=1 HW=2", "t=1 HW=2", "t=1 HW=3"} {
		all = append(all, Divergence{Fields: differingFields("t=10 HW=2", got)})
	}
	if got := Describe(all, nil); got.Field != "t" || got.Times != 3 {
		t.Errorf("%s is wrong %d times; want t, 3 times", got.Field, got.Times)
	}
}

func TestDirectionMustHoldForEveryWrongLine(t *testing.T) {
	track := isr.Track()
	found, _ := track.BuiltIn()
	wanted := []string{"t=1 ISR=5 HW=2 LEO=4", "t=2 ISR=5 HW=3 LEO=4"}
	for _, row := range []struct{ first, second, direction string }{
		{"t=1 ISR=5 HW=4 LEO=4", "t=2 ISR=5 HW=4 LEO=4", "too high"},
		{"t=1 ISR=5 HW=4 LEO=4", "t=2 ISR=5 HW=1 LEO=4", ""},
		{"t=1 ISR=6 HW=2 LEO=4", wanted[1], ""}, // a broker id is not a quantity
	} {
		run := trial.Run{Case: trial.NewCase(found[0]), Replies: []string{row.first, row.second}}
		divergence, _ := FirstDivergence(&run, wanted)
		if got := Describe([]Divergence{divergence}, nil); got.Direction != row.direction {
			t.Errorf("%s, %s: %+v", row.first, row.second, got)
		}
	}
}

func TestAfterAndAlwaysMustHoldInEveryRun(t *testing.T) {
	track := isr.Track()
	divergence := func(commands, printed string) Divergence {
		trace, err := track.Parse("trace", []byte("LAG_MAX 5\nMIN_ISR 1\nREPLICAS 5 6\n"+commands+"t=1 STATUS\n"))
		if err != nil {
			t.Fatal(err)
		}
		run := trial.Run{Case: trial.NewCase(cases.Case{Trace: trace}), Replies: []string{printed}}
		found, _ := FirstDivergence(&run, run.Expected)
		return found
	}
	atLEO := divergence("t=0 APPEND 4\n", "t=1 LEO=4 HW=4 ISR=5,6 WRITES=OK")
	belowLEO := divergence("t=0 APPEND 4\n", "t=1 LEO=4 HW=3 ISR=5,6 WRITES=OK")
	atStart := divergence("", "t=1 LEO=0 HW=3 ISR=5,6 WRITES=OK")
	for _, row := range []struct {
		all           []Divergence
		after, always string
	}{
		{[]Divergence{atLEO}, "APPEND", "LEO"},
		{[]Divergence{atLEO, belowLEO}, "APPEND", ""},
		{[]Divergence{atStart}, "nothing", ""},
		{[]Divergence{atLEO, atStart}, "", ""},
	} {
		if got := Describe(row.all, nil); got.After != row.after || got.Always != row.always {
			t.Errorf("got %+v, want after %q and always %q", got, row.after, row.always)
		}
	}
}
