package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/cases/produce"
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

func TestTheLastNoteOnAWrongAnswerIsAboutItsRequest(t *testing.T) {
	const start = "LAG_MAX 250\nMIN_ISR 1\nREPLICAS 5 6\nt=0 PRODUCE 1 acks all records 1 timeout 200\n"
	track := produce.Track()
	for _, test := range []struct{ commands, printed, want string }{
		{"t=200 STATUS", "t=200 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=1", "PRODUCE 1 times out at t=200"},
		{"t=200 CONSUME 2 offset 0 min 1 wait 9", "t=200 PRODUCE=1 ERROR=NONE OFFSET=0", "PRODUCE 1 times out"},
		{"t=1 PRODUCE 2 acks all records 1 timeout 200\nt=2 FETCH 6 offset 1",
			"t=2 PRODUCE=1 ERROR=NONE OFFSET=1", "PRODUCE 1 needs HW 1"},
		{"t=1 CONSUME 2 offset 0 min 1 wait 9\nt=10 STATUS", "t=10 LEO=1 HW=0 ISR=5,6 WRITES=OK", "CONSUME 2 stops"},
	} {
		trace, err := track.Parse("a", []byte(start+test.commands+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		run := trial.Run{Case: trial.NewCase(cases.Case{Trace: trace})}
		run.Judge([]byte(test.printed+"\n"), false /* strict */)
		notes := leadingNotes(trace, run.Difference())
		if last := notes[len(notes)-1]; !last.IsReason || !strings.HasPrefix(last.Text, test.want) {
			t.Errorf("%s: got %v, want %q last", test.printed, notes, test.want)
		}
	}
}
