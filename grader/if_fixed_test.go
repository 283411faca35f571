package grader

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/runner"
)

// An outputFault replaces a pattern in a program's output.
type outputFault struct {
	pattern, with string
	status        int
	isReadable    bool // the fault may cost at most the penalty
}

var outputFaults = []outputFault{
	{pattern: `(?m)^t=(\d+)`, with: "now $1\n$0", isReadable: true},
	{pattern: `\A`, with: "Welcome!\n", isReadable: true},
	{pattern: `(?m)^t=`, with: "> > t=", isReadable: true},
	{pattern: `\n`, with: "\n\n", isReadable: true},
	{pattern: `\n`, with: "", isReadable: true},
	{pattern: `,`, with: ", ", isReadable: true},
	{pattern: `=`, with: ": ", isReadable: true},
	{pattern: ` `, with: "\t", isReadable: true},
	{pattern: `(?i)ISR=(\S+)`, with: "Isr=[$1]", isReadable: true},
	{pattern: `\z`, status: 1, isReadable: true},
	{pattern: `.+\n\z`, with: "$0$0", isReadable: true},
	{pattern: `OK`, with: "ok"},
	{pattern: `(?m)^t=([1-4])|^t=`, with: "$1$1"}, // a debug print without a line end, before a time without its label
	{pattern: `NOT_ENOUGH_REPLICAS`, with: "REFUSED"},
	{pattern: `ALTER_PARTITION|CONSUME|BROKER`, with: "X"},
	{pattern: `(?i)( HW=\d+)`, with: "$1.0"},
	{pattern: `(?i) HW=\d+`, with: ""},
	{pattern: `(?i)ISR=(\d+),(\d+)`, with: "Isr=$1$2"},
	{pattern: `=m(\d)`, with: "= M$1"},
	{pattern: `.+\n`, with: "debug: $0$0"},
	{pattern: `.+\n\z`, with: "", status: 1},
	{pattern: `.+\n\z`, with: "done\n"},
}

// faultyProgram simulates a program of any track, with a fault of output.
type faultyProgram struct {
	*gradertest.Program
	suite     *Suite
	simulator reference.Simulator
	pattern   *regexp.Regexp
	fault     outputFault
	mishap    mishap
}

// A mishap changes how a program ends on about a third of the traces, given its replies.
type mishap func(replies []string) (kept []string, outcome runner.Outcome)

var mishaps = map[string]mishap{
	"none": nil,
	"an exception": func(replies []string) ([]string, runner.Outcome) {
		return replies[:len(replies)/2], runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte("KeyError: 6\n")}
	},
	"an exception at the end": func(replies []string) ([]string, runner.Outcome) {
		return replies, runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte("EOFError\n")}
	},
	"a signal": func(replies []string) ([]string, runner.Outcome) {
		return replies, runner.Outcome{Ending: runner.Signaled, Signal: "SIGSEGV"}
	},
	"a hang": func([]string) ([]string, runner.Outcome) { return nil, runner.Outcome{Ending: runner.CPULimit} },
	"an early end": func(replies []string) ([]string, runner.Outcome) {
		return replies[:len(replies)/2], runner.Outcome{Ending: runner.Exited}
	},
}

func (p faultyProgram) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := p.suite.Track().Parse("input", input)
	if err != nil {
		return runner.Outcome{}, err
	}
	replies, outcome := slices.Concat(trace.RepliesOf(p.simulator)...), runner.Outcome{Ending: runner.Exited}
	if p.mishap != nil && len(input)%3 == 0 {
		replies, outcome = p.mishap(replies)
	}
	printed := gradertest.Printed(p.pattern.ReplaceAllString(strings.Join(append(replies, ""), "\n"), p.fault.with))
	outcome.Stdout, outcome.StdoutBytes = printed.Stdout, printed.StdoutBytes
	outcome.ExitCode = max(outcome.ExitCode, p.fault.status)
	if p.fault.pattern != noFault.pattern || p.fault.status != 0 { // debug text that differs from case to case
		outcome.Stderr = append(slices.Clone(input[len(input)/2:]), outcome.Stderr...)
	}
	return outcome, nil
}

var noFault = outputFault{pattern: `\z`}

func measureWith(t *testing.T, suite *Suite, fault outputFault, mistakes ...reference.Mutation) result.Result {
	return measureWithMishap(t, suite, fault, nil, mistakes...)
}

func measureWithMishap(t *testing.T, suite *Suite, fault outputFault, m mishap,
	mistakes ...reference.Mutation) result.Result {
	program := faultyProgram{
		nil, suite, suite.exercise.NewSimulator(mistakes...), regexp.MustCompile(fault.pattern), fault, m,
	}
	r, err := suite.Measure(t.Context(), []runner.Runner{program}, Program{}, Options{ForInstructor: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// suitesOfAllExercises returns the built-in cases of each track, and those of the dialect course.
func suitesOfAllExercises(t *testing.T) map[string]*Suite {
	suites := map[string]*Suite{}
	for _, id := range append(tracks.IDs(), dialect.Course) {
		exercise, isTrack := tracks.Find(id)
		var err error
		if !isTrack {
			exercise, _ = tracks.Find("isr")
			exercise.Track, err = dialect.Open(exercise.Track, id)
		}
		builtIn, errCases := exercise.BuiltIn()
		suite, errSuite := NewSuite(&exercise, StageParts(&exercise.Track, builtIn))
		if err := errors.Join(err, errCases, errSuite); err != nil {
			t.Fatal(err)
		}
		suites[id] = suite
	}
	return suites
}

// scoreByHand follows decisions.md for a program that prints in the right format: a case counts if its replies are
// right, a wrong exit status costs at most the penalty, and a signal or a limit costs the case.
func scoreByHand(suite *Suite, penalty result.Points, m mishap, mistakes ...reference.Mutation) result.Points {
	var passed, withAnyStatus result.Points
	for _, c := range suite.cases {
		replies := slices.Concat(c.Trace.RepliesOf(suite.exercise.NewSimulator(mistakes...))...)
		outcome := runner.Outcome{Ending: runner.Exited}
		if m != nil && len(c.Input)%3 == 0 {
			replies, outcome = m(replies)
		}
		if outcome.Ending != runner.Exited || !slices.Equal(replies, c.Expected) {
			continue
		}
		withAnyStatus += result.Points(c.Max)
		if outcome.ExitCode == 0 {
			passed += result.Points(c.Max)
		}
	}
	return max(passed, withAnyStatus-penalty)
}

func TestThePenaltyForgivesAnExitStatusButNoSignalOrLimit(t *testing.T) {
	const penalty result.Points = 1000
	suite := builtInSuite(t).WithOutputPenalty(new(penalty))
	for name, m := range mishaps {
		if got, want := measureWithMishap(t, suite, noFault, m).Score, scoreByHand(suite, penalty, m); got != want {
			t.Errorf("%s: got %s points, want %s", name, got, want)
		}
	}
}

func TestAnotherPenaltyMakesStoredScoresOutdated(t *testing.T) {
	digests := map[string]bool{}
	for _, penalty := range []*result.Points{nil, new(result.Points(0)), new(result.Points(1000))} {
		digests[builtInSuite(t).WithOutputPenalty(penalty).WeightsDigest()] = true
	}
	if len(digests) != 3 {
		t.Errorf("three penalties have %d digests", len(digests))
	}
}

func TestSampledAReadableFaultOfOutputCostsAtMostThePenaltyAndGainsNothing(t *testing.T) {
	const penalty result.Points = 1000
	names := slices.Sorted(maps.Keys(mishaps))
	for id, suite := range suitesOfAllExercises(t) {
		suite = suite.WithOutputPenalty(new(penalty))
		random := rand.New(rand.NewPCG(tier.SeedFrom(1), uint64(len(id))))
		rounds := tier.Rounds(t, 1, 3*len(names))
		if id != "isr" {
			// The exercises share the code that handles a mishap.
			rounds = tier.Size(min(rounds, 2), rounds)
		}
		for round := range rounds {
			name := names[(round+len(id))%len(names)]
			mistakes := []reference.Mutation{{Entry: random.IntN(len(suite.exercise.Catalogue))}}[:round%2]
			want := scoreByHand(suite, penalty, mishaps[name], mistakes...)
			for _, fault := range outputFaults {
				got := measureWithMishap(t, suite, fault, mishaps[name], mistakes...)
				// A repeat may complete an output that lacks the second of two equal replies, and the case then passes
				// anyway.
				if fault.isReadable && (got.Score > max(want, got.ScoreOfCases()) || got.Score < want-penalty) {
					t.Errorf("%s with %s, the mistakes %v and %#v: %s, but %s without it", id, name, mistakes, fault,
						got.Score, want)
				}
				if !fault.isReadable && mistakes == nil && got.Score > want {
					t.Errorf("%s with %s gains from %#v: %s, but %s without it", id, name, fault, got.Score, want)
				}
			}
		}
	}
}

func TestTheReportCountsTheCasesThatCannotBeRead(t *testing.T) {
	suite := builtInSuite(t).WithOutputPenalty(new(result.Points))
	r := measureWith(t, suite, outputFault{pattern: ` HW=\d+( .*NOT_ENOUGH)`, with: "$1"})
	want := 0
	for _, c := range suite.cases {
		if strings.Contains(strings.Join(c.Expected, " "), "NOT_ENOUGH") {
			want++
		}
	}
	if text := wording.UnreadableText(r); !strings.Contains(text, fmt.Sprintf("cover %d cases", want)) ||
		!strings.Contains(text, "incomplete") {
		t.Errorf("got %q, want %d cases", text, want)
	}
}

func TestSeveralCandidateRepliesGainNothing(t *testing.T) {
	for _, candidates := range []string{
		"${1}ok\n${1}not_enough_replicas", "${1}OK\n${1}NOT_ENOUGH_REPLICAS", "${1}OK ${1}NOT_ENOUGH_REPLICAS",
		"${1}OK or NOT_ENOUGH_REPLICAS", "${1}NOT_ENOUGH_REPLICAS OK", "${1}OK WRITES=NOT_ENOUGH_REPLICAS",
	} {
		fault := outputFault{pattern: `(.*WRITES=).*`, with: candidates}
		if got := measureWith(t, builtInSuite(t), fault).ScoreIfFixed; got != nil {
			t.Errorf("%q would get %s points", candidates, got)
		}
	}
}

func TestRescoringGivesTheScoresOfAFreshRun(t *testing.T) {
	old := builtInSuite(t)
	builtIn, err := old.exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	random := rand.New(rand.NewPCG(tier.SeedFrom(1), 0))
	penalties := []*result.Points{nil, new(result.Points(0)), new(result.Points(1000))}
	for round := range 6 {
		parts := StageParts(&old.exercise.Track, builtIn)
		for i := range parts {
			parts[i].Weight *= 1 + random.Int64N(3)
		}
		changed, err := NewSuite(old.exercise, parts)
		if err != nil {
			t.Fatal(err)
		}
		changed = changed.WithOutputPenalty(penalties[round%3])
		fault := outputFaults[random.IntN(3)]
		mistake := reference.Mutation{Entry: random.IntN(len(old.exercise.Catalogue))}
		stored := measureWith(t, old.WithOutputPenalty(penalties[round/2]), fault, mistake)
		got, err := changed.Rescore(stored)
		want := measureWith(t, changed, fault, mistake)
		if err != nil || got.Score != want.Score || !reflect.DeepEqual(got.ScoreIfFixed, want.ScoreIfFixed) {
			t.Errorf("round %d: %s points after rescoring (%v), but %s in a fresh run", round, got.Score, err, want.Score)
		}
	}
}
