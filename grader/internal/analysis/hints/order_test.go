package hints

import (
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
)

func TestWholeRepliesOutOfOrderAreBlamedOnlyOnMixedStreams(t *testing.T) {
	trace, err := new(isr.Track()).Parse("a", []byte("LAG_MAX 5\nMIN_ISR 1\nREPLICAS 5\nt=1 STATUS\nt=2 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	const (
		first, second = "t=1 LEO=0 HW=0 ISR=5 WRITES=OK\n", "t=2 LEO=0 HW=0 ISR=5 WRITES=OK\n"
		unsynced      = "ios::sync_with_stdio(false);\n"
	)
	for _, test := range []struct {
		situation, code, output string
		want                    bool
	}{
		{"cout beside printf", unsynced + `printf("a");`, second + first, true},
		{"only cout", unsynced, second + first, false},
		{"synchronized streams", `printf("a");`, second + first, false},
		{"other text", unsynced + `printf("a");`, second + first + "done\n", false},
		{"an empty line", unsynced + `printf("a");`, second + "\n" + first, false},
		{"line ends apart", unsynced + `printf("a");`, strings.ReplaceAll(first+second, "\n", "") + "\n\n", true},
		{"two values are swapped", unsynced + `printf("a");`, "t=1 LEO=5 HW=0 ISR=0 WRITES=OK\n" + second, false},
	} {
		run := trial.Run{Case: trial.NewCase(cases.Case{Trace: trace})}
		run.Outcome.StdoutBytes = int64(len(test.output))
		run.Judge([]byte(test.output), false /* strict */)
		if _, got := sourceOf(t, "a.cpp", test.code).printsOutOfOrder(&run); got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}
