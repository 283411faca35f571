package diagnosis

import (
	"strings"

	"isrgrade/reference"
)

// Evidence compares a hypothesis with an alternative hypothesis that removes or replaces one of its
// mutations, called the candidate. In each run, it looks at the first line for which the two predict
// different output. The field For counts the runs in which the program agrees with the hypothesis on that
// line, the field Against counts the runs in which it agrees with the alternative, and the field Neither
// counts the rest. A run is not counted if the program departs from both predictions at an earlier line.
type Evidence struct {
	For, Against, Neither int
	// SameMistake reports that the alternative is another variant of the candidate.
	SameMistake bool
}

// Weigh returns the evidence for mutation i of set. The first element compares set with the same hypothesis
// without that mutation. The others compare it with each hypothesis that has a similar mistake in the
// mutation's place.
func (t *Track) Weigh(set Hypothesis, i int, runs []Run) []Evidence {
	return t.weigh(set, i, runs, append([]Hypothesis{set.Without(i)}, t.rivals(set, i)...))
}

// Shown returns the first element of what [Track.Weigh] returns, without computing the others.
func (t *Track) Shown(set Hypothesis, i int, runs []Run) Evidence {
	return t.weigh(set, i, runs, []Hypothesis{set.Without(i)})[0]
}

func (t *Track) weigh(set Hypothesis, i int, runs []Run, alternatives []Hypothesis) []Evidence {
	programs := make([]Program, len(alternatives))
	for k := range alternatives {
		programs[k] = t.Program(alternatives[k])
	}
	evidence := make([]Evidence, len(alternatives))
	for k := range alternatives {
		evidence[k].SameMistake = alternatives[k].Has(set[i].Entry)
	}
	program := t.Program(set)
	weighings := make([]weighing, len(runs))
	for r := range runs {
		lines := linesOf(program, runs[r].Trace)
		weighings[r] = weighing{run: &runs[r], lines: lines, same: runs[r].agreeing(lines)}
	}
	blamed := blame(weighings)
	for _, w := range weighings {
		for k, alternative := range programs {
			w.weigh(alternative, blamed, &evidence[k])
		}
	}
	return evidence
}

// A weighing is a run, the lines that the hypothesis predicts, and how many leading lines match.
type weighing struct {
	run   *Run
	lines []reference.Line
	same  int
}

func (w *weighing) weigh(alternative Program, blamed string, evidence *Evidence) {
	at, other := divergence(alternative, w.run.Trace, w.lines)
	switch {
	case at == noDivergence || at > w.same || at == len(w.run.Printed) && w.run.Cut:
	case at < w.same:
		evidence.For++
	default:
		printed := ""
		if at < len(w.run.Printed) {
			printed = w.run.Printed[at]
		}
		evidence.count(w.textAt(at), w.text(other), printed, blamed)
	}
}

// count adds one printed line to the evidence. The first two arguments are the lines that the hypothesis and
// the alternative predict, and only the values in which these lines differ are considered. If some of those
// values support the candidate and others contradict it, count ignores the field named by blamed, which is
// known to be unreliable (see [blame]).
func (e *Evidence) count(with, instead, printed, blamed string) {
	supports, contradicts := votes(with, instead, printed, "")
	if supports && contradicts {
		supports, contradicts = votes(with, instead, printed, blamed)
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

func votes(with, instead, printed, ignored string) (supports, contradicts bool) {
	got := values(printed)
	for value, predicted := range differingValues(with, instead) {
		if ignored == "" || !strings.HasPrefix(value, ignored+"=") {
			supports, contradicts = supports || got[value] == predicted, contradicts || got[value] != predicted
		}
	}
	return supports, contradicts
}

// textAt returns a predicted line as text, or "" if there is none.
func (w *weighing) textAt(at int) string {
	if at >= len(w.lines) {
		return ""
	}
	return w.text(&w.lines[at])
}

func (w *weighing) text(line *reference.Line) string {
	if line == nil {
		return ""
	}
	return string(AppendText(nil, w.run.Trace, line))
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
