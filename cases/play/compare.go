package play

import "slices"

// ComparedLine is a line of the right answer to a question, with the user's line for it.
type ComparedLine struct {
	Expected []MarkedWord `json:"expected"` // empty if the user's line is an extra one
	Given    []MarkedWord `json:"given"`    // empty if the user has left the line out
	Right    bool         `json:"right"`
}

// MarkedWord is a word of a [ComparedLine].
type MarkedWord struct {
	Text    string `json:"text"`
	Differs bool   `json:"differs"` // whether the other line lacks the word
}

// compareLines pairs the lines of two answers in their order. Where one answer has more lines than the other, it
// skips some of them, so that a missing or extra line does not make the following ones look wrong.
func compareLines(expected, given [][]word) []ComparedLine {
	var all []ComparedLine
	for len(expected) > 0 || len(given) > 0 {
		var right, typed []word
		switch {
		case isSurplus(expected, given):
			right, expected = expected[0], expected[1:]
		case isSurplus(given, expected):
			typed, given = given[0], given[1:]
		default:
			right, expected = expected[0], expected[1:]
			typed, given = given[0], given[1:]
		}
		all = append(all, ComparedLine{
			Expected: markWords(right, typed), Given: markWords(typed, right),
			Right: normalLine(right) == normalLine(typed),
		})
	}
	return all
}

// isSurplus reports whether the first of the lines has no partner among the others. That is so if there are fewer of
// those, and the first of them is more like a later line.
func isSurplus(lines, others [][]word) bool {
	if len(lines) <= len(others) {
		return false
	}
	if len(others) == 0 {
		return true
	}
	shared := sharedWords(lines[0], others[0])
	isCloser := func(later []word) bool { return sharedWords(later, others[0]) > shared }
	return slices.ContainsFunc(lines[1:len(lines)-len(others)+1], isCloser)
}

func sharedWords(line, other []word) int {
	shared := 0
	for _, w := range line {
		if w.normal != "" && !lacks(other, w) {
			shared++
		}
	}
	return shared
}

// markWords marks the words of a line that the other line lacks.
func markWords(line, other []word) []MarkedWord {
	marked := []MarkedWord{}
	for _, w := range line {
		marked = append(marked, MarkedWord{w.typed, lacks(other, w)})
	}
	return marked
}

// lacks reports whether a line lacks a word. No line lacks the time of the command, since that may be omitted.
func lacks(line []word, w word) bool {
	return w.normal != "" && !slices.ContainsFunc(line, func(own word) bool { return own.normal == w.normal })
}
