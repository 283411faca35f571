package tolerant_test

import (
	"strings"
	"testing"

	"isrgrade/cases/tolerant"
	"isrgrade/cases/tracks"
)

func TestWhichLastRepliesAreOnlyARepeat(t *testing.T) {
	const header = "LAG_MAX 9\nMIN_ISR 1\nREPLICAS 5\nt=1 APPEND 4\n"
	const first, second = "t=2 LEO=4 HW=4 ISR=5 WRITES=OK\n", "t=3 LEO=4 HW=4 ISR=5 WRITES=OK\n"
	const twoCommands, noHW = "t=2 STATUS\nt=3 STATUS\n", "t=3 LEO=4 ISR=5 WRITES=OK\n"
	for _, test := range []struct {
		situation, commands, printed string
		want                         bool
	}{
		{"the last command is handled twice", twoCommands, first + second + second, true},
		{"the repeat offers another value", twoCommands, first + second + strings.Replace(second, "4", "5", 1), false},
		{"the whole output is printed twice", twoCommands, first + second + first + second, false},
		{"the only reply is printed three times", "t=2 STATUS\n", first + first + first, false},
		{"the repeated reply lacks a field", twoCommands, first + noHW + noHW, false},
		{"the input repeats the command", "t=2 STATUS\nt=2 STATUS\n", first + first, false},
	} {
		t.Run(test.situation, func(t *testing.T) {
			exercise, _ := tracks.Find("isr")
			trace, err := exercise.Parse("input", []byte(header+test.commands))
			if err != nil {
				t.Fatal(err)
			}
			wanted := strings.Count(test.commands, "STATUS")
			output := tolerant.Read(trace, wanted, tolerant.Printed{Stdout: []byte(test.printed)})
			if got := output.Has(tolerant.RepeatedReply); got != test.want {
				t.Errorf("got %t, want %t", got, test.want)
			}
		})
	}
}

func TestAStateThatIsAskedForTwiceIsNoRepeatBesideAnExtraReply(t *testing.T) {
	const header = "LAG_MAX 9\nMIN_ISR 1\nREPLICAS 5\nt=2 PRODUCE 1 acks 1 records 1 timeout 9\n"
	const answer, state = "t=2 PRODUCE=1 ERROR=NONE OFFSET=0\n", "t=2 LEO=1 HW=1 ISR=5 WRITES=OK\n"
	exercise, _ := tracks.Find("produce")
	trace, err := exercise.Parse("input", []byte(header+"t=2 STATUS\nt=2 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	for printed, want := range map[string]bool{
		answer + answer + state + state: false,
		state + state + answer + answer: true,
	} {
		output := tolerant.Read(trace, 3, tolerant.Printed{Stdout: []byte(printed)})
		if got := output.Has(tolerant.RepeatedReply); got != want {
			t.Errorf("got %t for\n%s", got, printed)
		}
	}
}
