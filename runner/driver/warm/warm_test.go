//go:build unix

package warm

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/runner"
	"isrgrade/runner/driver"
)

func pythonSpec(python string, argv ...string) runner.Spec {
	return runner.Spec{Argv: append([]string{python}, argv...), Env: []string{"PYTHONDONTWRITEBYTECODE=1", "PYTHONHASHSEED=0"}}
}

func pythonLaunch(spec runner.Spec) driver.Launch {
	return driver.Launch{Interpreter: spec.Argv[0], Main: spec.Argv[1], Args: spec.Argv[2:], Warm: driver.PythonWarm}
}

func record(o runner.Outcome) []byte {
	return fmt.Appendf(nil, "%d %d %d %d %d %d\n%s%s", o.ExitCode, o.Wall.Microseconds(), o.CPU.Microseconds(),
		o.PeakRSS, len(o.Stdout), len(o.Stderr), o.Stdout, o.Stderr)
}

// fakeHost simulates a program that copies its input, unless warm or fresh has another answer for
// it.
type fakeHost struct {
	runner.Runner
	greeting  string
	warm      map[string][]byte // "exit" ends the driver
	fresh     map[string]runner.Outcome
	freshRuns []string
	level     runner.Level
	log       []string // what the servers did
}

func newFakeHost() *fakeHost {
	return &fakeHost{greeting: "ready\n", warm: map[string][]byte{}, fresh: map[string]runner.Outcome{}}
}

func (f *fakeHost) Confinement() runner.Confinement { return runner.Confinement{Level: f.level} }

func (f *fakeHost) Run(_ context.Context, spec runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	if spec.Stdin != nil {
		f.log = append(f.log, "start")
		f.serve(spec.Stdin)
		f.log = append(f.log, "end")
		return runner.Outcome{}, nil
	}
	f.freshRuns = append(f.freshRuns, string(input))
	if outcome, found := f.fresh[string(input)]; found {
		return outcome, nil
	}
	return runner.Outcome{Stdout: input}, nil
}

func (f *fakeHost) serve(socket *os.File) {
	fmt.Fprint(socket, f.greeting)
	for {
		var size int
		if _, err := fmt.Fscanln(socket, &size); err != nil {
			return
		}
		input := make([]byte, size)
		_, _ = io.ReadFull(socket, input)
		f.log = append(f.log, string(input))
		answer, found := f.warm[string(input)]
		if !found {
			answer = record(runner.Outcome{Stdout: input})
		} else if string(answer) == "exit" {
			return
		}
		_, _ = socket.Write(answer)
	}
}

// runInputs runs each letter as an input, and returns the closed session.
func (f *fakeHost) runInputs(t *testing.T, inputs string) *Session {
	spec := pythonSpec("/python", "/main.py")
	session := NewSession(t.Context(), Hosts{First: f}, pythonLaunch(spec), spec, runner.Limits{})
	defer session.Close()
	r := session.Wrap([]runner.Runner{f})[0]
	for input := range bytes.SplitSeq([]byte(inputs), nil) {
		if _, err := r.Run(t.Context(), spec, input, runner.Limits{}); err != nil {
			t.Fatal(err)
		}
	}
	return session
}

func TestWhichRunsAreFresh(t *testing.T) {
	for _, test := range []struct {
		name, inputs string
		change       func(f *fakeHost)
		want         string
	}{
		{"the first", "abcd", func(*fakeHost) {}, "a"},
		{"a repeated input", "abcbd", func(*fakeHost) {}, "ab"},
		{"near the CPU limit", "abcd", func(f *fakeHost) { f.warm["b"] = record(runner.Outcome{CPU: 4 * time.Second}) }, "ab"},
		{"near the memory limit", "abcd", func(f *fakeHost) { f.warm["b"] = record(runner.Outcome{PeakRSS: 500 << 20}) }, "ab"},
		{"after the driver exits", "abcd", func(f *fakeHost) { f.warm["c"] = []byte("exit") }, "acd"},
		{"after a malformed answer", "abcd", func(f *fakeHost) { f.warm["c"] = []byte("0 0\n") }, "acd"},
		{"at another level of confinement", "abcd", func(f *fakeHost) { f.level = runner.LevelFull }, "abcd"},
		{"without a driver", "abcd", func(f *fakeHost) { f.greeting = "Traceback\n" }, "abcd"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := newFakeHost()
			test.change(f)
			f.runInputs(t, test.inputs)
			if got := strings.Join(f.freshRuns, ""); got != test.want {
				t.Errorf("fresh runs: got %s, want %s", got, test.want)
			}
		})
	}
}

func TestAServerGoesOnToSecretInputsButNeverBack(t *testing.T) {
	f, spec := newFakeHost(), pythonSpec("/python", "/main.py")
	f.warm["C"] = record(runner.Outcome{Stderr: []byte("B")})
	session := NewSession(t.Context(), Hosts{First: f}, pythonLaunch(spec), spec, runner.Limits{})
	for _, input := range []string{"a", "b", "B", "C", "end of the cases", "c", "D", "d"} {
		if len(input) > 1 {
			session.EndSecretRuns()
			continue
		}
		spec.Secret = input < "a"
		if outcome, _ := session.Wrap([]runner.Runner{f})[0].Run(t.Context(), spec, []byte(input), runner.Limits{}); len(outcome.Stderr) > 0 {
			t.Errorf("the run of %s keeps the standard error %q", input, outcome.Stderr)
		}
	}
	session.Close()
	want := "start, b, B, C, end, start, c, end, start, d, end"
	if got := strings.Join(f.log, ", "); got != want || !slices.Equal(f.freshRuns, []string{"a", "D"}) {
		t.Errorf("the servers did: %s; want %s. Fresh runs: %v", got, want, f.freshRuns)
	}
}

func TestASecretRunOfAnotherCommandEndsTheServerToo(t *testing.T) {
	f, spec, other := newFakeHost(), pythonSpec("/python", "/main.py"), pythonSpec("/python", "/other.py")
	other.Secret = true
	session := NewSession(t.Context(), Hosts{First: f}, pythonLaunch(spec), spec, runner.Limits{})
	r := session.Wrap([]runner.Runner{f})[0]
	for i, s := range []runner.Spec{spec, spec, other, spec} {
		if _, err := r.Run(t.Context(), s, fmt.Append(nil, i), runner.Limits{}); err != nil {
			t.Fatal(err)
		}
	}
	session.Close()
	if got, want := strings.Join(f.log, ", "), "start, 1, end, start, 3, end"; got != want {
		t.Errorf("the servers did: %s; want %s", got, want)
	}
}

func TestOnlyAnInputThatWasWarmIsRepeatedWarm(t *testing.T) {
	f, spec := newFakeHost(), pythonSpec("/python", "/main.py")
	f.warm["c"] = record(runner.Outcome{CPU: 4 * time.Second})
	session := NewSession(t.Context(), Hosts{First: f}, pythonLaunch(spec), spec, runner.Limits{})
	r := session.WrapWithRepeats([]runner.Runner{f})[0]
	for input := range bytes.SplitSeq([]byte("abcabc"), nil) {
		if _, err := r.Run(t.Context(), spec, input, runner.Limits{}); err != nil {
			t.Fatal(err)
		}
	}
	session.Close()
	fresh, warm := strings.Join(f.freshRuns, ""), strings.Join(f.log, " ")
	if fresh != "acac" || warm != "start b c b end" {
		t.Errorf("the fresh runs are %s, and the server did: %s", fresh, warm)
	}
}

func TestExcludedInputsStartNoServer(t *testing.T) {
	f, spec := newFakeHost(), pythonSpec("/python", "/main.py")
	session := NewSession(t.Context(), Hosts{First: f}, pythonLaunch(spec), spec, runner.Limits{})
	session.Exclude([]byte("a"))
	session.Exclude([]byte("b"))
	for _, input := range []string{"a", "b", "c"} {
		if _, err := session.Wrap([]runner.Runner{f})[0].Run(t.Context(), spec, []byte(input), runner.Limits{}); err != nil {
			t.Fatal(err)
		}
	}
	session.Close()
	if !slices.Equal(f.freshRuns, []string{"a", "b"}) {
		t.Errorf("fresh runs: %v, want a and b", f.freshRuns)
	}
}

func TestOtherCommandsHaveNoSession(t *testing.T) {
	file := pythonSpec("/python", "/main.py")
	for _, test := range []struct {
		launch driver.Launch
		spec   runner.Spec
	}{
		{driver.Launch{Interpreter: "/python", Flags: []string{"-O"}, Main: "a.py", Warm: driver.PythonWarm}, file},
		{pythonLaunch(file), runner.Spec{Argv: file.Argv}}, // a random hash seed
		{driver.Launch{}, file}, // an explicit command
		{driver.Launch{Interpreter: "/java", Flags: []string{"-jar"}, Main: "leader.jar"}, runner.Spec{Argv: []string{"/java", "-jar", "leader.jar"}}},
	} {
		if NewSession(t.Context(), Hosts{First: newFakeHost()}, test.launch, test.spec, runner.Limits{}) != nil {
			t.Errorf("%v has a session", test.spec.Argv)
		}
	}
}

func TestOutcomesRoundTrip(t *testing.T) {
	random := rand.New(rand.NewPCG(35, 1))
	text := func() []byte { return []byte("1 2\n\x00\xff 0 0\n\n")[random.IntN(12):] }
	var data bytes.Buffer
	reader := bufio.NewReader(&data)
	for range 100 {
		want := runner.Outcome{ExitCode: random.IntN(256), PeakRSS: random.Int64(), Stdout: text(), Stderr: text()}
		want.Wall, want.CPU = time.Duration(random.IntN(1e6))*time.Microsecond, time.Duration(random.IntN(1e6))*time.Microsecond
		want.StdoutBytes, want.StderrBytes = int64(len(want.Stdout)), int64(len(want.Stderr))
		data.Write(record(want))
		if got, err := readOutcome(reader); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, %v; want %+v", got, err, want)
		}
	}
}

func FuzzReadOutcome(f *testing.F) {
	f.Add([]byte("0 1 2 3 2 1\nabc"))
	f.Add([]byte("0 0 0 0 -1 1\n"))
	f.Add([]byte("0 0 0 0 9223372036854775807 9223372036854775807\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		o, err := readOutcome(bufio.NewReader(bytes.NewReader(data)))
		if err == nil && (int64(len(o.Stdout)) != o.StdoutBytes || int64(len(o.Stderr)) != o.StderrBytes) {
			t.Errorf("the sizes of %+v are not those of its output", o)
		}
	})
}
