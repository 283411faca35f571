package trial

import (
	"slices"

	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// maxAligned limits how many lines of the expected and of the printed output are aligned with each other. It is more than any
// one command prints.
const maxAligned = 120

// An outputLine is a line of the expected or the printed output, parsed so that the two outputs can be aligned.
type outputLine struct {
	text    string // the line after normalization, such as the removal of trailing blanks
	printed string
	reply   *reference.Fitted // nil if the line is no reply
	name    string            // the name of the kind of reply, as in the grammar
	id      string            // the request or broker that the reply is about, or ""
}

func (f replyFormat) outputLines(normalized, printed []string) []outputLine {
	lines := make([]outputLine, min(len(normalized), maxAligned))
	for i := range lines {
		line := &lines[i]
		line.text, line.printed = normalized[i], printed[i]
		_, reply, isReply := f.parse(line.text)
		if !isReply {
			continue
		}
		line.reply, line.name = &reply, f.model.Grammar.Replies[reply.Shape].Name
		// The first value of a reply is its time. Without a second value, the reply names no request or broker.
		if len(reply.Values) < 2 {
			continue
		}
		first := reply.Values[1]
		if first.Name == line.name || first.Arg.Label == "" && first.Arg.Kind == reference.Broker {
			line.id = first.Text
		}
	}
	return lines
}

// wrongValues returns the positions of the values in which two replies of the same shape differ.
func wrongValues(want, got outputLine) []int {
	var positions []int
	for i, value := range want.reply.Values {
		if value.Text != got.reply.Values[i].Text {
			positions = append(positions, i)
		}
	}
	return positions
}

// These are the costs in the edit distance between the expected and the printed output. A missing or extra line costs gapCost.
// Pairing two unequal replies about the same request or broker costs pairCost, plus valueCost for each wrong value. Pairing
// lines that are only loosely related costs looseCost, and unrelated ones impossibleCost. A block of reordered lines costs
// orderCost. The values make it cheaper to pair related lines, or to reorder some, than to call one line missing and another
// extra.
const (
	gapCost        = 100
	pairCost       = 100
	valueCost      = 10
	orderCost      = 150
	looseCost      = 190
	impossibleCost = 3 * gapCost
)

// costOfPair returns the cost of aligning a printed line with an expected one, that is, of assuming that the program meant to
// print want when it printed got.
func costOfPair(want, got outputLine) int {
	switch {
	case want.text == got.text:
		return 0
	case want.reply == nil || got.reply == nil:
		return looseCost
	case want.name != got.name:
		return impossibleCost
	case want.reply.Shape != got.reply.Shape && want.id == got.id:
		return looseCost
	case want.reply.Shape != got.reply.Shape:
		return impossibleCost
	}
	wrong := len(wrongValues(want, got))
	switch {
	case want.id == got.id:
		return pairCost + valueCost*wrong
	case wrong == 1: // the lines differ only in the request or broker that they are about
		return looseCost
	}
	return impossibleCost
}

// firstDifferenceKind returns the kind of the first difference in the cheapest alignment of two outputs, whose first lines differ.
// It computes their edit distance.
func firstDifferenceKind(want, got []outputLine) string {
	switch {
	case len(got) == 0:
		return result.DifferenceMissing
	case len(want) == 0:
		return result.DifferenceExtra
	}
	// cost[i][k] is the cost of aligning want[i:] with got[k:].
	cost := make([][]int, len(want)+1)
	for i := len(want); i >= 0; i-- {
		cost[i] = make([]int, len(got)+1)
		for k := len(got); k >= 0; k-- {
			if i == len(want) || k == len(got) {
				cost[i][k] = gapCost * (len(want) - i + len(got) - k)
				continue
			}
			cost[i][k] = min(cost[i+1][k+1]+costOfPair(want[i], got[k]), cost[i+1][k]+gapCost, cost[i][k+1]+gapCost)
		}
	}
	if n := reordered(want, got); n > 0 && orderCost+cost[n][n] <= cost[0][0] {
		return result.DifferenceOrder
	}
	// The cheapest alignment may call a line missing although the program prints it a little later, with other values. That
	// would mislead, so a line counts as missing or extra only if the other output has too few lines with its subject and
	// time.
	mayBeMissing, mayBeExtra := !hasCounterpart(want, got), !hasCounterpart(got, want)
	kind, least := result.DifferenceValue, cost[1][1]+costOfPair(want[0], got[0])
	if mayBeMissing && cost[1][0]+gapCost < least {
		kind, least = result.DifferenceMissing, cost[1][0]+gapCost
	}
	if mayBeExtra && cost[0][1]+gapCost < least {
		kind = result.DifferenceExtra
	}
	if kind != result.DifferenceValue || costOfPair(want[0], got[0]) < impossibleCost {
		return kind
	}
	// The two first lines are unrelated, so their difference cannot be called a wrong value.
	switch {
	case mayBeMissing:
		return result.DifferenceMissing
	case mayBeExtra:
		return result.DifferenceExtra
	}
	return result.DifferenceOrder
}

// hasSubjectOf reports whether two lines are the same kind of reply about the same request or broker.
func (l outputLine) hasSubjectOf(other outputLine) bool {
	return l.reply != nil && other.reply != nil && l.name == other.name && l.id == other.id
}

// isVersionOf reports whether two lines are the same kind of reply, about the same request or broker, at the same time. A
// reader would regard them as the same line, even if other values differ.
func (l outputLine) isVersionOf(other outputLine) bool {
	return l.hasSubjectOf(other) && l.time() == other.time()
}

// hasCounterpart reports whether lines[0] has a counterpart in the other output. It counts the replies with the same subject and
// time as lines[0] (see [outputLine.isVersionOf]), and requires other to have at least as many as lines has.
func hasCounterpart(lines, other []outputLine) bool {
	first := lines[0]
	// If other was cut off at maxAligned among the lines with this time, the count would be incomplete.
	if first.reply == nil || len(other) == maxAligned && other[maxAligned-1].time() == first.time() {
		return false
	}
	return countLines(other, first.isVersionOf) >= countLines(lines, first.isVersionOf)
}

func countLines(lines []outputLine, matches func(outputLine) bool) int {
	return len(lists.Filter(lines, matches))
}

// outOfOrder is for outputs whose first lines are in the wrong order. It returns how many lines from the start of each output
// a report must show to make that visible.
func outOfOrder(want, got []outputLine) int {
	if count := reordered(want, got); count > 0 {
		return count
	}
	// The outputs differ in values as well as in order. Include enough lines that the first line of each output has its
	// counterpart in the other.
	return 1 + max(slices.IndexFunc(got, want[0].isVersionOf), slices.IndexFunc(want, got[0].isVersionOf))
}

// reordered returns the smallest n for which the first n lines of both outputs are the same apart from their order, or 0 if
// there is no such n.
func reordered(want, got []outputLine) int {
	var wanted, printed []string
	for i := range min(len(want), len(got)) {
		wanted, printed = append(wanted, want[i].text), append(printed, got[i].text)
		slices.Sort(wanted)
		slices.Sort(printed)
		if slices.Equal(wanted, printed) {
			return i + 1
		}
	}
	return 0
}
