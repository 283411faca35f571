package cases

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// withAdvice turns the problems found in the given case files into an error. A nil element of files stands for a file that
// could not be parsed. If every file was parsed, all problems are expected replies that differ from the reference's. The
// author may then have produced the replies with a solution that follows other rules, so the error adds advice for that
// situation, and names any mistake that reproduces the replies.
func (t *Track) withAdvice(problems Problems, files []*caseFile) error {
	if slices.Contains(files, nil) {
		return problems.orNil()
	}
	advice := []string{"The rules of a track are fixed, because every explanation rests on them; `" +
		suggest.Command("handout --track %s", t.ID) +
		"` states them. If these replies come from a solution with other rules, change that solution or leave out these cases."}
	save := suggest.Example("expect --track %s --inline FILE -o FILE", t.ID)
	if IsOutputFile(problems[0].File) {
		save = suggest.Example("expect --track %s NAME.in -o NAME.out", t.ID)
	}
	advice = append(advice, "If you have edited a trace, `"+save+"` saves its new replies.")
	allowed, named := t.mistakesBehind(files)
	switch {
	case len(allowed) > 0:
		advice = append(advice, reproduces(allowed)+" The dialect allows that, so no case may depend on it; leave out these cases.")
	case len(named) > 0:
		advice = append(advice, reproduces(named)+" `"+suggest.Command("mistakes --track %s %s", t.ID, named[0])+"` describes it.")
		if t.Dialects != nil {
			advice = append(advice, "To accept programs with either rule, list it under open.allow in a dialect file (see docs/students/course.md), "+
				"and leave out the cases that depend on it.")
		}
	}
	return fmt.Errorf("%w\n%s", problems.orNil(), strings.Join(advice, "\n"))
}

// reproduces returns a sentence which says that the mistake ids[0] reproduces all the replies in the user's cases. Any
// further ids are mentioned in parentheses.
func reproduces(ids []string) string {
	const maxOthers = 3
	sentence := "The mistake " + ids[0] + " reproduces all the replies in the given cases"
	others := ids[1:]
	if len(others) > maxOthers {
		others = append(slices.Clip(others[:maxOthers]), fmt.Sprintf("%d more", len(others)-maxOthers))
	}
	switch len(others) {
	case 0:
		return sentence + "."
	case 1:
		return sentence + " (as does " + others[0] + ")."
	default:
		return sentence + " (as do " + textfmt.JoinAnd(others) + ")."
	}
}

// mistakesBehind returns the ids of the mistakes with which a program would print exactly the expected replies in all the
// files. allowed lists such mistakes among the alternative rules that the dialect accepts, and named lists those in the
// catalogue.
func (t *Track) mistakesBehind(files []*caseFile) (allowed, named []string) {
	add := func(ids []string, mutation reference.Mutation) []string {
		id, mutant := t.Metadata(mutation.Entry).ID, t.NewSimulator(mutation)
		if slices.Contains(ids, id) || slices.ContainsFunc(files, func(f *caseFile) bool { return !f.isReproducedBy(mutant) }) {
			return ids
		}
		return append(ids, id)
	}
	if t.Open != nil {
		for _, choice := range t.Open.Choices {
			allowed = add(allowed, choice)
		}
	}
	for entry := range t.Catalogue {
		for variant := range t.Variants[entry] {
			named = add(named, reference.Mutation{Entry: entry, Variant: variant})
		}
	}
	return allowed, named
}

// isReproducedBy reports whether a simulated program prints the expected replies that the file's author wrote. It stops at
// the first difference, which saves time on a long trace, because most wrong programs differ early.
func (f *caseFile) isReproducedBy(simulator reference.Simulator) bool {
	printed := 0
	for i, reply := range f.trace.Play(simulator) {
		lines := f.trace.linesOf(reply)
		same := len(f.outputs) > 0 || f.trace.Steps[i].CheckReplies(f.path, lines) == nil
		for _, output := range f.outputs {
			rest := output.lines[printed:]
			same = same && slices.Equal(lines, rest[:min(len(lines), len(rest))])
		}
		if !same {
			return false
		}
		printed += len(lines)
	}
	return !slices.ContainsFunc(f.outputs, func(output outputFile) bool { return len(output.lines) > printed })
}
