package mistakesearch

import (
	"strings"

	"isrgrade/reference"
)

// Evidence compares a hypothesis with an alternative hypothesis that removes or replaces one of its
// mutations, called the candidate. In each run, it looks at the first line for which the two predict
// different output. For counts the runs in which the program agrees with the hypothesis on that
// line, Against counts the runs in which it agrees with the alternative, and Neither
// counts the rest. A run is not counted if the program departs from both predictions at an earlier line.
type Evidence struct {
	For, Against, Neither int
}

// Weigh returns the evidence for mutation i of h. The first element compares h with the same hypothesis
// without that mutation. The others compare it with each hypothesis that has a similar mistake in the
// mutation's place.
func (t *Track) Weigh(h Hypothesis, i int, runs []Observation) []Evidence {
	return t.weigh(h, runs, append([]Hypothesis{h.Without(i)}, t.alternativesTo(h, i)...))
}

// WeighAgainstOmitting returns the evidence for mutation i of h, compared only with omitting that mutation.
func (t *Track) WeighAgainstOmitting(h Hypothesis, i int, runs []Observation) Evidence {
	return t.weigh(h, runs, []Hypothesis{h.Without(i)})[0]
}

func (t *Track) weigh(h Hypothesis, runs []Observation, alternatives []Hypothesis) []Evidence {
	programs := make([]Program, len(alternatives))
	for k := range alternatives {
		programs[k] = t.Program(alternatives[k])
	}
	evidence := make([]Evidence, len(alternatives))
	program := t.Program(h)
	predictions := make([]prediction, len(runs))
	for r := range runs {
		lines := linesOf(program, runs[r].Trace)
		predictions[r] = prediction{run: &runs[r], lines: lines, matched: runs[r].matchingLines(lines)}
	}
	unreliable := unreliableField(predictions)
	for _, p := range predictions {
		for k, alternative := range programs {
			p.compare(alternative, unreliable, &evidence[k])
		}
	}
	return evidence
}

// A prediction holds a run of the program and the output that a hypothesis predicts for it. The field matched counts the
// lines at the start on which the two agree.
type prediction struct {
	run     *Observation
	lines   []reference.Line
	matched int
}

// compare adds this run to the evidence for the hypothesis against one alternative.
func (p *prediction) compare(alternative Program, unreliable string, evidence *Evidence) {
	at, other := divergence(alternative, p.run.Trace, p.lines)
	switch {
	case at == noDivergence || at > p.matched || at == len(p.run.Printed) && p.run.Cut:
		// This run is no evidence: the two hypotheses predict the same output, or the program departed from both or was cut
		// short before the line at which they differ.
	case at < p.matched:
		evidence.For++
	default:
		printed := ""
		if at < len(p.run.Printed) {
			printed = p.run.Printed[at]
		}
		evidence.addLine(p.textAt(at), p.text(other), printed, unreliable)
	}
}

// addLine adds one printed line to the evidence. Only the values in which the predictions of the
// hypothesis and of the alternative differ are considered. If some of those values support the candidate
// and others contradict it, addLine ignores the unreliable field, the one that the program nearly always gets wrong.
func (e *Evidence) addLine(byHypothesis, byAlternative, printed, unreliable string) {
	supports, contradicts := votes(byHypothesis, byAlternative, printed, "")
	if supports && contradicts {
		supports, contradicts = votes(byHypothesis, byAlternative, printed, unreliable)
	}
	switch {
	case supports == contradicts:
		e.Neither++
	case supports:
		e.For++
	default:
		e.Against++
	}
}

// votes compares a printed line with the lines that a hypothesis and its alternative predict, considering only the values in
// which the predictions differ. It reports whether any of these agrees with the hypothesis, and whether any does not. Values
// of the field named ignored do not count.
func votes(byHypothesis, byAlternative, printed, ignored string) (supports, contradicts bool) {
	got := values(printed)
	for value, predicted := range differingValues(byHypothesis, byAlternative) {
		if ignored == "" || !strings.HasPrefix(value, ignored+"=") {
			supports, contradicts = supports || got[value] == predicted, contradicts || got[value] != predicted
		}
	}
	return supports, contradicts
}

// textAt returns a predicted line as text, or "" if there is none.
func (p *prediction) textAt(at int) string {
	if at >= len(p.lines) {
		return ""
	}
	return p.text(&p.lines[at])
}

func (p *prediction) text(line *reference.Line) string {
	if line == nil {
		return ""
	}
	return string(AppendText(nil, p.run.Trace, line))
}

// values returns the set of name=value pairs in a line, with one pair per element of a list.
func values(line string) map[string]bool {
	all := map[string]bool{}
	for word := range strings.FieldsSeq(line) {
		name, list, _ := strings.Cut(word, "=")
		for value := range strings.SplitSeq(list, ",") {
			all[name+"="+value] = true
		}
	}
	return all
}

// differingValues returns the values that occur in only one of two lines. A value maps to true if it occurs
// in the first line, and to false if it occurs in the second.
func differingValues(first, second string) map[string]bool {
	a, b := values(first), values(second)
	differ := map[string]bool{}
	for value := range a {
		if !b[value] {
			differ[value] = true
		}
	}
	for value := range b {
		if !a[value] {
			differ[value] = false
		}
	}
	return differ
}
