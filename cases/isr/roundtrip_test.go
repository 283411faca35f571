package isr_test

import (
	"bytes"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference/isr"

	"pgregory.net/rapid"
)

// FuzzParse checks that Parse never panics, and that every trace it accepts round-trips and follows
// the input grammar.
func FuzzParse(f *testing.F) {
	suite, err := track.BuiltIn()
	if err != nil {
		f.Fatal(err)
	}
	for _, tc := range suite {
		f.Add([]byte(tc.Trace.String()))
	}
	for _, row := range malformed {
		f.Add([]byte(row.text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		trace, err := track.Parse("fuzz.trace", text)
		if err != nil {
			checkAgreesWithGrammar(t, text, false)
			return
		}
		checkAgreesWithGrammar(t, text, true)
		checkRoundTrip(t, trace)
	})
}

// checkAgreesWithGrammar compares Parse with grammarViolation on texts without comments and
// replies.
func checkAgreesWithGrammar(t *testing.T, text []byte, accepted bool) {
	t.Helper()
	if bytes.ContainsAny(text, "#>\x00") {
		return
	}
	input := ""
	for line := range strings.Lines(strings.ReplaceAll(strings.TrimPrefix(string(text), "\ufeff"), "\r\n", "\n")) {
		if words := strings.FieldsFunc(line, func(c rune) bool { return strings.ContainsRune(" \t\u00a0\n", c) }); len(words) > 0 {
			input += strings.Join(words, " ") + "\n"
		}
	}
	input = regexp.MustCompile(`[a-z]+`).ReplaceAllStringFunc(input, strings.ToUpper)
	input = strings.NewReplacer("T=", "t=", "OFFSET", "offset").Replace(input)
	if why := grammarViolation(input); (why == "") != accepted {
		t.Errorf("Parse accepts: %t; grammarViolation finds %q in\n%q", accepted, why, text)
	}
}

func checkRoundTrip(t interface{ Errorf(string, ...any) }, trace *cases.Trace) {
	printed := trace.String()
	again, err := track.Parse("printed.trace", []byte(printed))
	if err != nil {
		t.Errorf("what was printed does not parse: %v\n%s", err, printed)
		return
	}
	if again.String() != printed {
		t.Errorf("printed\n%s\nand printed again\n%s", printed, again)
	}
	input := string(trace.Input())
	if why := grammarViolation(input); why != "" {
		t.Errorf("the input violates the grammar, %s:\n%s", why, input)
	}
	fromInput, err := track.Parse("input.trace", []byte(input))
	if err != nil {
		t.Errorf("the input does not parse: %v\n%s", err, input)
		return
	}
	if !slices.Equal(fromInput.Commands(), trace.Commands()) || !reflect.DeepEqual(fromInput.Config, trace.Config) {
		t.Errorf("the input parses to a different trace:\n%s", input)
	}
}

func TestPrintThenParseGivesTheSameTrace(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		trace := anyTrace(t)
		again, err := track.Parse("printed.trace", []byte(trace.String()))
		if err != nil {
			t.Fatalf("%v\n%s", err, trace)
		}
		for i := range again.Steps {
			again.Steps[i].Line = 0 // the drawn trace came from no file
		}
		again.Model = trace.Model
		if !reflect.DeepEqual(again, trace) {
			t.Fatalf("parsed again:\n%#v\nwant:\n%#v", again, trace)
		}
		checkRoundTrip(t, trace)
	})
}

func anyTrace(t *rapid.T) *cases.Trace {
	replicas := rapid.SliceOfNDistinct(rapid.Int64Min(0), 1, 7, rapid.ID[int64]).Draw(t, "replicas")
	config := isr.Config{
		LagMax:   rapid.Int64Min(0).Draw(t, "lagMax"),
		MinISR:   rapid.IntRange(1, len(replicas)).Draw(t, "minISR"),
		Replicas: replicas,
	}
	trace := cases.NewTrace(track.Model, isr.Header(config), isr.AllToGeneric(anyCommands(t, len(replicas))))
	trace.Intro = comments.Draw(t, "intro")
	for i := range trace.Steps {
		trace.Steps[i].Comments = comments.Draw(t, "comments")
		if isr.FromGeneric(&trace.Steps[i].Command).Kind == isr.Status {
			trace.Steps[i].Replies = reply.Draw(t, "reply")
		}
	}
	if len(trace.Steps) == 0 {
		trace.Steps = nil // as Parse returns it; without steps, all comments belong to the intro
		return trace
	}
	trace.Trailing = comments.Draw(t, "trailing")
	return trace
}

// reply draws nil or the one line of a reply, without the "#" that begins a comment.
var reply = rapid.OneOf(rapid.Just([]string(nil)), rapid.SliceOfN(rapid.StringMatching(`[$-~]([ $-~]*[$-~])?`), 1, 1))

// comments draws nil or some comment lines, as Parse would return them.
var comments = rapid.OneOf(
	rapid.Just([]string(nil)),
	rapid.SliceOfN(rapid.StringMatching(`[ -~äß元✓]{0,20}`), 1, 3),
)

func anyCommands(t *rapid.T, replicas int) []isr.Command {
	var now, leo int64
	commands := make([]isr.Command, rapid.IntRange(0, 12).Draw(t, "length"))
	for i := range commands {
		now = rapid.Int64Range(now, math.MaxInt64).Draw(t, "time")
		commands[i] = anyCommand(t, replicas, leo)
		commands[i].Time = now
		leo += commands[i].Records
	}
	return commands
}

func anyCommand(t *rapid.T, replicas int, leo int64) isr.Command {
	kinds := []isr.Kind{isr.Status}
	if leo < math.MaxInt64 {
		kinds = append(kinds, isr.Append)
	}
	if replicas > 1 {
		kinds = append(kinds, isr.Fetch)
	}
	switch kind := rapid.SampledFrom(kinds).Draw(t, "kind"); kind {
	case isr.Append:
		return isr.Command{Kind: kind, Records: rapid.Int64Range(1, math.MaxInt64-leo).Draw(t, "records")}
	case isr.Fetch:
		return isr.Command{
			Kind:     kind,
			Follower: rapid.IntRange(1, replicas-1).Draw(t, "follower"),
			Offset:   rapid.Int64Range(0, leo).Draw(t, "offset"),
		}
	default:
		return isr.Command{Kind: kind}
	}
}
