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
	Divergence  *grader.Divergence
	Assignments []grader.Location // the lines that set the variable, or could have
	Note        string            // why the search is incomplete, for the report
}

// Edit is a small change of the source that fixes the program, alone or together with a second Edit. Its other
// fields describe what it achieves alone.
type Edit struct {
	grader.Location
	FixedFaults      []string // the keys of the faults whose traces it makes pass, in the order of [grader.Result.Examples]
	CorrectsVariable bool     // it makes the variable of Findings.Divergence right
}

// ByFault returns the lines and the wrong variable, each with the key of the fault that it belongs to. A program
// may have several faults, each with a trace that shows it; see [grader.Example]. An edit belongs to the first
// fault whose trace it makes pass. The variable belongs to the fault on whose trace it was observed, unless the
// edits show that it has another cause.
func (f Findings) ByFault() ([]grader.Location, *grader.Divergence) {
	var locations []grader.Location
	for _, edit := range f.Edits {
		if len(edit.FixedFaults) > 0 {
			edit.Fault = edit.FixedFaults[0]
		}
		locations = append(locations, edit.Location)
	}
	if f.Divergence == nil {
		return locations, nil
	}
	variable := *f.Divergence
	corrects := func(edit Edit) bool { return edit.CorrectsVariable }
	sameFault := slices.DeleteFunc(slices.Clone(f.Edits), func(edit Edit) bool { return !slices.Contains(edit.FixedFaults, variable.Fault) })
	switch {
	case len(sameFault) > 0 && !slices.ContainsFunc(sameFault, corrects):
		return locations, nil // the trace passes although the variable stays wrong
	case len(sameFault) == 0 && slices.ContainsFunc(f.Edits, corrects):
		variable.Fault = "" // the trace fails although the variable is right
	}
	for _, line := range f.Assignments {
		line.Fault = variable.Fault
		locations = append(locations, line)
	}
	return locations, &variable
}
