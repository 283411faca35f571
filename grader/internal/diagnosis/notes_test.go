package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/failover"
	"isrgrade/cases/isr"
	"isrgrade/cases/kafka"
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

func TestANoteSaysWhyTheWrongFieldStaysUnchanged(t *testing.T) {
	const (
		copied = "MIN_ISR 1\nREPLICAS 5 6\nELR off\nt=0 PRODUCE m1\nt=1 FETCH 6\n"
		leads  = "LAG_MAX 5\nMIN_ISR 1\nBROKERS 5@1 6@1\nLOG 0 HW 0\n" +
			"t=10 LEADER epoch 1 version 1 replicas 5,6 isr 5,6\n"
	)
	for _, test := range []struct {
		track              cases.Track
		input, right, typo string
		want               string // "" wants no such note
	}{
		{failover.Track(), copied + "t=2 CRASH 6 lost 0", "DOWN HW=0 LOG=0:m1", "DOWN HW=0 LOG=-",
			"6's LOG stays 0:m1: with lost 0"},
		{failover.Track(), copied + "t=2 CRASH 6 lost 0", "UP HW=1 LOG=0:m1", "UP HW=1 LOG=-",
			"5's LOG stays 0:m1: a leader"},
		{failover.Track(), copied + "t=2 PRODUCE m2", "LOG=0:m1\n", "LOG=-\n",
			"6's LOG stays 0:m1: the log of a follower"},
		{failover.Track(), copied + "t=2 CRASH 6 lost 1", "LOG=-", "LOG=0:m1", ""},
		{
			failover.Track(), "MIN_ISR 1\nREPLICAS 5 6\nELR off", "ISR=5,6", "ISR=5",
			"ISR stays 5,6: every broker begins",
		},
		{kafka.Track(), leads + "t=20 CHECK\nt=20 STATUS", "t=99 LEO=0 HW=0 ISR=5,6", "t=99 LEO=0 HW=0 ISR=5",
			"controller's ANSWER"},
		{kafka.Track(), leads + "t=20 CHECK\nt=20 ANSWER OK", "ISR=5 ", "ISR=5,6 ", ""},
		{kafka.Track(), leads, "ISR=5,6", "ISR=5", ""},
	} {
		trace, err := test.track.Parse("a", []byte(test.input+"\nt=99 STATUS\n"))
		if err != nil {
			t.Fatal(err)
		}
		run := trial.Run{Case: trial.NewCase(cases.Case{Trace: trace})}
		output := strings.Replace(strings.Join(run.Expected, "\n")+"\n", test.right, test.typo, 1)
		run.Judge([]byte(output), false /* strict */)
		notes, got := leadingNotes(trace, run.Difference()), ""
		for _, note := range notes {
			if note.IsReason && strings.Contains(note.Text, " stays ") && strings.Contains(note.Text, ": ") {
				got = note.Text
			}
		}
		if run.Difference() == nil || !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%q after %q has the notes %v, want %q", test.typo, test.input, notes, test.want)
		}
	}
}
