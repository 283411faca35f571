package vary

import (
	"bytes"
	"cmp"
	"slices"

	"isrgrade/cases"
	"isrgrade/internal/limits"
	"isrgrade/reference"
)

// A variation keeps its original's sequence of commands, so a table of answers that is keyed on that sequence passes it. An
// edited case has another sequence: one command is left out, and another is repeated. It may test something else than
// its original does, which is why it gives no points.

const (
	// Cases with up to shortCase commands are edited first, because an edit changes less of what a short case tests, and
	// its run is cheap. Longer ones serve only a suite that has too few short ones.
	shortCase = 25
	// maxEditedCommands and maxEditedCases bound the work for a large suite of the instructor's own.
	maxEditedCommands = 1000
	maxEditedCases    = 200
	// maxEditDraws is how many edits of a case are tried. In some tracks most are invalid, because a command may need
	// an earlier one, or have an id that must not recur.
	maxEditDraws = 40
)

// Edited returns an edited case for as many of the originals as it can, with the name and stage of the original. The
// short ones come first, in an order that the seed chooses.
func Edited(track *cases.Track, originals []cases.Case, seed uint64) []cases.Case {
	known := map[string]bool{}
	for _, c := range originals {
		known[verbsOf(c.Trace.Commands())] = true
	}
	mutants := mutantsOf(track)
	var all []cases.Case
	for _, c := range editingOrder(originals, seed) {
		v := varier{Rand: randomFor(seed, "edit "+c.Name), track: track, mutants: mutants, original: c.Trace}
		if trace := v.edit(known); trace != nil {
			all = append(all, cases.Case{Name: c.Name, Stage: c.Stage, Trace: trace})
		}
	}
	return all
}

// editingOrder returns the cases to edit: the short ones in a random order, and then the others by their length.
func editingOrder(originals []cases.Case, seed uint64) []cases.Case {
	order := slices.DeleteFunc(slices.Clone(originals), func(c cases.Case) bool {
		return len(c.Trace.Steps) < 2 || len(c.Trace.Steps) > maxEditedCommands
	})
	random := randomFor(seed, "the order of the edited cases")
	for i := range order {
		k := random.Below(i + 1)
		order[i], order[k] = order[k], order[i]
	}
	slices.SortStableFunc(order, func(a, b cases.Case) int {
		return cmp.Compare(max(len(a.Trace.Steps), shortCase), max(len(b.Trace.Steps), shortCase))
	})
	return order[:min(len(order), maxEditedCases)]
}

// verbsOf returns the sequence of the commands without their arguments, as a key for a map.
func verbsOf(commands []reference.Command) string {
	verbs := make([]byte, len(commands))
	for i, command := range commands {
		verbs[i] = byte(command.Verb)
	}
	return string(verbs)
}

// edit returns the original with one command left out and another repeated, or nil if no draw is accepted. The argument
// known has the sequences of commands that a student has seen.
func (v *varier) edit(known map[string]bool) *cases.Trace {
	v.exposed = v.exposedBy(v.original)
	for range maxEditDraws {
		commands := v.original.Commands()
		omitted := v.Below(len(commands))
		commands = slices.Delete(commands, omitted, omitted+1)
		repeated := v.Below(len(commands))
		commands = slices.Insert(commands, repeated, commands[repeated])
		if known[verbsOf(commands)] {
			continue
		}
		// Parsing checks what the handout promises about the input.
		trace, err := v.track.Parse("an edited case", cases.NewTrace(v.track.Model, v.original.Config, commands).Input())
		if err == nil && v.acceptsEdit(trace) {
			return trace
		}
	}
	return nil
}

// acceptsEdit reports whether a program that passes the original by computing its replies can be expected to pass a valid
// trace too, whereas one that prints the original's replies, or nothing, fails it.
func (v *varier) acceptsEdit(trace *cases.Trace) bool {
	output := trace.Output()
	if len(output) == 0 || bytes.Equal(output, v.original.Output()) || !v.track.Open.Fair(trace) || limits.Exceeded(v.track.ID, trace) != nil {
		return false
	}
	for m, isExposed := range v.exposedBy(trace) {
		if isExposed && !v.exposed[m] {
			return false
		}
	}
	return true
}
