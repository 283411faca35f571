// Package tolerant reads replies whose format is wrong: with a prompt before them, in another letter case, with other
// separators, or with a misspelled word. It never sees the expected output, so it cannot favor a right value.
//
// No case passes by such a reading. It serves the diagnosis, and the score that a program would get without its fault.
package tolerant

import (
	"slices"
	"strings"

	"isrgrade/reference"
)

// TimeLabel is the label of the field with which every reply begins.
const TimeLabel = "t"

// A Line is a line of output, read as the kind of reply that it resembles most.
type Line struct {
	Labels int // how many of the reply's labels and keywords the line has, including that of the time
	// Values holds the fields that could be read, by label. Both are written as in the handout.
	Values map[string]string
	// Reply is the whole line in the handout's format, or "" if a field is missing or cannot be read.
	Reply string
}

// Read reads a line that holds at most one reply.
func Read(model *reference.Model, text string) Line {
	word := model.Word
	// A dialect may print values without labels, so a line that is valid in it is read from its translation.
	if handout, ok := model.ReadReply(strings.TrimSpace(text)); ok {
		text = handout
		word = func(label string) string { return label }
	}
	words := wordsOf(text)
	var best Line
	for _, shape := range model.Grammar.Replies {
		line := readAs(groupsOf(shape), text, words, word)
		if _, fits := model.Grammar.Fit(line.Reply); fits {
			return line
		}
		if line.Labels > best.Labels {
			best = Line{Labels: line.Labels, Values: line.Values}
		}
	}
	return best
}

// Replies returns the replies in a line, in the handout's format. There are several if the line ends are missing. It
// returns nil unless it can read all of them.
func Replies(model *reference.Model, text string) []string {
	if reply := Read(model, text).Reply; reply != "" {
		return []string{reply}
	}
	start := model.Word(TimeLabel) + "="
	var replies []string
	parts := strings.Split(text, start)[1:] // the first part is a prompt, or empty
	for i, part := range parts {
		if _, isTime := readNumber(trim(part)); isTime && i+1 < len(parts) && strings.HasPrefix(parts[i+1], part) {
			continue // the time is printed twice
		}
		reply := Read(model, start+part).Reply
		if reply == "" {
			return nil
		}
		replies = append(replies, reply)
	}
	return replies
}

// Likeness returns how much a line resembles a reply, from 0 to 1. That is the largest share that it has of the labels
// of one kind of reply, in any letter case.
func Likeness(model *reference.Model, text string) (share float64) {
	words := wordsOf(text)
	for _, shape := range model.Grammar.Replies {
		labeled := groupsOf(shape)[1:]
		found := 0
		for _, g := range labeled {
			if slices.ContainsFunc(words, isLabel(model.Word(g[0].Label))) {
				found++
			}
		}
		share = max(share, float64(found)/float64(max(1, len(labeled))))
	}
	return share
}

// A group is a field with a label or a keyword, followed by the fields that have neither.
type group []reference.Arg

func groupsOf(shape reference.Shape) []group {
	groups := []group{{{Label: TimeLabel, Kind: reference.Millis}}}
	for _, field := range shape.Fields {
		if field.Label != "" {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], field)
	}
	return groups
}

// readAs reads a line as one kind of reply. The function word translates the handout's words to those of the line.
func readAs(groups []group, text string, words []span, word func(string) string) Line {
	labels := findLabels(groups, text, words, word)
	line := Line{Labels: len(labels), Values: map[string]string{}}
	var parts []string
	for i, g := range groups {
		label, found := labels[i]
		if !found && i > 0 { // only the time may lack its label, at the start of the line
			continue
		}
		end := len(text)
		for other, next := range labels {
			if other != i && next.start >= label.end {
				end = min(end, next.start)
			}
		}
		value, ok := g.read(text[label.end:end], word)
		switch {
		case !ok:
		case g[0].Kind == reference.Keyword:
			parts = append(parts, g[0].Label+value)
		default:
			line.Values[g[0].Label] = value
			parts = append(parts, g[0].Label+"="+value)
		}
	}
	if len(parts) == len(groups) {
		line.Reply = strings.Join(parts, " ")
	}
	return line
}

// findLabels returns where the label of each group is, by the group's index. It takes the first place, so that a
// second candidate for a value ends up in another value, which then cannot be read.
func findLabels(groups []group, text string, words []span, word func(string) string) map[int]span {
	labels := map[int]span{}
	unused := slices.Clone(words)
	var missing []int
	for i, g := range groups {
		at := slices.IndexFunc(unused, isLabel(word(g[0].Label)))
		if at < 0 {
			missing = append(missing, i)
			continue
		}
		labels[i] = unused[at]
		unused = slices.Delete(unused, at, at+1)
	}
	if len(missing) != 1 {
		return labels
	}
	// One label may have another name if at least three others show the kind of reply, and otherwise a slip of the pen.
	lacking := groups[missing[0]][0]
	unused = slices.DeleteFunc(unused, func(w span) bool {
		isRenamed := len(labels) >= 3 && strings.HasPrefix(text[w.end:], "=")
		return !isRenamed && !isMisspelling(w.text, word(lacking.Label))
	})
	if len(unused) == 1 {
		labels[missing[0]] = unused[0]
	}
	return labels
}

// A span is a run of letters and underscores in a line.
type span struct {
	text       string
	start, end int
}

func wordsOf(text string) (words []span) {
	for at := 0; at < len(text); at++ {
		start := at
		for at < len(text) && (isLetter(rune(text[at])) || text[at] == '_') {
			at++
		}
		if at > start {
			words = append(words, span{text[start:at], start, at})
		}
	}
	return words
}

func isLetter(r rune) bool { return 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' }

func isLabel(label string) func(span) bool {
	if words := wordsOf(label); len(words) > 0 { // a dialect's label may have other characters too
		label = words[0].text
	}
	return func(w span) bool { return strings.EqualFold(w.text, label) }
}
