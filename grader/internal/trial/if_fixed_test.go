package trial

import (
	"errors"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

func TestWhichRunsPassWithoutTheirFaultsOfOutput(t *testing.T) {
	const first, second = "t=1 LEO=0 HW=0 ISR=5 WRITES=OK\n", "t=2 LEO=0 HW=0 ISR=5 WRITES=OK\n"
	track, _ := tracks.Find("isr")
	trace, err := track.Parse("trace", []byte("LAG_MAX 5\nMIN_ISR 1\nREPLICAS 5\nt=1 STATUS\nt=2 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	passes, fails, incomplete := Reading{Passes: true}, Reading{}, Reading{Unreadable: result.IncompleteReply}
	for _, row := range []struct {
		name, output string
		change       func(r *Run)
		want         Reading
	}{
		{"a debug print", "hello\n" + first + second, func(*Run) {}, passes},
		{"a wrong exit status", first + second, func(r *Run) { r.Outcome.ExitCode = 1 }, passes},
		{"a signal", first + second, func(r *Run) { r.Outcome.Ending = runner.Signaled }, fails},
		{"the time limit", first + second, func(r *Run) { r.Outcome.Ending = runner.CPULimit }, fails},
		{"a fault of the grader", "hello\n" + first + second, func(r *Run) { r.JudgeErr = errors.New("full") }, fails},
		{"no output", "", func(*Run) {}, fails},
		{"a debug print and a missing reply", "hello\n" + first, func(*Run) {}, fails},
		{"a missing reply", first, func(*Run) {}, fails},
		{"a wrong reply", "hello\n" + first + "t=2 LEO=1 HW=0 ISR=5 WRITES=OK\n", func(*Run) {}, fails},
		{"a missing field", first + "t=2 LEO=0 ISR=5 WRITES=OK\n", func(*Run) {}, incomplete},
		{"digits before a time without its label", "71 LEO=0 HW=0 ISR=5 WRITES=OK\n" + second, func(*Run) {},
			incomplete},
		{"digits after such a time", "17 LEO=0 HW=0 ISR=5 WRITES=OK\n" + second, func(*Run) {}, fails},
		{"a right time without its label", "1 LEO=0 HW=0 ISR=5 WRITES=OK\n" + second, func(*Run) {}, passes},
		{"a wrong time with its label", "t=71 LEO=0 HW=0 ISR=5 WRITES=OK\n" + second, func(*Run) {}, fails},
		{"only a line that is no reply", "5 0 0\n", func(*Run) {}, incomplete},
		{"two candidates", first + "t=2 LEO=1 HW=0 ISR=5 WRITES=OK\n" + second, func(*Run) {},
			Reading{Unreadable: result.SeveralCandidates}},
		{"a reply on standard error only", "", func(r *Run) { r.Outcome.Stderr = []byte(first + second) }, passes},
	} {
		t.Run(row.name, func(t *testing.T) {
			run := Run{Case: NewCase(cases.Case{Trace: trace.WithReplies()})}
			run.Outcome.Ending = runner.Exited
			row.change(&run)
			run.Judge([]byte(row.output), false)
			if got := ReadAll([]Run{run})[0]; got != row.want {
				t.Errorf("got %+v, want %+v", got, row.want)
			}
		})
	}
}
