package vary

import (
	"bytes"
	"cmp"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/limits"
	"isrgrade/reference"
)

// This file makes edited cases, which detect programs that have memorized the answers. A variation changes only the
// values in a case and keeps its sequence of commands, so a program that recognizes the case by that sequence can still
// pass. An edited case has a different sequence: one command is left out, and another is repeated. It may no longer
// test what the original tests, so it gives no points.

const (
	// Cases with up to shortCase commands are edited first, because an edit changes less of what a short case tests, and
	// its run is cheap. Longer ones serve only a suite that has too few short ones.
	shortCase = 25
	// Cases with more than maxEditedCommands commands are not edited, and at most maxOriginals cases are. This bounds
	// the work for a large suite that an instructor has written.
	maxEditedCommands = 1000
	maxOriginals      = 200
	// maxEditDraws is the number of random edits that are tried on a case before it is skipped. In some tracks most
	// edits give an invalid trace, because the omitted command is needed by a later one, or the repeated command has an
	// id that must be unique.
	maxEditDraws = 40
)

// Edited returns edited cases: copies of the originals in which one command is left out and another is repeated. Each
// has the name and stage of its original. An original for which no acceptable edit is found is skipped. The short cases
// come first, in an order that depends on the seed.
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
	return order[:min(len(order), maxOriginals)]
}

// verbsOf returns the sequence of the commands without their arguments, as a key for a map.
func verbsOf(commands []reference.Command) string {
	verbs := make([]byte, len(commands))
	for i, command := range commands {
		verbs[i] = byte(command.Verb)
	}
	return string(verbs)
}

// edit returns v.original with one random command left out and another repeated, or nil if none of maxEditDraws
// attempts is acceptable. The argument known holds the [verbsOf] keys of the cases that students can see. The result
// must differ from all of these, or a program could have memorized it.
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
		// Parse the edited input again, which rejects it if it breaks the handout's rules for valid input.
		trace, err := v.track.Parse("an edited case", cases.NewTrace(v.track.Model, v.original.Config, commands).Input())
		if err == nil && v.acceptsEdit(trace) {
			return trace
		}
	}
	return nil
}

// acceptsEdit reports whether a valid edited trace tells an honest program from one that has memorized the original.
// Printing nothing, or the original's replies, must fail the trace. An honest program that passes the original must be
// expected to pass it, so the trace must stay within the handout's limits, depend on no unspecified behavior, and
// expose no mistake that the original does not.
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
