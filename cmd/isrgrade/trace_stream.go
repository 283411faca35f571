package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/dialect"
	"isrgrade/internal/inputfile"
	"isrgrade/reference"
)

// traceStream reads the commands of a trace one by one, so that the trace may have any length.
type traceStream struct {
	*cases.Reader
	name   string        // of the file, for messages
	track  *gen.Exercise // in the trace's dialect (its format)
	header *reference.Config

	// Some dialects let a trace omit a header line, and programs may assume different defaults for it.
	// simulators runs the correct rules once for each permitted default, starting with the one in header.
	// It is empty if no line is missing.
	simulators       []reference.Simulator
	dependsOnDefault bool // whether the simulators have given different replies
}

// sniffLength is how many bytes of a trace are examined to recognize its dialect.
const sniffLength = 64 << 10

// streamTrace reads the header of the trace in text and then calls consume, which reads the commands with
// [traceStream.Next]. Unless the settings name a dialect, it is recognized from the text. Errors mention name.
func (c *console) streamTrace(cfg config.Config, name string, text io.Reader, consume func(*traceStream) error) error {
	buffered := bufio.NewReaderSize(inputfile.DecodingReader(text), sniffLength)
	start, _ := buffered.Peek(sniffLength)                        // any read error recurs when the trace is parsed
	if bytes.HasPrefix(start, []byte(dialect.OlderEditionWord)) { // an unsupported edition of the course "Build Kafka"
		return usage.Errorf("%s:1: the trace begins with %s. %s", name, dialect.OlderEditionWord, dialect.OlderEdition)
	}
	cfg.DefaultDialect = config.RecognizeDialect(cfg.Track, start)
	track, err := cfg.Exercise()
	if err != nil {
		return err
	}
	stream := &traceStream{Reader: cases.NewReader(track.Model, name, buffered), name: name, track: track}
	start = bytes.Clone(start) // reading overwrites the buffer
	err = stream.read(consume)
	if is[*cases.SyntaxError](err) && len(start) < sniffLength {
		err = suggestTrack(err, start, track.ID)
	}
	if is[*os.PathError](err) {
		return usage.CannotRead("trace", err)
	}
	if err == nil && stream.dependsOnDefault {
		line, _ := track.Dialect.DefaultHeader(stream.header.Absent[0]) // the first header line that the trace omits
		fmt.Fprintf(c.stderr, "note: the replies depend on a header line that is absent; `%s` is assumed, Kafka's default\n", track.Dialect.Prose(line))
	}
	return err
}

// suggestTrack adds advice to the syntax errors of a trace that is valid only in another track.
func suggestTrack(err error, text []byte, track string) error {
	var valid []string
	for _, other := range tracks.All() {
		if _, invalid := other.Parse("", text); invalid == nil {
			valid = append(valid, other.ID)
		}
	}
	if len(valid) == 0 || slices.Contains(valid, track) {
		return err
	}
	return fmt.Errorf("%w\nif this is a trace of the track %s, give --track %[2]s", err, valid[0])
}

// read reads the header and lets consume read the rest.
func (s *traceStream) read(consume func(*traceStream) error) (err error) {
	if s.header, err = s.Header(); err != nil {
		return err
	}
	if others := s.track.Open.OtherDefaults(s.track.Model, s.header); len(others) > 0 { // the header with the other permitted defaults
		for _, header := range append([]reference.Config{*s.header}, others...) {
			simulator := s.track.NewPlayer()
			simulator.Begin(&header)
			s.simulators = append(s.simulators, simulator)
		}
	}
	if err := consume(s); err != nil {
		return err
	}
	return s.Err()
}

// Next reads the next command, and notes whether its reply depends on an assumed default.
func (s *traceStream) Next() bool {
	if !s.Reader.Next() {
		return false
	}
	replies := make([]reference.Reply, len(s.simulators))
	for i, simulator := range s.simulators {
		simulator.Step(&s.Step().Command, &replies[i])
		s.dependsOnDefault = s.dependsOnDefault || !replies[i].Equal(&replies[0])
	}
	return true
}
