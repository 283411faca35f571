package traceinput

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/inputfile"
	"isrgrade/reference"
)

// Stream reads the commands of a trace one by one, so that the trace may have any length.
type Stream struct {
	*cases.Reader
	Name   string            // what messages call the trace, such as its file's name
	Track  *gen.Exercise     // the track, in the dialect (the format) of the trace
	Config *reference.Config // the values of the header

	// Some dialects let a trace omit a header line, and correct programs may assume different defaults for it. To find out
	// whether that affects the replies, the trace is run on several simulators of the correct rules, one for each permitted
	// default. The first has the default that is in Config. The slice is empty if there is no other default to try.
	simulators       []reference.Simulator
	dependsOnDefault bool // whether the simulators have given different replies
}

// sniffLength is how many bytes of a trace are examined to recognize its dialect.
const sniffLength = 64 << 10

// streamTrace reads the header of the trace in text and then calls consume, which reads the commands with
// [Stream.Next]. Unless the settings name a dialect, it is recognized from the text. Errors mention name.
func streamTrace(c *console.Console, cfg config.Config, name string, text io.Reader, consume func(*Stream) error) error {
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
	stream := &Stream{Reader: cases.NewReader(track.Model, name, buffered), Name: name, Track: track}
	start = bytes.Clone(start) // start points into the reader's buffer, which further reading overwrites
	err = stream.read(consume)
	if errors.As(err, new(*cases.SyntaxError)) && len(start) < sniffLength {
		err = config.WithTraceAdvice(err, start, &track.Track)
	}
	if err == nil && stream.dependsOnDefault {
		line, _ := track.Dialect.DefaultHeader(stream.Config.Absent[0]) // the first header line that the trace omits
		fmt.Fprintf(c.Stderr, "note: the replies depend on a header line that is absent; `%s` is assumed, Kafka's default\n", track.Dialect.Prose(line))
	}
	return explainReadError(err)
}

// explainReadError turns an error of the file system into a usage error. It returns any other error unchanged.
func explainReadError(err error) error {
	if pathErr, ok := errors.AsType[*os.PathError](err); ok {
		return usage.Errorf("%s: cannot read this trace: %w; give the path of a readable file",
			pathErr.Path, pathErr.Err)
	}
	return err
}

// read reads the header and lets consume read the rest.
func (s *Stream) read(consume func(*Stream) error) (err error) {
	if s.Config, err = s.Header(); err != nil {
		return err
	}
	// Each element of others is a copy of the header with another permitted default for a line that the trace omits.
	if others := s.Track.Open.OtherDefaults(s.Track.Model, s.Config); len(others) > 0 {
		for _, header := range append([]reference.Config{*s.Config}, others...) {
			simulator := s.Track.NewSimulator()
			simulator.Begin(&header)
			s.simulators = append(s.simulators, simulator)
		}
	}
	if err := consume(s); err != nil {
		return err
	}
	return s.Err()
}

// Next reads the next command, and reports whether there was one. It sets dependsOnDefault if the reply depends on which
// value is assumed for a header line that the trace omits.
func (s *Stream) Next() bool {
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
