package failover_test

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference"
	"isrgrade/reference/failover"
)

var update = flag.Bool("update", false, "rewrite the goldens of this package; read the diff")

// Each file in testdata/explained is a trace with the reasons for each command. The reasons were
// checked by hand against the handout.
func TestExplainGivesTheReasons(t *testing.T) {
	files, err := filepath.Glob("testdata/explained/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatal("no explained traces", err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		got := explained(t, withoutReasons(string(text)))
		if *update {
			if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
			continue
		}
		tracktest.EqualLines(t, file, strings.Split(got, "\n"), strings.Split(string(text), "\n"))
	}
}

func withoutReasons(text string) string {
	var lines []string
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "  ") {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, "")
}

func explained(t *testing.T, trace string) string {
	t.Helper()
	config, commands, _ := read(t, trace)
	machine, grammar := failover.Machine(), failover.Grammar()
	simulator := reference.NewSimulator(&machine, failover.CorrectRules())
	simulator.Begin(config)
	text := grammar.AppendHeader(nil, config)
	for i := range commands {
		text = append(grammar.AppendCommand(text, config, &commands[i]), '\n')
		for _, reason := range simulator.Explain(&commands[i]) {
			if len(reason) > 78 {
				t.Errorf("%d columns: %s", len(reason), reason)
			}
			text = append(text, "  "+reason+"\n"...)
		}
		simulator.Step(&commands[i], &reference.Reply{})
	}
	return string(text)
}

func TestExplainDoesNotModifyTheState(t *testing.T) {
	config, commands, _ := read(t, restartThenLeaderCrash)
	machine := failover.Machine()
	simulator := reference.NewSimulator(&machine, failover.CorrectRules())
	simulator.Begin(config)
	for i := range commands {
		before, _ := simulator.Row(nil)
		simulator.Explain(&commands[i])
		if after, _ := simulator.Row(nil); !equalNumbers(before, after) {
			t.Fatalf("command %d: the state became %v, it was %v", i+1, after, before)
		}
		simulator.Step(&commands[i], &reference.Reply{})
	}
}

func TestAnAppendIsOneKindOfStepWhetherOrNotItsRequestWaits(t *testing.T) {
	var notes []reference.Note
	for _, replicas := range []string{"5", "5 6"} {
		config, commands, _ := read(t, "MIN_ISR 1\nREPLICAS "+replicas+"\nELR off\nt=0 PRODUCE m1\n")
		machine := failover.Machine()
		simulator := reference.NewSimulator(&machine, failover.CorrectRules())
		simulator.Begin(config)
		notes = append(notes, reference.NotesOf(simulator, &commands[0])[0])
	}
	if notes[0].Kind != notes[1].Kind || notes[0].String() == notes[1].String() {
		t.Errorf("got %#v, want two texts of one kind", notes)
	}
}

func equalNumbers(a, b []int64) bool {
	for i := range a {
		if a[i] != b[i] {
			return false
		}
	}
	return len(a) == len(b)
}
