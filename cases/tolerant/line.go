package tolerant

import (
	"slices"
	"strings"

	"isrgrade/reference"
)

// timeLabel is the label of the field with which every reply begins.
const timeLabel = "t"

// readLine reads a line of output. It returns several replies if the line ends between them are missing. A line that is
// no reply is returned as an incomplete one, which resembles a reply little or not at all.
func readLine(model *reference.Model, text string) []Reply {
	whole := readReply(model, text)
	start := model.Word(timeLabel) + "="
	if whole.IsComplete || strings.LastIndex(text, start) <= 0 {
		return []Reply{whole}
	}
	parts := strings.Split(text, start)
	prompt := parts[0]
	var replies []Reply
	for _, part := range parts[1:] {
		reply := readReply(model, start+part)
		if reply.likeness < allLabels {
			prompt += start + part
			continue
		}
		reply.addPrompt(prompt)
		prompt = ""
		replies = append(replies, reply)
	}
	if len(replies) == 0 || prompt != "" {
		return []Reply{whole}
	}
	for i := range replies[1:] {
		replies[i].Faults = append(replies[i].Faults, Fault{Kind: MissingNewline, Text: replies[i].Printed})
	}
	return replies
}

// readReply reads a text that holds at most one reply, as the kind of reply that it resembles most.
func readReply(model *reference.Model, text string) Reply {
	if reply, ok := readWellFormed(model, text); ok {
		return reply
	}
	words := wordsOf(text)
	best := Reply{Printed: text}
	for shape := range model.Grammar.Replies {
		reply := readAs(model, shape, text, words)
		if reply.IsComplete {
			return reply
		}
		if reply.likeness > best.likeness {
			best = reply
		}
	}
	// A dialect may print values without labels, so only its own parser can find the reply after a prompt.
	const maxReplyBytes = 200
	for at := max(1, len(text)-maxReplyBytes); model.Dialect != nil && at < len(text); at++ {
		if !strings.Contains(promptEnds, text[at-1:at]) || strings.ContainsAny(text[:at], "0123456789") {
			continue
		}
		if reply, ok := readWellFormed(model, text[at:]); ok {
			reply.addPrompt(text[:at])
			return reply
		}
	}
	return best
}

func readWellFormed(model *reference.Model, text string) (Reply, bool) {
	handout, ok := model.ReadReply(strings.TrimRight(text, " \t\r"))
	if !ok {
		return Reply{}, false
	}
	fitted, ok := model.Grammar.Fit(handout)
	return Reply{Printed: text, Text: handout, IsComplete: true, shape: fitted.Shape, likeness: complete}, ok
}

// A group is a field with a label or a keyword, followed by the fields that have neither.
type group []reference.Arg

func groupsOf(shape reference.Shape) []group {
	groups := []group{{{Label: timeLabel, Kind: reference.Millis}}}
	for _, field := range shape.Fields {
		if field.Label != "" {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], field)
	}
	return groups
}

// A field is the part of a line from one label to the next.
type field struct {
	label   string // as the dialect names it
	printed string // "" if the line lacks the field
	text    string // in the handout's format; "" if the value cannot be read
}

// readAs reads a text as one kind of reply.
func readAs(model *reference.Model, shape int, text string, words []span) Reply {
	groups := groupsOf(model.Grammar.Replies[shape])
	labels := findLabels(groups, text, words, model.Word)
	if len(labels) == 0 {
		return Reply{Printed: text}
	}
	start := labels[0].start
	var fields []field
	var parts []string
	for i, g := range groups {
		f := field{label: model.Word(g[0].Label)}
		// Only the time may lack its label, at the start of the line.
		if label, found := labels[i]; found || i == 0 {
			start = min(start, label.start)
			end := endOfField(labels, i, len(text))
			f.printed = strings.TrimSuffix(text[label.start:end], " ")
			f.text = g.readField(text[label.end:end], model.Word)
		}
		fields = append(fields, f)
		if f.text != "" {
			parts = append(parts, f.text)
		}
	}
	reply := Reply{Printed: text[start:], Text: strings.Join(parts, " "), shape: shape}
	if _, fits := model.Grammar.Fit(reply.Text); fits && len(parts) == len(groups) {
		reply.IsComplete = true
		reply.likeness = complete
		reply.Faults = formatFaults(reply.Printed, model.InDialect(reply.Text), fields)
	} else {
		reply.likeness = likenessOf(fields, start == 0)
		reply.Faults = []Fault{whyIncomplete(reply.Printed, fields)}
	}
	reply.addPrompt(text[:start])
	return reply
}

// endOfField returns where the next label begins after that of the given group, or else the end of the text.
func endOfField(labels map[int]span, group, end int) int {
	for other, next := range labels {
		if other != group && next.start >= labels[group].end {
			end = min(end, next.start)
		}
	}
	return end
}

// readField returns a group in the handout's format, given the text after its label, or "" if it cannot be read.
func (g group) readField(text string, word func(string) string) string {
	value, ok := g.read(text, word)
	switch {
	case !ok:
		return ""
	case g[0].Kind == reference.Keyword:
		return g[0].Label + value
	}
	return g[0].Label + "=" + value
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
