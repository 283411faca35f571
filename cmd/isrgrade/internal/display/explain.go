package display

import (
	"fmt"
	"io"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Explainer writes each command of a trace, then the rules that apply and the correct reply. It ignores
// write errors, so use a writer that remembers the first error, such as a bufio.Writer.
type Explainer struct {
	out    io.Writer
	model  *reference.Model
	config *reference.Config
	right  reference.Simulator
	reply  reference.Reply
}

// NewExplainer writes the header of a trace and returns an Explainer for its commands.
func NewExplainer(out io.Writer, model *reference.Model, config *reference.Config) *Explainer {
	e := &Explainer{out: out, model: model, config: config, right: model.NewPlayer()}
	e.right.Begin(config)
	_, _ = out.Write(cases.NewTrace(model, *config, nil).Input())
	return e
}

// Step explains the next command.
func (e *Explainer) Step(step *cases.Step) {
	fmt.Fprintln(e.out, e.model.InDialect(string(e.model.Grammar.AppendCommand(nil, e.config, &step.Command))))
	for _, because := range e.right.Explain(&step.Command) {
		fmt.Fprintln(e.out, "  "+because)
	}
	e.right.Step(&step.Command, &e.reply)
	right := e.model.Grammar.Lines(e.config, &e.reply)
	for i := range right {
		right[i] = e.model.InDialect(right[i])
		fmt.Fprintln(e.out, "  > "+right[i])
	}
	for i, given := range step.Replies {
		given = strings.TrimRight(given, " ") // trailing spaces are invisible
		if i >= len(right) || given != right[i] {
			fmt.Fprintf(e.out, "  ! line %d of the file says %s\n", step.Line+1+i, given)
		}
	}
}

// Trace explains every command of a trace.
func Trace(out io.Writer, trace *cases.Trace) {
	explaining := NewExplainer(out, trace.Model, &trace.Config)
	for i := range trace.Steps {
		explaining.Step(&trace.Steps[i])
	}
}
