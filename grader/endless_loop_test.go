package grader

import (
	"context"
	"fmt"
	"hash/crc32"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// timedProgram simulates a right program whose CPU time depends on its input.
type timedProgram struct {
	*gradertest.Program
	needs func(input string) time.Duration
	used  time.Duration
}

func (p *timedProgram) Run(ctx context.Context, s runner.Spec, input []byte, l runner.Limits) (runner.Outcome, error) {
	outcome, err := p.Program.Run(ctx, s, input, l)
	outcome.CPU = p.needs(string(input))
	if outcome.CPU > l.CPU {
		outcome = runner.Outcome{Ending: runner.CPULimit, CPU: l.CPU}
	}
	p.used += outcome.CPU
	return outcome, err
}

// checkScoreIsKept compares the score with the points of the cases that fit the full limit, and returns the time used.
func checkScoreIsKept(t rapid.TB, suite *Suite, needs func(string) time.Duration) time.Duration {
	options := Options{Limits: runner.DefaultLimits(), HopelessAfter: suite.Len()}
	var want result.Points
	for _, c := range suite.cases {
		if needs(string(c.Input)) <= options.Limits.CPU {
			want += result.Points(c.Max)
		}
	}
	program := &timedProgram{Program: gradertest.ProgramOf(isr.CorrectRules()), needs: needs}
	got, err := suite.Measure(context.Background(), []runner.Runner{program}, Program{}, options)
	if err != nil || got.Score != want {
		t.Fatalf("got %s points, %v; want %s", got.Score, err, want)
	}
	return program.used
}

func TestAnEndlessLoopGetsAShortLimit(t *testing.T) {
	used := checkScoreIsKept(t, builtInSuite(t), func(input string) time.Duration {
		return time.Millisecond + time.Hour*time.Duration(strings.Count(input, "FETCH"))
	})
	// Each of the three generated cases is long, and so gets the full limit of five seconds.
	if used > time.Minute+15*time.Second {
		t.Errorf("the simulated runs took %v", used)
	}
}

func TestASlowProgramKeepsItsScore(t *testing.T) {
	suite := builtInSuite(t)
	rapid.Check(t, func(t *rapid.T) {
		word := rapid.SampledFrom([]string{"FETCH", "APPEND", "STATUS", "t=", "00000"}).Draw(t, "slow at")
		each := 100 * time.Millisecond * time.Duration(rapid.IntRange(1, 49).Draw(t, "tenths of a second"))
		checkScoreIsKept(t, suite, func(input string) time.Duration {
			return time.Millisecond + each*time.Duration(strings.Count(input, word))
		})
	})
}

// The short limit must suffice for the slowest case so far, and not only for the latest.
func TestAProgramThatHangsKeepsItsSlowCases(t *testing.T) {
	suite := builtInSuite(t)
	rapid.Check(t, func(t *rapid.T) {
		slow := time.Millisecond * time.Duration(rapid.IntRange(210, 450).Draw(t, "milliseconds"))
		salt := rapid.IntRange(0, 1000).Draw(t, "salt")
		first := string(suite.cases[0].Input)
		checkScoreIsKept(t, suite, func(input string) time.Duration {
			if input == first {
				return slow
			}
			times := []time.Duration{time.Hour, time.Millisecond, slow}
			return times[crc32.ChecksumIEEE(fmt.Append(nil, salt, input))%3]
		})
	})
}
