package tracktest

import (
	"iter"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
)

// BuiltIn returns the track's own cases.
func BuiltIn(t *testing.T, track *cases.Track) []cases.Case {
	t.Helper()
	suite, err := track.BuiltIn()
	if err != nil {
		t.Fatalf("load the built-in cases: %v", err)
	}
	return suite
}

// HasAllRules is [cases.HasAllRules] for a case.
func HasAllRules(c cases.Case) bool { return cases.HasAllRules(c.Name) }

// TracesOf returns the traces of cases.
func TracesOf(all []cases.Case) iter.Seq[*cases.Trace] {
	return func(yield func(*cases.Trace) bool) {
		for _, c := range all {
			if !yield(c.Trace) {
				return
			}
		}
	}
}

// Exposes reports whether the program's output on the trace is wrong.
func Exposes(program reference.Simulator, trace *cases.Trace) bool {
	commands := trace.Commands()
	return differs(program, &trace.Config, commands, correctReplies(trace, commands))
}

func correctReplies(trace *cases.Trace, commands []reference.Command) []reference.Reply {
	replies := make([]reference.Reply, len(commands))
	reference.Play(trace.Model.NewSimulator(), &trace.Config, commands, func(i int, reply *reference.Reply) bool {
		replies[i] = reply.Clone()
		return true
	})
	return replies
}

func differs(program reference.Simulator, config *reference.Config, commands []reference.Command, want []reference.Reply) bool {
	differ := false
	reference.Play(program, config, commands, func(i int, reply *reference.Reply) bool {
		differ = !reply.Equal(&want[i])
		return !differ
	})
	return differ
}

// EqualLines checks that got and want have the same lines.
func EqualLines(t *testing.T, what string, got, want []string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s:\ngot\n  %s\nwant\n  %s", what, strings.Join(got, "\n  "), strings.Join(want, "\n  "))
	}
}
