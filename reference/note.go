package reference

import (
	"fmt"
	"strconv"
	"strings"
)

// A Note explains one step of a command, and shows which branch of a rule the reference took.
type Note struct {
	Kind  string // equal for the notes of one branch, whatever their values
	Lines []string
	Topic Topic
	// Broker is the id of the one broker that the note is about, or "".
	Broker string
	// Request is the id of the request whose answer the note decides, or "".
	Request string
}

// A Topic is the rule that a note explains. A short report uses it to leave out the notes on other values than the
// wrong one.
type Topic int

// The topics of notes.
const (
	OtherTopic    Topic = iota
	LogTopic            // a log grows or is cut
	CaughtUpTopic       // a fetch sets lastCaughtUpTime
	ShrinkTopic         // a follower leaves the ISR, or stays
	JoinTopic           // a follower joins the ISR, or stays out
	HWTopic
	WritesTopic  // writes are accepted or refused
	ReplyHWTopic // which HW the reply to a fetch carries
)

// About sets the topic of the notes, and returns them.
func About(topic Topic, notes []Note) []Note {
	for i := range notes {
		notes[i].Topic = topic
	}
	return notes
}

// AboutBroker is like [About], for notes on one broker.
func AboutBroker(topic Topic, broker int64, notes []Note) []Note {
	for i := range notes {
		notes[i].Broker = strconv.FormatInt(broker, 10)
	}
	return About(topic, notes)
}

// Notef formats a note of one line, whose kind is the format. A value that is itself a Note adds its kind, so a phrase
// that depends on a branch should be one.
func Notef(format string, values ...any) Note {
	note := Note{Kind: format, Lines: []string{fmt.Sprintf(format, values...)}}
	for _, value := range values {
		if phrase, isNote := value.(Note); isNote {
			note.Kind += "|" + phrase.Kind
		}
	}
	return note
}

// Then returns the note followed by its effect, as [Fold] does.
func (n Note) Then(effect Note) Note {
	return Note{Kind: n.Kind + "|" + effect.Kind, Lines: Fold(n.String(), effect.String())}
}

// String returns the note on one line.
func (n Note) String() string {
	if len(n.Lines) == 1 {
		return n.Lines[0]
	}
	return strings.Join(strings.Fields(strings.Join(n.Lines, " ")), " ")
}

// LinesOf returns the lines of all notes.
func LinesOf(notes []Note) (lines []string) {
	for _, note := range notes {
		lines = append(lines, note.Lines...)
	}
	return lines
}

// NotesOf is like the simulator's method Explain, but returns notes.
func NotesOf(s Simulator, command *Command) []Note {
	if s, hasNotes := s.(interface{ notes(*Command) []Note }); hasNotes {
		return s.notes(command)
	}
	return nil
}

func (p *simulator[C, S, R]) notes(command *Command) []Note {
	return p.machine.Notes(&p.config, &p.state, command)
}
