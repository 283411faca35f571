package hints_test

import (
	"regexp"
	"strings"
	"testing"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/internal/trial"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

func TestCommonIOErrorsGetHints(t *testing.T) {
	exit := func(code int, stdout, stderr string) runner.Outcome {
		return runner.Outcome{
			Ending: runner.Exited, ExitCode: code, Stdout: []byte(stdout), StdoutBytes: int64(len(stdout)), Stderr: []byte(stderr),
		}
	}
	for _, test := range []struct {
		name string
		edit func(output string) runner.Outcome
		hint string // "" wants no hint
	}{
		{"right", func(output string) runner.Outcome { return exit(0, output, "debug on stderr") }, ""},
		{"debug prints", func(output string) runner.Outcome { return exit(0, "got here\n"+output, "") }, "prints `got here` on standard output"},
		{"stopped without output", func(string) runner.Outcome {
			return runner.Outcome{Ending: runner.WallLimit}
		}, "waits instead of exiting. No output had arrived when it was stopped, but its output may still be in a buffer"},
		{"killed without output", func(string) runner.Outcome {
			return runner.Outcome{Ending: runner.Signaled, Signal: "SIGKILL"}
		}, "no output had arrived"},
		{"prompts before each line", func(output string) runner.Outcome {
			return exit(0, strings.Repeat("command: ", 5)+strings.ReplaceAll(output, "\n", "\ncommand: "), "")
		}, `prints "command: "`},
		{"prompts, and an exception at the end", func(output string) runner.Outcome {
			return exit(1, strings.Repeat("> ", 5)+strings.ReplaceAll(output, "\n", "\n> "), "EOFError: EOF when reading a line")
		}, `prints "> "`},
		{"prompts, and crashes on the first line", func(string) runner.Outcome {
			return exit(1, "How many? ", "ValueError: invalid literal for int() with base 10: 'LAG_MAX 500'\n")
		}, `prints "How many? "`},
		{"words before a reply", func(output string) runner.Outcome {
			return exit(0, "Answer: "+strings.ReplaceAll(output, "\nt=", "\nAnswer: t="), "")
		}, `prints "Answer: "`},
		{"a field is missing", func(output string) runner.Outcome {
			return exit(0, regexp.MustCompile(` HW=\d+`).ReplaceAllString(output, ""), "")
		}, "leaves HW= out"},
		{"two fields are missing", func(output string) runner.Outcome {
			return exit(0, regexp.MustCompile(` HW=\d+ ISR=\S*`).ReplaceAllString(output, ""), "")
		}, "leaves HW= and ISR= out"},
		{"one large number is off beside one that is exact", func(output string) runner.Outcome {
			return exit(0, strings.ReplaceAll(output, "HW=9223372036854775807", "HW=9223372036854775808"), "")
		}, ""},
		{"large numbers that are wrong otherwise", func(output string) runner.Outcome {
			return exit(0, strings.ReplaceAll(output, "9223372036854775807", "9223372036854775806"), "")
		}, ""},
		{"a broker that is added again", func(output string) runner.Outcome {
			return exit(0, regexp.MustCompile(` ISR=(\d+)`).ReplaceAllString(output, " ISR=$1,$1"), "")
		}, "ISR names the same broker twice"},
		{"opens a file", func(string) runner.Outcome {
			return exit(1, "", "Traceback:\nFileNotFoundError: [Errno 2] No such file or directory: 'trace.txt'\n")
		}, "opens a file that does not exist; the trace comes on standard input"},
		{"reads an argument", func(string) runner.Outcome {
			return exit(1, "", "Traceback:\n    trace = open(sys.argv[1])\nIndexError: list index out of range\n")
		}, "reads the arguments of its command line; the trace comes on standard input"},
		{"an index error that may come from any list", func(string) runner.Outcome {
			return exit(1, "", "Exception in thread \"main\" java.lang.ArrayIndexOutOfBoundsException: Index 0 out of bounds for length 0\n")
		}, "last words on standard error were: Exception"},
		{"reads past the end", func(output string) runner.Outcome {
			return exit(1, output, "EOFError: EOF when reading a line\n")
		}, "reads past the end of the input"},
		{"an endless loop", func(string) runner.Outcome {
			return runner.Outcome{Ending: runner.CPULimit}
		}, "still computing when it reached the time limit"},
		{"an endless loop after the last reply", func(output string) runner.Outcome {
			outcome := gradertest.Printed(output)
			outcome.Ending = runner.CPULimit
			return outcome
		}, "every line is right, but the program does not exit. It keeps computing"},
		{"killed in the middle of a line", func(output string) runner.Outcome {
			return runner.Outcome{Ending: runner.Signaled, Signal: "SIGKILL", Stdout: []byte(output[:len(output)/2]), StdoutBytes: 9}
		}, "in the middle of a line"},
		{"nothing printed", func(string) runner.Outcome { return exit(0, "", "") }, "prints nothing"},
		{"right values in a wrong format", func(output string) runner.Outcome {
			return exit(0, strings.NewReplacer("LEO=", "leo: ", "HW=", "hw: ").Replace(output), "")
		}, "instead of `LEO=0 HW=0`"},
		{"a blank in a word", func(output string) runner.Outcome {
			return exit(0, strings.ReplaceAll(output, "NOT_ENOUGH", "NOT ENOUGH"), "")
		}, "`WRITES=NOT ENOUGH_REPLICAS` instead of"},
		{"one line too few", func(output string) runner.Outcome {
			return exit(0, output[:strings.LastIndexByte(strings.TrimSuffix(output, "\n"), '\n')+1], "")
		}, "leaves out its last reply"},
		{"an exception", func(string) runner.Outcome {
			return exit(1, "", "Traceback:\n  File leader.py\nKeyError: 'HW'\n\n")
		}, "KeyError: 'HW'"},
		{"only the first line", func(output string) runner.Outcome {
			return exit(0, strings.SplitAfter(output, "\n")[0], "")
		}, "prints only one line"},
		{"only the last line, as of a program for other commands", func(output string) runner.Outcome {
			lines := strings.SplitAfter(output, "\n")
			return exit(0, lines[len(lines)-2], "")
		}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			program := gradertest.ProgramOf(isr.CorrectRules())
			program.Edit = func(_ int, output string) runner.Outcome { return test.edit(output) }
			hints := hintsFor(t, program)
			if test.hint == "" && hints != "" || !strings.Contains(hints, test.hint) || test.hint == "BigInt" && strings.Contains(hints, "malformed") {
				t.Errorf("hints are %q, want %q", hints, test.hint)
			}
		})
	}
}

// hintsFor returns the hints for a program's runs on the cases. Hints need no diagnosis.
func hintsFor(t *testing.T, program runner.Runner) string {
	t.Helper()
	builtIn, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	var runs []trial.Run
	for _, c := range builtIn {
		runs = append(runs, gradertest.Run(t, program, c))
	}
	return strings.Join(hints.For(runs, "").Strings(), "\n")
}

func TestDebugPrintGetsNoMissingFieldHint(t *testing.T) {
	program := gradertest.ProgramOf(isr.CorrectRules())
	program.Edit = func(_ int, output string) runner.Outcome {
		printed := "after the append LEO=4\n" + output
		return runner.Outcome{Ending: runner.Exited, Stdout: []byte(printed), StdoutBytes: int64(len(printed))}
	}
	hints := hintsFor(t, program)
	if !strings.Contains(hints, "debug prints") || strings.Contains(hints, "missing") {
		t.Errorf("hints are %q; want only the debug print hint", hints)
	}
}

// A prompt leaves the last line unterminated, which must not be mistaken for an unflushed buffer.
func TestPromptGetsNoBufferOrDebugPrintHint(t *testing.T) {
	program := gradertest.ProgramOf(isr.CorrectRules())
	program.Edit = func(_ int, output string) runner.Outcome {
		return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stdout: []byte("command: command: command: command: " + output + "command: "), StdoutBytes: 99}
	}
	hints := hintsFor(t, program)
	if strings.Contains(hints, "flush") || strings.Contains(hints, "debug prints") {
		t.Errorf("hints are %q; want only the prompt hint", hints)
	}
}
