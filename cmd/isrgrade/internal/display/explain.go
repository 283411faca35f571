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

// Explainer writes each command of a trace, then the rules that apply and the correct reply. It ignores
// write errors, so use a writer that remembers the first error, such as a bufio.Writer.
type Explainer struct {
	out       io.Writer
	model     *reference.Model
	config    *reference.Config
	simulator reference.Simulator // runs the correct rules
	reply     reference.Reply
}

// NewExplainer writes the header of a trace and returns an Explainer for its commands.
func NewExplainer(out io.Writer, model *reference.Model, config *reference.Config) *Explainer {
	e := &Explainer{out: out, model: model, config: config, simulator: model.NewPlayer()}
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
func Trace(out io.Writer, trace *cases.Trace) {
	explainer := NewExplainer(out, trace.Model, &trace.Config)
	for i := range trace.Steps {
		explainer.Step(&trace.Steps[i])
	}
}

// Stage writes a stage's rule and explains its example, or else the first of its cases.
func Stage(out io.Writer, stage cases.Stage, stageCases []cases.Case) {
	fmt.Fprintf(out, "%s: %s\n\n%s", bold(stage.ID), stage.Title, textfmt.Wrapped(stage.Rule, "  "))
	if len(stageCases) == 0 {
		return
	}
	index := slices.IndexFunc(stageCases, func(c cases.Case) bool { return c.Name == stage.ID+"/"+stage.Example })
	example := stageCases[max(0, index)]
	fmt.Fprintf(out, "\nAn example, the case %s (> marks what to print)\n", textfmt.Visible(example.Name))
	Trace(out, example.Trace)
}
