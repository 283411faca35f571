package diagnosis

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// This file chooses the reference's notes that lead to the first wrong value, for a short report.

// A wrongValue describes the value that a difference is about.
type wrongValue struct {
	step int // the position of its command, from 1
	// topic is that of the notes that decide it. [reference.ShrinkTopic] stands for any list of brokers.
	topic   reference.Topic
	brokers []string // the ids of the brokers that it is about; nil for all
	owner   string   // the id of the broker that its whole line is about, or ""
	request string   // the id of the request that its line answers, or ""
}

// A stepNote is a note with what its command changes.
type stepNote struct {
	reference.Note
	step        int
	isImportant bool // see [isImportant]
	changesISR  bool // the note's broker joins or leaves
}

// leadingNotes returns the notes that lead to the right value of a difference, which may be nil.
func leadingNotes(trace *cases.Trace, d *result.Difference) (notes []result.Note) {
	if d == nil {
		return nil
	}
	wrong := wrongValueOf(trace.Model, *d)
	all := wrong.untilAnswer(notesUpTo(trace, d.Step))
	all = slices.DeleteFunc(all, func(note stepNote) bool { return !wrong.followsFrom(note) })
	lastChange := 0
	for _, note := range all {
		if note.isImportant {
			lastChange = note.step
		}
	}
	for i, note := range all {
		// Only the check for late followers reads lastCaughtUpTime.
		if note.Topic != reference.CaughtUpTopic || lastDecision(all[i:], note.Broker) == reference.ShrinkTopic {
			notes = append(notes, result.Note{Step: note.step, Text: note.String(), IsReason: note.step == lastChange})
		}
	}
	if len(notes) > 0 {
		notes[len(notes)-1].IsReason = true
	}
	return withUnchangedNote(notes, trace, *d)
}

// notesUpTo returns the notes on the last commands among the given number.
func notesUpTo(trace *cases.Trace, commands int) (all []stepNote) {
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	var reply reference.Reply
	for i := range trace.Steps[:commands] {
		command := &trace.Steps[i].Command
		if i < commands-1-maxReasoned {
			simulator.Step(command, &reply)
			continue
		}
		notes, before := reference.NotesOf(simulator, command), simulator.View()
		simulator.Step(command, &reply)
		after := simulator.View()
		for _, note := range notes {
			at := slices.IndexFunc(trace.Config.Brokers, func(id int64) bool { return fmt.Sprint(id) == note.Broker })
			changesISR := at >= 0 && before.Brokers[at].InISR != after.Brokers[at].InISR
			all = append(all, stepNote{note, i + 1, isImportant(before, after), changesISR})
		}
	}
	return all
}

func wrongValueOf(model *reference.Model, d result.Difference) wrongValue {
	wrong := wrongValue{step: d.Step}
	right, printed := firstReply(model, d.Expected), firstReply(model, d.Actual)
	if right.Values == nil {
		right = printed
	}
	for i, value := range right.Values {
		switch {
		case value.Arg == nil:
		case value.Arg.Kind == reference.Broker && value.Name == model.Grammar.Replies[right.Shape].Name:
			wrong.owner, wrong.brokers = value.Text, []string{value.Text}
		case value.Arg.Kind == reference.ID:
			wrong.request = value.Text
		case value.Arg.Kind == reference.Brokers && d.Kind != result.DifferenceValue:
			wrong.topic = reference.ShrinkTopic
		case value.Name != d.Field:
		case value.Arg.Kind == reference.Brokers:
			wrong.topic = reference.ShrinkTopic
			if i < len(printed.Values) {
				wrong.brokers = inOnlyOne(strings.Split(value.Text, ","), strings.Split(printed.Values[i].Text, ","))
			}
		case value.Name == reference.LabelHW:
			wrong.topic = reference.HWTopic
		case value.Name == reference.LabelWrites:
			wrong.topic = reference.WritesTopic
		case value.Name == reference.LabelLEO, value.Arg.Kind == reference.Custom && wrong.brokers != nil:
			wrong.topic = reference.LogTopic
		case value.Arg.Kind == reference.Custom: // a pending change of the ISR
			wrong.topic = reference.ShrinkTopic
		}
	}
	return wrong
}

// firstReply parses the first line. The result has no values if that is no reply.
func firstReply(model *reference.Model, lines []string) reference.Fitted {
	if len(lines) == 0 {
		return reference.Fitted{}
	}
	handout, _ := model.ReadReply(strings.TrimSpace(lines[0]))
	fitted, _ := model.Grammar.Fit(handout)
	return fitted
}

func inOnlyOne(a, b []string) []string {
	isInBoth := func(id string) bool { return slices.Contains(a, id) && slices.Contains(b, id) }
	return slices.DeleteFunc(slices.Concat(a, b), isInBoth)
}

// untilAnswer drops the notes on what the last command does after it has decided the answer with the wrong value.
func (w wrongValue) untilAnswer(notes []stepNote) []stepNote {
	for i, note := range slices.Backward(notes) {
		if note.step == w.step && w.request != "" && note.Request == w.request {
			return notes[:i+1]
		}
	}
	return notes
}

// followsFrom reports whether the step of a note may lead to the value.
func (w wrongValue) followsFrom(note stepNote) bool {
	isLast := note.step == w.step
	isOwn := note.Broker == "" || len(w.brokers) == 0 || slices.Contains(w.brokers, note.Broker)
	switch note.Topic {
	case reference.CaughtUpTopic:
		return w.topic == reference.ShrinkTopic && isOwn
	case reference.ShrinkTopic, reference.JoinTopic:
		if w.topic == reference.ShrinkTopic {
			return isOwn
		}
		return w.topic != reference.LogTopic && note.changesISR
	case reference.LogTopic, reference.HWTopic:
		return isOwn && (w.topic == note.Topic || w.topic == reference.OtherTopic && isLast)
	case reference.WritesTopic:
		return w.topic == note.Topic && isLast
	case reference.ReplyHWTopic:
		// A follower takes its own HW and its records from the replies to its fetches.
		isOfFollower := w.topic != reference.ShrinkTopic && slices.Contains(w.brokers, note.Broker)
		return isOfFollower || w.topic == reference.HWTopic && isLast
	}
	return note.isImportant || w.topic == reference.OtherTopic && isLast
}

// lastDecision returns the topic of the last note that decides whether a broker is in the ISR.
func lastDecision(notes []stepNote, broker string) reference.Topic {
	for _, note := range slices.Backward(notes) {
		if note.Broker == broker && (note.Topic == reference.ShrinkTopic || note.Topic == reference.JoinTopic) {
			return note.Topic
		}
	}
	return reference.OtherTopic
}
