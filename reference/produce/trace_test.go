package produce_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/reference"
	"isrgrade/reference/isr"
	"isrgrade/reference/produce"
)

// testTrace is a parsed trace with its expected replies.
type testTrace struct {
	config   produce.Config
	commands []produce.Command
	replies  [][]string // one list per command
}

func parse(t *testing.T, text string) testTrace {
	t.Helper()
	var trace testTrace
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		reply, isReply := strings.CutPrefix(line, "> ")
		switch last := len(trace.commands) - 1; {
		case isReply:
			trace.replies[last] = append(trace.replies[last], reply)
		case strings.HasPrefix(line, "t="):
			trace.commands = append(trace.commands, command(t, &trace.config, line))
			trace.replies = append(trace.replies, nil)
		case line != "" && !strings.HasPrefix(line, "#"):
			header(t, &trace.config, line)
		}
	}
	return trace
}

func header(t *testing.T, c *produce.Config, line string) {
	t.Helper()
	words := strings.Fields(line)
	for _, word := range words[1:] {
		n := number(t, word)
		switch words[0] {
		case "LAG_MAX":
			c.LagMax = n
		case "MIN_ISR":
			c.MinISR = int(n)
		default:
			c.Replicas = append(c.Replicas, n)
		}
	}
}

// command parses a command line by the positions of its words.
func command(t *testing.T, c *produce.Config, line string) produce.Command {
	t.Helper()
	words := strings.Fields(line)
	parsed := produce.Command{Time: number(t, strings.TrimPrefix(words[0], "t="))}
	switch words[1] {
	case "APPEND":
		parsed.Kind, parsed.Records = produce.Append, number(t, words[2])
	case "FETCH":
		parsed.Kind, parsed.Follower, parsed.Offset = produce.Fetch, slices.Index(c.Replicas, number(t, words[2])), number(t, words[4])
	case "STATUS":
		parsed.Kind = produce.Status
	case "PRODUCE":
		parsed.Kind, parsed.ID, parsed.Acks = produce.Produce, number(t, words[2]), acks(words[4])
		parsed.Records, parsed.Timeout = number(t, words[6]), number(t, words[8])
	case "CONSUME":
		parsed.Kind, parsed.ID, parsed.Offset = produce.Consume, number(t, words[2]), number(t, words[4])
		parsed.Min, parsed.Timeout = number(t, words[6]), number(t, words[8])
	case "RESIGN":
		parsed.Kind = produce.Resign
	default:
		t.Fatalf("no command: %s", line)
	}
	return parsed
}

func acks(word string) produce.Acks {
	return map[string]produce.Acks{"0": produce.AcksNone, "1": produce.AcksOne, "all": produce.AcksAll}[word]
}

func number(t *testing.T, word string) int64 {
	t.Helper()
	n, err := strconv.ParseInt(word, 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

var grammar = produce.Grammar()

// uniform returns the header in its track-independent form.
func uniform(c *produce.Config) *reference.Config {
	config := isr.Header(*c)
	return &config
}

// play returns the lines that a program with these rules prints, command by command.
func play(rules *produce.Rules, c *produce.Config, commands []produce.Command) [][]string {
	state, config := rules.Begin(c), uniform(c)
	var printed [][]string
	for _, command := range commands {
		var reply reference.Reply
		rules.Step(c, &state, command, &reply)
		printed = append(printed, grammar.Lines(config, &reply))
	}
	return printed
}

// text formats a command as a line of a trace.
func text(c *produce.Config, command produce.Command) string {
	generic := command.ToGeneric()
	return string(grammar.AppendCommand(nil, uniform(c), &generic))
}

func checkReplies(t *testing.T, reason, trace string) {
	t.Helper()
	want, rules := parse(t, trace), produce.CorrectRules()
	for i, got := range play(&rules, &want.config, want.commands) {
		if !slices.Equal(got, want.replies[i]) {
			t.Errorf("%s: %s\ngot\n  %s\nwant\n  %s", reason, text(&want.config, want.commands[i]),
				strings.Join(got, "\n  "), strings.Join(want.replies[i], "\n  "))
		}
	}
}

func (w testTrace) String() string {
	lines := []string{fmt.Sprintf("LAG_MAX %d MIN_ISR %d REPLICAS %v", w.config.LagMax, w.config.MinISR, w.config.Replicas)}
	for _, command := range w.commands {
		lines = append(lines, text(&w.config, command))
	}
	return strings.Join(lines, "\n")
}
