package locate

import (
	"encoding/json"
	"fmt"
)

// pythonAnswer is what the driver, the Python script that searches for the fault, prints at its end.
// See locate_main.py.
type pythonAnswer struct {
	Stopped string // why the driver stopped early, as a code that stopNote knows, or ""
}

// stopNote returns the sentence for the code with which the driver stopped. The driver sends
// no text of its own, because the program could forge it.
func stopNote(code string) string {
	switch code {
	case "", "time", "cpu":
		return ""
	case "size":
		return tooLargeNote
	case "unguarded":
		return notTried + "this Python cannot keep an edited program from changing your files. " +
			"Use CPython 3.9 or newer, or check --allow-edits if you wrote the program."
	case "process":
		return notTried + "on Windows they cannot be made in a program that uses " +
			"threads, signals, atexit, os._exit or sys.__stdout__."
	case "refused":
		return notTried + "the program writes outside its working folder, starts a process, " +
			"opens a socket or uses native code." + allowEditsAdvice
	default:
		return failedNote
	}
}

// readAnswer parses the driver's answer.
func readAnswer(text []byte) (Findings, error) {
	var answer pythonAnswer
	if err := json.Unmarshal(text, &answer); err != nil {
		return Findings{}, fmt.Errorf("read the driver's answer: %w", err)
	}
	code := answer.Stopped
	return Findings{Note: stopNote(code), OutOfTime: code == "time", OutOfCPU: code == "cpu"}, nil
}
