package display

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// An Output is where explanations go, and says how much they show.
type Output struct {
	io.Writer
	ShowsState bool // whether each command is followed by the reference's variables
}

// Explainer writes each command of a trace, then the rules that apply and the correct reply. It ignores
// write errors, so use a writer that remembers the first error, such as a bufio.Writer.
type Explainer struct {
	out       Output
	model     *reference.Model
	config    *reference.Config
	simulator reference.Simulator // runs the correct rules
	reply     reference.Reply
}

// NewExplainer writes the header of a trace and returns an Explainer for its commands.
func NewExplainer(out Output, model *reference.Model, config *reference.Config) *Explainer {
	e := &Explainer{out: out, model: model, config: config, simulator: model.NewSimulator()}
	e.simulator.Begin(config)
	_, _ = out.Write(cases.NewTrace(model, *config, nil).Input())
	return e
}

// Step explains the next command.
func (e *Explainer) Step(step *cases.Step) {
	fmt.Fprintln(e.out, e.model.InDialect(string(e.model.Grammar.AppendCommand(nil, e.config, &step.Command))))
	for _, reason := range e.simulator.Explain(&step.Command) {
		fmt.Fprintln(e.out, "  "+reason)
	}
	e.simulator.Step(&step.Command, &e.reply)
	if e.out.ShowsState {
		writeState(e.out, e.config.Brokers, e.simulator.View())
	}
	correct := e.model.Grammar.Lines(e.config, &e.reply)
	for i := range correct {
		correct[i] = e.model.InDialect(correct[i])
		fmt.Fprintln(e.out, "  > "+correct[i])
	}
	// A trace file may state replies of its own. Point out those that are not correct.
	for i, inFile := range step.Replies {
		inFile = strings.TrimRight(inFile, " ") // trailing spaces are invisible
		if i >= len(correct) || inFile != correct[i] {
			fmt.Fprintf(e.out, "  ! line %d of the file says %s\n", step.Line+1+i, inFile)
		}
	}
}

// Trace explains every command of a trace.
func Trace(out Output, trace *cases.Trace) {
	explainer := NewExplainer(out, trace.Model, &trace.Config)
	for i := range trace.Steps {
		explainer.Step(&trace.Steps[i])
	}
}

// Stage writes a stage's rule and explains its example.
func Stage(out Output, stage cases.Stage, stageCases []cases.Case) {
	fmt.Fprintf(out, "%s: %s\n\n%s", bold(stage.ID), stage.Title, textfmt.Wrapped(stage.Rule, "  "))
	if len(stageCases) == 0 {
		return
	}
	example := ExampleOf(stage, stageCases)
	fmt.Fprintf(out, "\nAn example, the case %s (> marks what to print)\n", textfmt.Visible(example.Name))
	Trace(out, example.Trace)
}

// ExampleOf returns the case that a stage names as its example, or else the first of its cases.
func ExampleOf(stage cases.Stage, stageCases []cases.Case) cases.Case {
	index := slices.IndexFunc(stageCases, func(c cases.Case) bool { return c.Name == stage.ID+"/"+stage.Example })
	return stageCases[max(0, index)]
}
