package trial

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/internal/lists"
)

func TestADiffAcceptsWhatTheComparisonAccepts(t *testing.T) {
	track := isr.Track()
	trace, err := track.Parse("a", []byte("LAG_MAX 9\nMIN_ISR 1\nREPLICAS 5 6\nt=0 STATUS\nt=1 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	const first, second = "t=0 LEO=0 HW=0 ISR=5,6 WRITES=OK", "t=1 LEO=0 HW=0 ISR=5,6 WRITES=OK"
	for _, test := range []struct {
		name, output string
		strict       bool
		want         []string
	}{
		{"leniencies", "t=0 LEO=0 HW=0 ISR=6,5 WRITES=OK\r\nx\r\n", false, []string{" " + first, "-" + second, "+x"}},
		{"strict", first + "\r\n" + second + "\n", true, []string{"-" + first, "+" + first + "\r", " " + second}},
		{"no last newline", first + "\n" + second, true,
			[]string{" " + first, "-" + second, "+" + second, `\ No newline at end of file`}},
	} {
		run := Run{Case: NewCase(cases.Case{Trace: trace})}
		run.Judge([]byte(test.output), test.strict)
		if got := run.Diff(10); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestADiffSaysIfItComparedOnlyTheStartOfTheOutput(t *testing.T) {
	track := isr.Track()
	trace, err := track.Parse("a", []byte("LAG_MAX 9\nMIN_ISR 1\nREPLICAS 5 6\nt=0 STATUS\nt=1 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	const compared = 2*20 + 200
	const first, second = "t=0 LEO=0 HW=0 ISR=5,6 WRITES=OK\n", "t=1 LEO=0 HW=0 ISR=5,6 WRITES=OK\n"
	for _, test := range []struct {
		name, output string
		missing      int
		last         string
	}{
		{"just short enough", first + strings.Repeat("x\n", compared-1), 1, "+x"},
		{"one line more", first + strings.Repeat("x\n", compared-1) + second, 0, `\ Only the first 240 lines`},
		{"a reply is missing in the compared part", second + strings.Repeat("x\n", compared), 1, `\ Only the first`},
	} {
		run := Run{Case: NewCase(cases.Case{Trace: trace})}
		run.Judge([]byte(test.output), false)
		diff := run.Diff(1000)
		missing := lists.Filter(diff, func(line string) bool { return strings.HasPrefix(line, "-") })
		if len(missing) != test.missing || !strings.HasPrefix(diff[len(diff)-1], test.last) {
			t.Errorf("%s: %q are missing, and the last line is %q", test.name, missing, diff[len(diff)-1])
		}
	}
}
