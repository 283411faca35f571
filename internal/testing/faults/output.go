package faults

import (
	"regexp"

	"isrgrade/runner"
)

// An OutputFault is a fault in how a program prints or exits, which leaves its replies readable. It works in every
// track and in the dialect course. The zero value is no fault.
type OutputFault struct {
	Name    string
	pattern *regexp.Regexp // what to replace in the output
	with    string
	status  int
}

// OutputFaults returns a list of common faults of output.
func OutputFaults() []OutputFault {
	replace := func(name, pattern, with string) OutputFault {
		return OutputFault{Name: name, pattern: regexp.MustCompile(pattern), with: with}
	}
	return []OutputFault{
		replace("a debug print", `(?m)^t=(\d+)`, "now $1\n$0"),
		replace("a greeting", `\A`, "Welcome!\n"),
		replace("a prompt", `(?m)^t=`, "> > t="),
		replace("empty lines", `\n`, "\n\n"),
		replace("no newlines", `\n`, ""),
		replace("a blank after a comma", `,`, ", "),
		replace("colons", `=`, ": "),
		replace("tabs", ` `, "\t"),
		replace("letter case and brackets", `(?i)ISR=(\S+)`, "Isr=[$1]"),
		{Name: "an exit status", status: 1},
	}
}

func (f OutputFault) outcomeOf(output []byte) runner.Outcome {
	if f.pattern != nil {
		output = f.pattern.ReplaceAll(output, []byte(f.with))
	}
	return runner.Outcome{Ending: runner.Exited, ExitCode: f.status, Stdout: output, StdoutBytes: int64(len(output))}
}
