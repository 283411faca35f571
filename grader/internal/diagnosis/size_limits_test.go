package diagnosis_test

import (
	"context"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/limits"
	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

// A narrowProgram answers the trace that it makes of its input, and crashes if that is nil.
type narrowProgram struct {
	faults.Runner
	read func(*cases.Trace) *cases.Trace
}

func (p narrowProgram) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := p.Exercise.Parse("input", input)
	if err != nil {
		return runner.Outcome{}, err
	}
	if trace = p.read(trace); trace == nil {
		return runner.Outcome{ExitCode: 1}, nil
	}
	var output strings.Builder
	for _, line := range slices.Concat(trace.RepliesOf(p.Simulator)...) {
		fmt.Fprintln(&output, line)
	}
	return gradertest.Printed(output.String()), nil
}

func sizeFinding(r result.Result) string {
	for _, finding := range r.Findings {
		if finding.ID == result.FaultSize {
			return finding.Title
		}
	}
	return ""
}

func crashesAbove(track string, quantity limits.Quantity, limit int64) func(*cases.Trace) *cases.Trace {
	return func(trace *cases.Trace) *cases.Trace {
		if slices.ContainsFunc(limits.Numbers(track, trace, quantity), func(n limits.Number) bool { return n.Value > limit }) {
			return nil
		}
		return trace
	}
}

func TestSampledANarrowFieldIsNamedWithItsWidth(t *testing.T) {
	t.Parallel()
	casts := map[int]func(int64) int64{
		31: func(n int64) int64 { return int64(int32(n)) },
		53: func(n int64) int64 { return int64(min(float64(n), 1<<63-1024)) },
	}
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		track, fields := suite.exercise.ID, map[string]limits.Quantity{}
		for _, c := range suite.cases {
			limits.Replace(track, c.Trace, func(n limits.Number) int64 {
				if n.Value > math.MaxInt32 {
					fields[n.Name] = n.Quantity
				}
				return n.Value
			})
		}
		for _, field := range slices.Sorted(maps.Keys(fields))[:min(len(fields), tier.Rounds(t, 1, 100))] {
			for width, cast := range casts {
				got := gradeProgram(t, suite, narrowProgram{simulatedProgram(suite), func(trace *cases.Trace) *cases.Trace {
					return limits.Replace(track, trace, func(n limits.Number) int64 {
						if n.Name == field {
							return cast(n.Value)
						}
						return n.Value
					})
				}})
				title, fits := sizeFinding(got), limits.Of(track)[fields[field]] < 1<<width
				// A rounded offset of a fetch matters only below a LEO that is as large, so the runs cannot tell the two apart.
				isNamed := strings.HasPrefix(title, "the program fails only when "+field) || width == 53 && strings.Contains(title, "or the LEO")
				if !fits && (!isNamed || !strings.HasSuffix(title, fmt.Sprintf("needs more than %d bits", width))) {
					t.Errorf("%s in %d bits: got %s points, %v and %q", field, width, got.Score, ids(got), title)
				}
			}
		}
	})
}

func TestSampledASmallArrayIsNamedWithItsSize(t *testing.T) {
	t.Parallel()
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		track := suite.exercise.ID
		check := func(want string, read func(*cases.Trace) *cases.Trace) {
			if got := gradeProgram(t, suite, narrowProgram{simulatedProgram(suite), read}); sizeFinding(got) != "the program fails only when "+want {
				t.Errorf("got %s points and %q, want %q", got.Score, sizeFinding(got), want)
			}
		}
		for _, array := range []struct {
			quantity limits.Quantity
			size     int64
			want     string
		}{
			{limits.Brokers, 8, "there are more than 8 brokers"},
			{limits.Waiting, 16, "more than 16 requests wait"},
			{limits.Waiting, 64, "more than 64 requests wait"},
			{limits.BrokerID, 999, "a broker id is above 999"},
			{limits.RequestID, 1023, "a request id is above 1023"},
			{limits.Epoch, 32767, "an epoch or a version needs more than 15 bits"},
			{limits.Name, 15, "a name has more than 15 characters"},
		} {
			if limits.Of(track)[array.quantity] > 0 && tier.Sample(t, track+" "+array.want) {
				check(array.want, crashesAbove(track, array.quantity, array.size))
			}
		}
		if tier.Sample(t, track+" commands") {
			check("there are more than 200 commands", func(trace *cases.Trace) *cases.Trace {
				if len(trace.Steps) > 200 {
					return nil
				}
				return trace
			})
		}
	})
}

func TestSampledAShortBufferIsNamedAsTheLengthOfALine(t *testing.T) {
	t.Parallel()
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		lengths := map[string][]int{"isr": {79, 39, 63}, "produce": {63, 79, 49}, "kafka": {79, 63}, "failover": {31}}[suite.exercise.ID]
		for _, length := range lengths[:min(len(lengths), tier.Rounds(t, 1, 3))] {
			got := gradeProgram(t, suite, narrowProgram{simulatedProgram(suite), func(trace *cases.Trace) *cases.Trace {
				if slices.ContainsFunc(strings.Split(string(trace.Input()), "\n"), func(line string) bool { return len(line) > length }) {
					return nil
				}
				return trace
			}})
			if want := fmt.Sprintf("the program fails only when a line of the input has more than %d characters", length); sizeFinding(got) != want {
				t.Errorf("got %s points and %q, want %q", got.Score, sizeFinding(got), want)
			}
		}
	})
}

func TestSampledALimitOfAnyValueIsFoundExactly(t *testing.T) {
	t.Parallel()
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		track := suite.exercise.ID
		times := []int64{123_456_789_012, 86_400_000, 999_999_999_999_999 / 7}
		for _, limit := range times[:min(len(times), tier.Rounds(t, 1, 3))] {
			got := gradeProgram(t, suite, narrowProgram{simulatedProgram(suite), crashesAbove(track, limits.Time, limit)})
			if title := sizeFinding(got); !strings.HasPrefix(title, "the program fails only when") || !strings.HasSuffix(title, fmt.Sprint(" is above ", limit)) {
				t.Errorf("a limit of %d: got %q", limit, title)
			}
		}
	})
}

func TestTwoSizesThatAreNeededTogetherAreBothNamed(t *testing.T) {
	t.Parallel()
	suite := builtInSuite(t)
	got := gradeProgram(t, suite, narrowProgram{simulatedProgram(suite), func(trace *cases.Trace) *cases.Trace {
		if len(trace.Config.Brokers) > 5 {
			return crashesAbove("isr", limits.BrokerID, 2_147_483_000)(trace)
		}
		return trace
	}})
	if want := "the program fails only when a broker id is large and there are many brokers"; sizeFinding(got) != want {
		t.Errorf("got %q, want %q", sizeFinding(got), want)
	}
}

func TestASumThatOverflowsIsNamed(t *testing.T) {
	t.Parallel()
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		if suite.exercise.ID != "produce" {
			return
		}
		got := gradeProgram(t, suite, narrowProgram{simulatedProgram(suite), func(trace *cases.Trace) *cases.Trace {
			if slices.ContainsFunc(limits.Numbers("produce", trace, limits.Offset), func(n limits.Number) bool { return n.Base+n.Value < 0 }) {
				return nil
			}
			return trace
		}})
		if want := "the program fails only when the sum of `offset` and `min` in CONSUME is too large for a signed 64-bit integer"; sizeFinding(got) != want {
			t.Errorf("got %q, want %q", sizeFinding(got), want)
		}
	})
}

func TestACapIsFoundBesideAWrongRule(t *testing.T) {
	t.Parallel()
	suite := builtInSuite(t)
	mistake, _ := suite.exercise.ParseMutations("hw-decreases")
	got := gradeProgram(t, suite, narrowProgram{simulatedProgram(suite, mistake...), func(trace *cases.Trace) *cases.Trace {
		return limits.Replace("isr", trace, func(n limits.Number) int64 {
			if n.Quantity == limits.Offset && n.Sum == "" {
				return min(n.Value, 999_999_999)
			}
			return n.Value
		})
	}})
	if want := "the program has a fault that shows only when `offset` in FETCH is above 999999999"; sizeFinding(got) != want {
		t.Errorf("got %q, want %q", sizeFinding(got), want)
	}
	if got.Counterexample == nil || regexp.MustCompile(`\d{6}`).MatchString(got.Counterexample.Trace) {
		t.Errorf("got the first example %+v, want one with ordinary numbers", got.Counterexample)
	}
}

func TestASizeBesideAMistakeIsNotCalledTheOnlyFault(t *testing.T) {
	t.Parallel()
	suite := builtInSuite(t)
	mistake, _ := suite.exercise.ParseMutations("shrink-at-limit")
	got := gradeProgram(t, suite, narrowProgram{simulatedProgram(suite, mistake...), crashesAbove("isr", limits.Time, math.MaxInt32)})
	if title := sizeFinding(got); !claimed(got, "shrink-at-limit") || title != "the program has a fault that shows only when a time needs more than 31 bits" {
		t.Errorf("got %v and %q", ids(got), title)
	}
}

func TestTheThresholdOfAWrongRuleIsNotASizeLimit(t *testing.T) {
	t.Parallel()
	suite := builtInSuite(t)
	all := faults.Of(suite.exercise)
	f := all[slices.IndexFunc(all, func(f faults.Fault) bool { return f.Name == "nine tenths of the log may join" })]
	if title := sizeFinding(gradeProgram(t, suite, faults.Runner{Exercise: suite.exercise, Simulator: f.Simulator()})); title != "" {
		t.Error(title)
	}
}

func TestEvalAWrongRuleIsNotBlamedOnSize(t *testing.T) {
	tier.Eval(t)
	t.Parallel()
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		for _, f := range tier.EveryNthByName(4, faults.Of(suite.exercise), func(f faults.Fault) string { return f.Name }) {
			if s := sizeFinding(gradeProgram(t, suite, faults.Runner{Exercise: suite.exercise, Simulator: f.Simulator()})); s != "" {
				t.Errorf("%s: %s", f.Name, s)
			}
		}
	})
}

func TestARoundedNumberHasTheWrongValueAndGetsItsType(t *testing.T) {
	t.Parallel()
	program := gradertest.ProgramOf(gradertest.RulesWith(t))
	program.Edit = func(_ int, output string) runner.Outcome {
		return gradertest.Printed(regexp.MustCompile(`\d{16,}`).ReplaceAllStringFunc(output, func(digits string) string {
			rounded, _ := strconv.ParseFloat(digits, 64)
			return strconv.FormatFloat(rounded, 'f', -1, 64)
		}))
	}
	// The pipeline would take the language from a source file, and need Node.js for it.
	script, options := grader.Program{Language: "JavaScript"}, grader.Options{Limits: runner.DefaultLimits()}
	grading := builtInSuite(t).Begin(t.Context(), []runner.Runner{program}, script, options)
	defer grading.Close()
	runs, err := grading.Run(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	scored := grading.Score(runs)
	found, err := grading.Diagnose(t.Context(), runs, scored)
	got := found.Result
	if err != nil || !strings.Contains(sizeFinding(got), "more than 53 bits") || !strings.Contains(got.Findings[0].Text, "BigInt") || len(got.Hints) > 0 {
		t.Fatalf("got %+v, the hints %q and %v", got.Findings, got.Hints.Strings(), err)
	}
	for _, c := range got.Cases {
		if c.Difference != nil && !strings.Contains(c.Difference.Text, "wrong value") {
			t.Errorf("%s: %s", c.Name, c.Difference.Text)
		}
	}
}
