package locate

import (
	"strconv"

	"isrgrade/cases"
	"isrgrade/reference"
	"isrgrade/runner"
)

const (
	// maxPythonRuns limits how many times the driver, the Python script that searches for the fault, may run
	// the program for one round of edits.
	maxPythonRuns = 5000
	// maxPythonLateEdits takes the place of [Goal.lateBudget]. It is higher, because these edits need no process.
	maxPythonLateEdits = 2400
	// maxStateCommands is the length of the longest trace for which the reference's states are sent to the
	// driver.
	maxStateCommands = 100
)

// pythonRequest is the JSON that the driver reads first.
type pythonRequest struct {
	Folder string        `json:"folder"`
	Argv   []string      `json:"argv"`
	Runs   int           `json:"runs"` // the most runs of the program in one round of edits
	Traces []pythonTrace `json:"traces"`
	// Cases is the number of elements at the start of Traces that are cases. The remaining traces test the exercise's rules.
	Cases int `json:"cases"`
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

type pythonTrace struct {
	Header   []string `json:"header"`
	Commands []string `json:"commands"`
	Replies  []string `json:"replies"` // the last expected line of each command, or ""
	Brokers  []string `json:"brokers"` // the broker ids, starting with the leader
	// States holds the reference's state before the first command and after each.
	States []map[string][]int64 `json:"states"`
}

func (p Python) request(level runner.Level, seconds float64) pythonRequest {
	args, _ := p.Launch.PythonArgs()
	request := pythonRequest{Folder: p.Folder, Argv: args, Runs: maxPythonRuns, Seconds: seconds, Writable: []string{"."}}
	request.Cases, request.CPU, request.AllowEdits = len(p.Cases), p.CPU.Seconds(), p.AllowEdits
	if p.Brief {
		request.LateEdits = maxPythonLateEdits
	}
	if level == runner.LevelFull { // at this level the sandbox has a private /tmp
		request.Writable = append(request.Writable, "/tmp")
	}
	for _, c := range p.traces() {
		trace := pythonTrace{Header: c.Trace.Header(), Commands: []string{}, Replies: []string{}, States: referenceStates(c.Trace)}
		for i, lines := range c.Trace.Expected() {
			trace.Commands, trace.Replies = append(trace.Commands, c.Trace.Text(i)), append(trace.Replies, "")
			if len(lines) > 0 {
				trace.Replies[i] = lines[len(lines)-1]
			}
		}
		for _, id := range c.Trace.Config.Brokers {
			trace.Brokers = append(trace.Brokers, strconv.FormatInt(id, 10))
		}
		request.Traces = append(request.Traces, trace)
	}
	return request
}

func referenceStates(trace *cases.Trace) []map[string][]int64 {
	if len(trace.Steps) > maxStateCommands {
		return []map[string][]int64{}
	}
	fields, simulator := trace.Model.Fields(&trace.Config), trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	states := []map[string][]int64{referenceState(fields, simulator)}
	for _, command := range trace.Commands() {
		simulator.Step(&command, new(reference.Reply))
		states = append(states, referenceState(fields, simulator))
	}
	return states
}

// referenceState returns the current state of the reference's simulator, keyed by field name. A field of
// the partition has one value, and so has the leader's log end offset (LEO). A field of the followers has
// the key "follower NAME" and one value for each follower.
func referenceState(fields []reference.Field, simulator reference.Simulator) map[string][]int64 {
	// Row returns the state as a list of numbers. Its second result is ignored, because even a truncated
	// list has the fields that are needed here.
	row, _ := simulator.Row(nil)
	state := map[string][]int64{}
	for i, field := range fields[:min(len(fields), len(row))] {
		switch {
		case field.Broker == reference.OfPartition && field.Base != 1, field.Broker == 0 && field.Name == reference.LabelLEO: // 0 is the leader
			state[field.Name] = []int64{row[i]}
		case field.Broker > 0 && field.Base > 1:
			// field.Base is the number of different values that the field can take. A field with only one value is left out,
			// because only mutants use it.
			state["follower "+field.Name] = append(state["follower "+field.Name], row[i])
		}
	}
	return state
}
