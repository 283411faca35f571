package tolerant

import (
	"slices"
	"strconv"

	"isrgrade/cases"
	"isrgrade/reference"
)

// This file decides which of the lines that resemble a reply are meant as one.

// A likeness says how much a line resembles a reply.
type likeness int

const (
	unlike      likeness = iota
	someLabels           // it begins with the time, and has nothing but fields of a reply
	maxLabels            // it has more than half of the labels of a reply
	allLabels            // it begins with the time and has every label, but a value cannot be read
	afterPrompt          // it is a complete reply after some other text
	complete
)

// likenessOf returns the likeness of an incomplete reply. The argument beginsLine says that no prompt precedes it.
func likenessOf(fields []field, beginsLine bool) likeness {
	found, read := 0, 0
	for _, f := range fields[1:] {
		if f.printed != "" {
			found++
		}
		if f.text != "" {
			read++
		}
	}
	beginsWithTime := beginsLine && fields[0].hasExactLabel()
	switch labels := len(fields) - 1; {
	case beginsWithTime && found == labels:
		return allLabels
	case 2*found > labels:
		return maxLabels
	case beginsWithTime && fields[0].text != "" && read == found:
		return someLabels
	}
	return unlike
}

// minLikeness returns the likeness that a line needs to count as a reply. A debug print may resemble a reply, so a line
// counts only if there are too few lines that resemble one more.
func minLikeness(lines []Reply, wanted int) likeness {
	counts := map[likeness]int{}
	bare := map[int]bool{} // the kinds of replies that occur without a prompt
	for _, line := range lines {
		counts[line.likeness]++
		bare[line.shape] = bare[line.shape] || line.likeness == complete
	}
	needsPrompt := func(line Reply) bool { return line.likeness == afterPrompt && !bare[line.shape] }
	if counts[complete] >= wanted && !slices.ContainsFunc(lines, needsPrompt) {
		return complete
	}
	found := counts[complete]
	for least := afterPrompt; least >= maxLabels; least-- {
		if found += counts[least]; found >= wanted {
			return least
		}
	}
	if found == 0 {
		return someLabels
	}
	return maxLabels
}

// StateCommand returns the name of the command that prints the state, or "". It is the one that has no arguments, and
// a kind of reply with its own name.
func StateCommand(grammar *reference.Grammar) string {
	for _, verb := range grammar.Verbs {
		isReply := func(shape reference.Shape) bool { return shape.Name == verb.Name }
		if len(verb.Args) == 0 && slices.ContainsFunc(grammar.Replies, isReply) {
			return verb.Name
		}
	}
	return ""
}

// dropUnasked removes the replies that no command asked for, if the program prints its state after every command.
// It chooses by position alone, so a program gains nothing by offering several replies.
func (o *Output) dropUnasked(trace *cases.Trace) {
	grammar := &trace.Model.Grammar
	byShape := make([][]int, len(grammar.Replies))
	for i, reply := range o.Replies {
		byShape[reply.shape] = append(byShape[reply.shape], i)
	}
	name := StateCommand(grammar)
	state := slices.IndexFunc(grammar.Replies, func(shape reference.Shape) bool { return shape.Name == name })
	if state < 0 || len(byShape[state]) != len(trace.Steps) {
		return
	}
	isUnasked := map[int]bool{}
	for _, indices := range byShape {
		for _, i := range o.unaskedAmong(trace, indices) {
			isUnasked[i] = true
		}
	}
	var asked []Reply
	for i, reply := range o.Replies {
		if isUnasked[i] {
			o.addFault(Fault{Kind: UnaskedReply, Line: reply.Line, Text: reply.Printed})
		} else {
			asked = append(asked, reply)
		}
	}
	o.Replies = asked
}

// dropRepeat removes the replies beyond the wanted number if they only repeat those before them, as when a program
// handles its last command twice. A repeat offers no other value, so a program gains nothing by it.
func (o *Output) dropRepeat(trace *cases.Trace, wanted int) {
	surplus := len(o.Replies) - wanted
	if surplus < 1 || surplus > wanted || o.endsWithAskedState(trace) {
		return
	}
	last, repeat := o.Replies[wanted-surplus:wanted], o.Replies[wanted:]
	time, _ := repeat[0].Value(timeLabel)
	isSame := func(a, b Reply) bool {
		at, _ := b.Value(timeLabel)
		return a.IsComplete && b.IsComplete && a.Text == b.Text && at == time
	}
	if slices.EqualFunc(last, repeat, isSame) {
		o.addFault(Fault{Kind: RepeatedReply, Line: repeat[0].Line, Text: repeat[0].Printed})
		o.Replies = o.Replies[:wanted]
	}
}

// endsWithAskedState reports whether the last reply is the state, and the trace asks for that as often as it is printed.
// Such a reply is no repeat, even if it equals the one before it.
func (o *Output) endsWithAskedState(trace *cases.Trace) bool {
	grammar := &trace.Model.Grammar
	name, last := StateCommand(grammar), o.Replies[len(o.Replies)-1]
	unasked := 0
	for _, reply := range o.Replies {
		if reply.shape == last.shape {
			unasked++
		}
	}
	for _, step := range trace.Steps {
		if grammar.Verbs[step.Command.Verb].Name == name {
			unasked--
		}
	}
	return grammar.Replies[last.shape].Name == name && unasked <= 0
}

// unaskedAmong takes the indices of all replies of one kind. If every command has equally many of them, it returns
// those of the commands other than the [StateCommand].
func (o *Output) unaskedAmong(trace *cases.Trace, indices []int) (unasked []int) {
	if len(indices) == 0 || len(trace.Steps) == 0 || len(indices)%len(trace.Steps) != 0 {
		return nil
	}
	name := StateCommand(&trace.Model.Grammar)
	for n, i := range indices {
		command := trace.Steps[n*len(trace.Steps)/len(indices)].Command
		if time, _ := o.Replies[i].Value(timeLabel); time != strconv.FormatInt(command.Time, 10) {
			return nil
		}
		if trace.Model.Grammar.Verbs[command.Verb].Name != name {
			unasked = append(unasked, i)
		}
	}
	return unasked
}
