// Package traceinput reads a trace of any length as a stream, for the commands expect and explain. The
// trace may be in any dialect (format of input and output).
package traceinput

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/dialect"
	"isrgrade/internal/wintext"
	"isrgrade/reference"
)

// Source is the text of a trace and how to read it.
type Source struct {
	Name    string // for error messages
	Text    io.Reader
	Track   string // "" for the default track
	Dialect string // "" to detect the dialect from the text
}

// Trace is a trace whose header has been read.
type Trace struct {
	*cases.Reader
	Track  gen.Exercise // in the trace's dialect
	Config *reference.Config

	// Some dialects let a trace omit a header line, and programs may assume different defaults for it. To
	// find out whether the default affects the replies, players holds one simulator of the correct rules
	// for each default. The first uses Config, and each of the others uses another permitted default. The
	// slice is empty if no such line is missing.
	players  []reference.Simulator
	diverged bool
}

// recognizedBytes is how much of a trace is examined to recognize its dialect.
const recognizedBytes = 64 << 10

// Read reads the header of a trace and then calls the function read, which consumes the commands with
// [Trace.Next]. Read prints a note on the writer notes if the replies depend on the default for a missing
// header line.
func Read(source Source, notes io.Writer, read func(*Trace) error) error {
	buffered := bufio.NewReaderSize(wintext.Reader(source.Text), recognizedBytes)
	start, _ := buffered.Peek(recognizedBytes) // any read error recurs when the trace is parsed
	if bytes.HasPrefix(start, []byte(dialect.OlderEditionWord)) {
		return usage.Errorf("%s:1: the trace begins with %s. %s", source.Name, dialect.OlderEditionWord, dialect.OlderEdition)
	}
	track, err := config.OpenTrack(source.Track, source.Dialect, config.RecognizeDialect(source.Track, start))
	if err != nil {
		return err
	}
	in := &Trace{Reader: cases.NewReader(track.Model, source.Name, buffered), Track: track}
	if in.Config, err = in.Header(); err == nil {
		in.beginPlayers()
		if err = read(in); err == nil {
			err = in.Err()
		}
	}
	if path := (*os.PathError)(nil); errors.As(err, &path) {
		return usage.CannotRead("trace", err)
	}
	if err == nil && in.diverged {
		fmt.Fprintf(notes, "note: the replies depend on a header line that is absent; `%s` is assumed, Kafka's default\n", in.assumed())
	}
	return err
}

func (in *Trace) beginPlayers() {
	others := in.Track.Open.OtherDefaults(in.Track.Model, in.Config)
	if len(others) == 0 {
		return
	}
	for _, header := range append([]reference.Config{*in.Config}, others...) {
		player := in.Track.NewPlayer()
		player.Begin(&header)
		in.players = append(in.players, player)
	}
}

// Next reads the next command, and notes whether its reply depends on an assumed default.
func (in *Trace) Next() bool {
	if !in.Reader.Next() {
		return false
	}
	replies := make([]reference.Reply, len(in.players))
	for i, player := range in.players {
		player.Step(&in.Step().Command, &replies[i])
		in.diverged = in.diverged || !replies[i].Equal(&replies[0])
	}
	return true
}

// assumed returns the first missing header line with its default value.
func (in *Trace) assumed() string {
	line, _ := in.Track.Dialect.DefaultHeader(in.Config.Absent[0])
	return in.Track.Dialect.Prose(line)
}

// WriteReplies runs the remaining commands of the trace on player, a simulator of the rules, and writes
// its replies.
func WriteReplies(out *bufio.Writer, player reference.Simulator, in *Trace) error {
	player.Begin(in.Config)
	var reply reference.Reply
	for in.Next() {
		player.Step(&in.Step().Command, &reply)
		for i := range reply.Lines {
			line := in.Track.Grammar.AppendLine(out.AvailableBuffer(), in.Config, &reply.Lines[i])
			if in.Track.Dialect != nil {
				line = []byte(in.Track.InDialect(string(line)))
			}
			if _, err := out.Write(append(line, '\n')); err != nil {
				return fmt.Errorf("write the replies: %w", err)
			}
		}
	}
	return nil
}
