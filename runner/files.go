package runner

import (
	"errors"
	"fmt"
	"io"
	"os"
)

// outputs are the unnamed files that receive a program's output. Files are used instead of pipes
// because RLIMIT_FSIZE caps their size, and because a background process that keeps a file open cannot
// block the reader.
type outputs struct{ stdout, stderr *os.File }

func newOutputs() (outputs, error) {
	stdout, err := anonymousFile("stdout")
	if err != nil {
		return outputs{}, fmt.Errorf("make a file for stdout: %w", err)
	}
	stderr, err := anonymousFile("stderr")
	if err != nil {
		return outputs{}, errors.Join(fmt.Errorf("make a file for stderr: %w", err), stdout.Close())
	}
	return outputs{stdout, stderr}, nil
}

func (o outputs) sizes() (outputSizes, error) {
	stdout, err := o.stdout.Stat()
	if err != nil {
		return outputSizes{}, fmt.Errorf("size of stdout: %w", err)
	}
	stderr, err := o.stderr.Stat()
	if err != nil {
		return outputSizes{}, fmt.Errorf("size of stderr: %w", err)
	}
	return outputSizes{stdout.Size(), stderr.Size()}, nil
}

func (o outputs) close() {
	o.stdout.Close()
	o.stderr.Close()
}

// stdio holds the standard input, output and error files of a program.
type stdio struct {
	stdin    *os.File
	borrowed bool // stdin belongs to the caller, who closes it
	outputs
}

func newStdio(spec Spec, input []byte) (stdio, error) {
	out, err := newOutputs()
	if err != nil {
		return stdio{}, err
	}
	if spec.Stdin != nil {
		return stdio{stdin: spec.Stdin, borrowed: true, outputs: out}, nil
	}
	stdin, err := inputFile(input)
	if err != nil {
		out.close()
		return stdio{}, fmt.Errorf("make the program's input: %w", err)
	}
	return stdio{stdin: stdin, outputs: out}, nil
}

func (s stdio) close() {
	if !s.borrowed {
		s.stdin.Close()
	}
	s.outputs.close()
}

func (s stdio) files() []*os.File { return []*os.File{s.stdin, s.stdout, s.stderr} }

// readRange reads n bytes at offset, or fewer if the program has truncated the file.
func readRange(f *os.File, offset, n int64) ([]byte, error) {
	data := make([]byte, n)
	got, err := f.ReadAt(data, offset)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return data[:got], err
}
