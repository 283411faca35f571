package locate

import "isrgrade/runner"

const (
	// maxPythonRuns limits how many times the driver, the Python script that searches for the fault, may run
	// the program for one round of edits.
	maxPythonRuns = 5000
	// maxPythonLateEdits takes the place of [Goal.lateBudget]. It is higher, because these edits need no process.
	maxPythonLateEdits = 2400
)

// pythonRequest is the JSON that the driver reads first.
type pythonRequest struct {
	Folder string   `json:"folder"`
	Argv   []string `json:"argv"`
	Runs   int      `json:"runs"`   // the most runs of the program in one round of edits
	Traces []string `json:"traces"` // the input of each of [Goal.traces]
	// Seconds is the wall time after which the driver starts no further run.
	Seconds float64 `json:"seconds"`
	// CPU limits the CPU time, in seconds, that the driver may use for trying edits; 0 means no limit.
	CPU float64 `json:"cpu"`
	// LateEdits limits the late work of the search (see [isLate]), as a number of edits; 0 means no limit.
	LateEdits int `json:"late_edits"`
	// Writable lists the folders that an edited program may change.
	Writable   []string `json:"writable"`
	AllowEdits bool     `json:"allow_edits"` // set by check --allow-edits; see [Goal.AllowEdits]
}

func (p Python) request(level runner.Level, seconds float64) pythonRequest {
	args, _ := p.Launch.PythonArgs()
	request := pythonRequest{Folder: p.Folder, Argv: args, Runs: maxPythonRuns, Seconds: seconds, Writable: []string{"."}}
	request.CPU, request.AllowEdits = p.CPU.Seconds(), p.AllowEdits
	if p.Brief {
		request.LateEdits = maxPythonLateEdits
	}
	if level == runner.LevelFull { // at this level the sandbox has a private /tmp
		request.Writable = append(request.Writable, "/tmp")
	}
	for _, c := range p.traces() {
		request.Traces = append(request.Traces, string(c.Trace.Input()))
	}
	return request
}
