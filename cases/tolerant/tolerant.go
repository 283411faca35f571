// Package tolerant reads a program's output even if its format is wrong. [Read] returns the replies, and the faults of
// output that it had to overlook. It never sees the expected values, so it cannot favor a right one.
//
// No case passes by such a reading. It serves the hints, the diagnosis, the check of single rules, and the score that a
// program would get without its faults of output.
package tolerant

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Printed is what a run of a program has left behind.
type Printed struct {
	Stdout, Stderr []byte
	ExitStatus     int
}

// Output is the output of one run, as far as it can be read.
type Output struct {
	Replies []Reply
	// Skipped has the [Outline] of each line that is no reply. Its value is true if such a line resembles a reply.
	Skipped map[string]bool
	// IsAmbiguous is set if a skipped line holds a whole reply.
	IsAmbiguous bool

	faults []Fault // the first of each kind that belongs to no reply
}

// A Reply is a part of the output that is meant as one reply.
type Reply struct {
	Line    int    // the index of the line on which it begins
	Printed string // without a prompt; the lines of a reply that has several are joined by blanks
	// Text is the reply in the handout's format. Unless IsComplete is set, it has only the fields that could be read.
	Text       string
	IsComplete bool
	Faults     []Fault

	shape    int // the index in Grammar.Replies
	likeness likeness
}

// Value returns the value of a field, and whether it could be read. Both are written as in the handout.
func (r Reply) Value(label string) (value string, ok bool) {
	_, rest, ok := strings.Cut(" "+r.Text, " "+label+"=")
	value, _, _ = strings.Cut(rest, " ")
	return value, ok
}

// The limits beyond which output is not read. They allow for many debug prints for each command.
const (
	maxOutputBytes     = 2 << 20
	maxLinesPerCommand = 200
	maxFurtherLines    = 2000
	maxOutlines        = 100
)

// Read reads what a program printed for a trace to which a right program gives the wanted number of replies. It returns
// nil for a flood of output.
func Read(trace *cases.Trace, wanted int, printed Printed) *Output {
	if len(printed.Stdout) == 0 && len(printed.Stderr) > 0 && printed.ExitStatus == 0 {
		o := Read(trace, wanted, Printed{Stdout: printed.Stderr})
		if o != nil && slices.ContainsFunc(o.Replies, func(r Reply) bool { return r.likeness == complete }) {
			o.faults = []Fault{{Kind: WrongStream}} // standard error is the right place for the other lines
			return o
		}
	}
	text := printed.Stdout
	if len(text) > maxOutputBytes ||
		bytes.Count(text, []byte("\n")) > maxLinesPerCommand*len(trace.Steps)+maxFurtherLines {
		return nil
	}
	var lines []string
	for line := range bytes.Lines(text) {
		lines = append(lines, string(bytes.TrimSuffix(line, []byte("\n"))))
	}
	if dialect := trace.Model.Dialect; dialect != nil { // a dialect may ignore empty lines at the end
		lines = lines[:len(slices.Collect(bytes.Lines(dialect.TrimOutput(text))))]
	}
	o := &Output{Skipped: map[string]bool{}}
	candidates := readLines(trace.Model, lines)
	least := minLikeness(candidates, wanted)
	for i, candidate := range candidates {
		if candidate.likeness >= least {
			candidate.separateBrokers(trace)
			o.Replies = append(o.Replies, candidate)
			continue
		}
		isUnterminated := i == len(candidates)-1 && !bytes.HasSuffix(text, []byte("\n"))
		o.skip(candidate, lines[candidate.Line], isUnterminated)
	}
	o.dropUnasked(trace)
	o.dropRepeat(trace, wanted)
	if printed.ExitStatus != 0 {
		o.addFault(Fault{Kind: ExitStatus, Line: len(lines)})
	}
	return o
}

// readLines reads each line as if it were meant as a reply.
func readLines(model *reference.Model, lines []string) (all []Reply) {
	for at := 0; at < len(lines); {
		replies, count := readLine(model, lines[at]), 1
		if len(replies) == 1 && replies[0].mayContinue(model) {
			replies[0], count = withNextLines(model, replies[0], lines[at:])
		}
		if last := len(all) - 1; last >= 0 && replies[0].takeStray(model, all[last]) {
			all = all[:last]
		}
		for _, reply := range replies {
			reply.Line = at
			for i := range reply.Faults {
				reply.Faults[i].Line = at
			}
			all = append(all, reply)
		}
		at += count
	}
	return all
}

// mayContinue reports whether the next lines may hold more of the reply. What was read as its last field under another
// name may be debug text.
func (r Reply) mayContinue(model *reference.Model) bool {
	if !r.IsComplete {
		return true
	}
	return len(r.Faults) > 0 && !slices.ContainsFunc(wordsOf(r.Printed), isLabel(model.Word(r.lastLabel(model))))
}

func (r Reply) lastLabel(model *reference.Model) string {
	groups := groupsOf(model.Grammar.Replies[r.shape])
	return groups[len(groups)-1][0].Label
}

// withNextLines completes the reply that lines[0] begins, if the next lines hold its other fields. It also returns the
// number of its lines.
func withNextLines(model *reference.Model, begun Reply, lines []string) (Reply, int) {
	const maxBytes, maxLines = 200, 12
	start := model.Word(timeLabel) + "="
	text := lines[0]
	for n := 1; n < min(len(lines), maxLines) && len(text) <= maxBytes; n++ {
		if !strings.HasPrefix(text, start) || strings.HasPrefix(lines[n], start) {
			break
		}
		text = strings.TrimSuffix(text, "\r") + " " + strings.TrimLeft(lines[n], " ")
		reply := readReply(model, text)
		// A debug print inside a reply ends the line, and spoils the value before it.
		label := reply.lastLabel(model)
		_, isEnded := reply.Value(label)
		if isEnded && reply.likeness == allLabels && strings.Contains(lines[n], model.Word(label)+"=") &&
			!strings.Contains(lines[0], model.Word(label)+"=") {
			return reply, n + 1
		}
		if reply.IsComplete && !begun.IsComplete {
			split := Fault{Kind: Separator, Text: strings.Join(lines[:n+1], `\n`), Want: model.InDialect(reply.Text)}
			reply.Faults = []Fault{split}
			return reply, n + 1
		}
	}
	return begun, 1
}

// takeStray reports whether the line before the reply holds just the value that cannot be read in it, and records that
// line. This happens if a function prints a value instead of returning it.
func (r *Reply) takeStray(model *reference.Model, before Reply) bool {
	stray := strings.TrimSpace(before.Printed)
	if r.likeness != allLabels || r.Faults[0].Field == "" || before.likeness != unlike || stray == "" {
		return false
	}
	fault := &r.Faults[0]
	if !readReply(model, strings.Replace(r.Printed, fault.Field, fault.Labels[0]+"="+stray, 1)).IsComplete {
		return false
	}
	fault.Stray = stray
	return true
}

// skip records a line that is no reply.
func (o *Output) skip(read Reply, line string, isUnterminated bool) {
	if read.IsComplete {
		o.IsAmbiguous = true
	} else if len(o.Skipped) < maxOutlines {
		o.Skipped[Outline(read.Printed)] = read.likeness >= maxLabels
	}
	fault := Fault{Kind: ExtraLine, Line: read.Line, Text: strings.TrimSpace(line)}
	if isUnterminated && (o.Has(Prompt) || endsLikePrompt(line)) {
		fault = Fault{Kind: Prompt, Line: read.Line, Text: onePrompt(line)}
	}
	o.addFault(fault)
}

// addFault records a fault if it is the first of its kind. A line with text replaces an empty one, since it says more.
func (o *Output) addFault(fault Fault) {
	at := slices.IndexFunc(o.faults, func(f Fault) bool { return f.Kind == fault.Kind })
	switch {
	case at < 0:
		o.faults = append(o.faults, fault)
	case o.faults[at].Text == "":
		o.faults[at].Text = fault.Text
	}
}

// First returns the first fault of one of the given kinds. A nil Output has none.
func (o *Output) First(kinds ...Kind) (Fault, bool) {
	if o == nil {
		return Fault{}, false
	}
	isWanted := func(f Fault) bool { return slices.Contains(kinds, f.Kind) }
	for _, reply := range o.Replies {
		if at := slices.IndexFunc(reply.Faults, isWanted); at >= 0 {
			return reply.Faults[at], true
		}
	}
	if at := slices.IndexFunc(o.faults, isWanted); at >= 0 {
		return o.faults[at], true
	}
	return Fault{}, false
}

// Has reports whether the output has a fault of one of the given kinds.
func (o *Output) Has(kinds ...Kind) bool {
	_, found := o.First(kinds...)
	return found
}

// Skipping returns the output without the incomplete replies whose outline is known to be that of an extra line.
func (o *Output) Skipping(outlines map[string]bool) *Output {
	rest := &Output{Skipped: maps.Clone(o.Skipped), IsAmbiguous: o.IsAmbiguous, faults: slices.Clone(o.faults)}
	for _, reply := range o.Replies {
		if !reply.IsComplete && outlines[Outline(reply.Printed)] {
			rest.skip(reply, reply.Printed, false)
		} else {
			rest.Replies = append(rest.Replies, reply)
		}
	}
	return rest
}

// Without returns the output without the faults of its replies that match, so that those replies count as printed.
func (o *Output) Without(matches func(Fault) bool) *Output {
	rest := *o
	rest.Replies = slices.Clone(o.Replies)
	for i, reply := range o.Replies {
		rest.Replies[i].Faults = slices.DeleteFunc(slices.Clone(reply.Faults), matches)
	}
	return &rest
}

// Outline returns the distinct words of a text. The lines that one statement prints mostly have the same outline.
func Outline(text string) string {
	const maxBytes = 1000
	var words []string
	for _, word := range wordsOf(text[:min(len(text), maxBytes)]) {
		words = append(words, word.text)
	}
	slices.Sort(words)
	return strings.Join(slices.Compact(words), " ")
}
