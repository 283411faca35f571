package trial

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cases/tracktest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

func differenceOf(c Case, lines ...string) *result.Difference {
	run := Run{Case: c}
	var output strings.Builder
	for _, line := range lines {
		output.WriteString(line + "\n")
	}
	run.Judge([]byte(output.String()), false)
	return run.Difference()
}

func TestDifferenceSaysWhatHappened(t *testing.T) {
	track, _ := tracks.Find("produce")
	trace, err := track.Parse("trace", []byte(`LAG_MAX 500
MIN_ISR 1
REPLICAS 5
t=0 CONSUME 1 offset 0 min 1 wait 100
t=0 CONSUME 2 offset 0 min 1 wait 100
t=1 CONSUME 3 offset 0 min 9 wait 6
t=5 APPEND 2
t=9 STATUS
`))
	if err != nil {
		t.Fatal(err)
	}
	const (
		first  = "t=5 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=2"
		second = "t=5 CONSUME=2 ERROR=NONE OFFSET=0 RECORDS=2"
		third  = "t=7 CONSUME=3 ERROR=NONE OFFSET=0 RECORDS=2"
		status = "t=9 LEO=2 HW=2 ISR=5 WRITES=OK"
	)
	for want, lines := range map[string][]string{
		"after APPEND, the answer to CONSUME 1 is missing":                                         {second, third, status},
		"before STATUS, the answer to CONSUME 3 is missing":                                        {first, second, status},
		"after STATUS, the answer to STATUS is missing":                                            {first, second, third},
		"after APPEND, the lines are in the wrong order":                                           {second, first, third, status},
		"after APPEND, the answer to CONSUME 2 is repeated":                                        {first, second, second, third, status},
		"after CONSUME at t=1, the line CLOSED=3 should not be printed here":                       {"t=1 CLOSED=3", first, second, third, status},
		"before the reply to APPEND, there is an extra line":                                       {"debug", first, second, third, status},
		"after STATUS, HW has the wrong value 0; it should be 2":                                   {first, second, third, "t=9 LEO=2 HW=0 ISR=5 WRITES=OK"},
		"after STATUS, the answer to STATUS has the wrong form":                                    {first, second, third, "t=9 leo=2"},
		"before STATUS, the time in the answer to CONSUME 3 has the wrong value 9; it should be 7": {first, second, "t=9" + third[3:], status},
	} {
		if got := differenceOf(NewCase(cases.Case{Trace: trace}), lines...); got == nil || got.Text != want {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
}

func TestALineThatMayPrecedeAllCommandsIsBlamedOnNone(t *testing.T) {
	track, _ := tracks.Find("isr")
	trace, err := track.Parse("trace", []byte("LAG_MAX 9\nMIN_ISR 1\nREPLICAS 5\nt=0 APPEND 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	got := differenceOf(NewCase(cases.Case{Trace: trace}),
		"t=0 LEO=0 HW=0 ISR=5 WRITES=OK", "t=0 LEO=2 HW=2 ISR=5 WRITES=OK")
	if want := "before the first reply, there is an extra line"; got == nil || got.Text != want {
		t.Errorf("got %+v, want %q", got, want)
	}
}

func TestAFieldWithoutAValueIsCalledBlank(t *testing.T) {
	track, _ := tracks.Find("isr")
	trace, err := track.Parse("trace", []byte("LAG_MAX 9\nMIN_ISR 1\nREPLICAS 5\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	got := differenceOf(NewCase(cases.Case{Trace: trace}), "t=0 LEO=0 HW=0 ISR= WRITES=OK")
	if want := "after STATUS, ISR is left blank; it should be 5"; got == nil || got.Text != want {
		t.Errorf("got %+v, want %q", got, want)
	}
}

func TestOfSeveralWrongFieldsTheCauseIsNamed(t *testing.T) {
	track, _ := tracks.Find("isr")
	trace, err := track.Parse("trace", []byte("LAG_MAX 9\nMIN_ISR 2\nREPLICAS 5 6\nt=0 APPEND 4\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	for field, line := range map[string]string{
		"LEO": "t=0 LEO=5 HW=5 ISR=5 WRITES=OK",
		"ISR": "t=0 LEO=4 HW=4 ISR=5 WRITES=NOT_ENOUGH_REPLICAS",
		"HW":  "t=0 LEO=4 HW=4 ISR=5,6 WRITES=NOT_ENOUGH_REPLICAS",
	} {
		if got := differenceOf(NewCase(cases.Case{Trace: trace}), line); !strings.Contains(got.Text, field+" has the wrong value") {
			t.Errorf("%s: got %q, want a sentence on %s", line, got.Text, field)
		}
	}
}

func TestALineThatIsPrintedWithOtherValuesIsNotCalledMissing(t *testing.T) {
	track, _ := tracks.Find("produce")
	trace, err := track.Parse("trace", []byte(`LAG_MAX 200
MIN_ISR 1
REPLICAS 5 6
t=10 STATUS
t=10 PRODUCE 1 acks all records 1 timeout 900
t=10 STATUS
t=600 STATUS
`))
	if err != nil {
		t.Fatal(err)
	}
	const (
		first  = "t=10 LEO=0 HW=0 ISR=5,6 WRITES=OK"
		second = "t=10 LEO=1 HW=0 ISR=5,6 WRITES=OK"
		answer = "t=600 PRODUCE=1 ERROR=NONE OFFSET=0"
		last   = "t=600 LEO=1 HW=1 ISR=5 WRITES=OK"
	)
	for want, lines := range map[string][]string{
		"after the 2nd STATUS at t=10, the answer to PRODUCE 1 should not be printed yet; it is due at t=600": {first, "t=10" + answer[5:], "t=10" + last[5:], last},
		"after the 2nd STATUS at t=10, the answer to STATUS is missing":                                       {first, answer, last},
		"before the reply to STATUS at t=600, the answer to PRODUCE 1 is missing":                             {first, second, last},
		"after the 1st STATUS at t=10, the answer to STATUS is missing":                                       {second, answer, last},
		"after STATUS at t=600, the lines are in the wrong order":                                             {first, second, "t=600 LEO=1 HW=0 ISR=5 WRITES=OK", answer},
	} {
		if got := differenceOf(NewCase(cases.Case{Trace: trace}), lines...); got == nil || got.Text != want {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
}

// One change of a right output is always reported as that change, so that no right line is blamed.
func TestSampledDifferenceRecognizesAnySingleChange(t *testing.T) {
	for _, track := range tracks.All() {
		t.Run(track.ID, func(t *testing.T) {
			t.Parallel()
			for _, builtIn := range tracktest.BuiltIn(t, &track) {
				c := NewCase(builtIn)
				for i := range min(len(c.Expected), tier.Rounds(t, 4, 4000)) {
					checkChangesOfLine(t, c, i)
				}
			}
		})
	}
}

func checkChangesOfLine(t *testing.T, c Case, i int) {
	check := func(lines []string, want result.Difference) {
		got := differenceOf(c, lines...)
		if got == nil || got.Kind != want.Kind || !slices.Equal(got.Expected, want.Expected) || !slices.Equal(got.Actual, want.Actual) {
			t.Errorf("%s, line %d: got %+v, want %+v", c.Name, i+1, got, want)
		}
	}
	line := c.Expected[i]
	check(slices.Delete(slices.Clone(c.Expected), i, i+1), result.Difference{Kind: "missing", Expected: []string{line}})
	check(slices.Insert(slices.Clone(c.Expected), i, line), result.Difference{Kind: "extra", Actual: []string{line}})
	if i+1 == len(c.Expected) || c.Expected[i+1] == line {
		return
	}
	swapped := slices.Clone(c.Expected)
	swapped[i], swapped[i+1] = swapped[i+1], line
	check(swapped, result.Difference{Kind: "order", Expected: c.Expected[i : i+2], Actual: swapped[i : i+2]})
}

func TestALineInPlaceOfAMissingOneIsShown(t *testing.T) {
	track, _ := tracks.Find("produce")
	const input = "LAG_MAX 5\nMIN_ISR 1\nREPLICAS 5\nt=0 RESIGN\n" +
		"t=10 PRODUCE 1 acks 0 records 4 timeout 9\nt=10 STATUS\n"
	trace, err := track.Parse("trace", []byte(input))
	if err != nil {
		t.Fatal(err)
	}
	const (
		refusal = "t=10 PRODUCE=1 ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=-1"
		status  = "t=10 LEO=0 HW=0 ISR=- WRITES=NOT_LEADER_OR_FOLLOWER"
	)
	for _, test := range []struct {
		situation, want string
		lines           []string
	}{
		{"another reply to the command", refusal, []string{refusal, status}},
		{"the reply to the next command", "", []string{status}},
		{"a reply of a later time", "", []string{"t=99" + refusal[4:], status}},
		{"a reply of an earlier time", "", []string{"t=0" + refusal[4:], status}},
		{"nothing", "", nil},
	} {
		got := differenceOf(NewCase(cases.Case{Trace: trace}), test.lines...)
		if strings.Join(got.Expected, "") != "t=10 CLOSED=1" || strings.Join(got.Actual, "") != test.want {
			t.Errorf("%s: got %+v, want the missing line CLOSED beside %q", test.situation, got, test.want)
		}
	}
}
