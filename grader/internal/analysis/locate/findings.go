package locate

import (
	"slices"

	"isrgrade/grader"
)

// Findings is what a search observed by running a program and edited copies of it, in any language. The
// zero value means that nothing was found. Files are relative to the program's folder.
type Findings struct {
	Edits []Edit
	// Divergence is a wrong variable, or nil. Its Fault is that of the trace on which it was observed.
	Divergence *grader.Divergence
	Writers    []grader.Location // the lines that set the variable, or could have
	Note       string            // why the search is incomplete, for the report
}

// Edit is a fix, or one of the two edits of a fix, with the effects that it has when it is the only edit.
type Edit struct {
	grader.Location
	Passes   []string // the keys of the faults whose traces pass, in the order of [grader.Result.Examples]
	Corrects bool     // the variable of Findings.Divergence is right
}

// ByFault returns the lines and the wrong variable, each with the key of the fault that it belongs to. A program
// may have several faults, each with a trace that shows it; see [grader.Example]. An edit belongs to the first
// fault whose trace it makes pass. The variable belongs to the fault on whose trace it was observed, unless the
// edits show that it has another cause.
func (f Findings) ByFault() ([]grader.Location, *grader.Divergence) {
	var locations []grader.Location
	for _, edit := range f.Edits {
		if len(edit.Passes) > 0 {
			edit.Fault = edit.Passes[0]
		}
		locations = append(locations, edit.Location)
	}
	if f.Divergence == nil {
		return locations, nil
	}
	variable := *f.Divergence
	corrects := func(edit Edit) bool { return edit.Corrects }
	sameFault := slices.DeleteFunc(slices.Clone(f.Edits), func(edit Edit) bool { return !slices.Contains(edit.Passes, variable.Fault) })
	switch {
	case len(sameFault) > 0 && !slices.ContainsFunc(sameFault, corrects):
		return locations, nil // the trace passes although the variable stays wrong
	case len(sameFault) == 0 && slices.ContainsFunc(f.Edits, corrects):
		variable.Fault = "" // the trace fails although the variable is right
	}
	for _, line := range f.Writers {
		line.Fault = variable.Fault
		locations = append(locations, line)
	}
	return locations, &variable
}
