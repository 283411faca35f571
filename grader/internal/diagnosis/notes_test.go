package diagnosis

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

func TestOnlyTheNotesThatLeadToTheWrongValueAreKept(t *testing.T) {
	track := isr.Track()
	trace, err := track.Parse("a", []byte("LAG_MAX 250\nMIN_ISR 1\nREPLICAS 5 6 7\n"+
		"t=0 APPEND 3\nt=100 FETCH 6 offset 3\nt=300 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	var (
		grows    = result.Note{Step: 1, IsReason: true, Text: "leader LEO = 3"}
		caughtUp = result.Note{Step: 2, Text: "broker 6: LEO 3 >= leader's 3, caught up at t=100"}
		stays    = result.Note{Step: 3, IsReason: true, Text: "broker 6: 300 - 100 = 200 <= 250, it stays"}
		leaves   = result.Note{Step: 3, IsReason: true, Text: "300 - 0 = 300 > 250: broker 7 leaves the ISR"}
		rises    = result.Note{Step: 3, IsReason: true, Text: "HW = min(3,3) = 3 (brokers 5,6), was 0"}
		writes   = result.Note{Step: 3, IsReason: true, Text: "2 in sync >= MIN_ISR 1: writes are accepted"}
	)
	for printed, want := range map[string][]result.Note{
		"LEO=3 HW=3 ISR=5 WRITES=OK":                    {caughtUp, stays},
		"LEO=3 HW=0 ISR=5,6,7 WRITES=OK":                {leaves},
		"LEO=3 HW=0 ISR=5,6 WRITES=OK":                  {leaves, rises},
		"LEO=4 HW=3 ISR=5,6 WRITES=OK":                  {grows},
		"LEO=3 HW=3 ISR=5,6 WRITES=NOT_ENOUGH_REPLICAS": {leaves, writes},
	} {
		run := trial.Run{Case: trial.NewCase(cases.Case{Trace: trace})}
		run.Judge([]byte("t=300 "+printed+"\n"), false /* strict */)
		if got := leadingNotes(trace, run.Difference()); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", printed, got, want)
		}
	}
}
