package cases

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"

	"isrgrade/internal/inputfile"
	"isrgrade/reference"
)

// Reader reads a trace file one [Step] at a time, in bounded memory. A step is a command with its
// comments and its replies, the lines of expected output that begin with ">". After the first
// problem the reader returns no more steps, but reads on to find further problems.
type Reader struct {
	model       *reference.Model
	validator   reference.Validator
	file        string
	in          *bufio.Reader
	line        int    // the number of the current line, from 1
	lookahead   []byte // a line that was read too early, and that nextLine returns next
	config      reference.Config
	headersRead int      // how many header lines were read
	lacksHeader bool     // whether one of them is missing or out of place
	intro       []string // the comments before and within the header
	comments    []string // the comments read since the last header line or command
	stepSize    int      // bytes read since the last command
	now         int64    // ms, the time of the latest command
	words       [][]byte // the words of the current line
	command     reference.Command
	// r.next holds the command whose replies are being read, and r.step holds the command before
	// it.
	next, step *Step
	pending    bool // whether r.next holds a command
	ready      bool // whether r.step holds a command that has not been returned yet
	stopped    bool // the rest of the file cannot be read
	// syntaxOnly is set after a line was invalid. The validator's state is then
	// unknown, so later commands are checked for syntax only.
	syntaxOnly bool
	problems   Problems
	ioErr      error
}

// NewReader returns a reader for a trace of the track that model describes. The file name is used
// only in error messages.
func NewReader(model *reference.Model, file string, in io.Reader) *Reader {
	return &Reader{
		model: model, validator: model.NewValidator(), file: file,
		in: bufio.NewReader(inputfile.DecodingReader(in)), next: &Step{}, step: &Step{},
	}
}

// Header reads the trace's header. As later commands introduce names, such as those of records, the
// reader adds them to the Names table of the returned config. The error is either of type
// [Problems] or an I/O error.
func (r *Reader) Header() (*reference.Config, error) {
	if r.model.Dialect != nil { // the trace may be in another format, such as a course's
		r.readDialectHeader()
	}
	for r.headersRead < len(r.model.Grammar.Header) {
		line, more := r.nextLine()
		if !more {
			r.failTruncatedHeader()
			return nil, r.Err()
		}
		r.readLine(line)
	}
	if len(r.problems) > 0 {
		for r.Next() { // collect the problems in the rest of the file
		}
		return nil, r.Err()
	}
	return &r.config, nil
}

func (r *Reader) failTruncatedHeader() {
	if len(r.problems) > 0 || r.ioErr != nil {
		return
	}
	r.line++
	r.fail(r.headerAdvice(), "the file ends before %s", r.model.Grammar.Header[r.headersRead].Name)
	r.lacksHeader = true
}

// Next reads the next command with its replies. It returns false at the end of the trace
// or after a problem; see Err.
func (r *Reader) Next() bool {
	for {
		line, more := r.nextLine()
		if !more {
			return r.finishStep()
		}
		if r.readLine(line); len(r.problems) > 0 {
			r.pending = false
			continue
		}
		if r.ready {
			r.ready = false
			return true
		}
	}
}

// Step returns the step that Next read. It is valid until the next call of Next.
func (r *Reader) Step() *Step { return r.step }

// Comments returns the comments that belong to no command: after Header those before and within the
// header, and after the last call of Next also those at the end of the trace.
func (r *Reader) Comments() (intro, trailing []string) { return r.intro, r.comments }

// Err returns the error, if any, after Header failed or Next returned false.
func (r *Reader) Err() error {
	if r.ioErr != nil {
		return fmt.Errorf("read %s: %w", r.file, r.ioErr)
	}
	return r.problems.orNil()
}

// finishStep moves the pending command, whose replies have all been read, to r.step, and reports
// whether there is a valid step to return.
func (r *Reader) finishStep() bool {
	r.ready = r.pending && len(r.problems) == 0
	r.step, r.next = r.next, r.step
	r.pending, r.stepSize = false, 0
	return r.ready
}

// fail records a problem on the current line. format and args say what is wrong, and advice says
// how to correct it.
func (r *Reader) fail(advice, format string, args ...any) {
	if r.model.Dialect != nil {
		advice = r.model.Dialect.Prose(advice) // use the dialect's words
	}
	r.problems = append(r.problems, &SyntaxError{File: r.file, Line: r.line, What: fmt.Sprintf(format, args...), Want: advice})
}

// failUnparsed is like fail, for a problem after which the validator's state is unknown.
func (r *Reader) failUnparsed(advice, format string, args ...any) {
	r.fail(advice, format, args...)
	r.syntaxOnly = true
}

// maxLineSize bounds a line, in bytes, so that memory stays bounded.
const maxLineSize = 1 * inputfile.MiB

// nextLine returns the next line without its terminator. The line is valid until the next call. The
// second result is false at the end of the file, after a fatal error, or after maxProblems
// problems.
func (r *Reader) nextLine() (line []byte, more bool) {
	if len(r.problems) >= maxProblems || r.stopped || r.ioErr != nil {
		return nil, false
	}
	if r.lookahead != nil {
		line, r.lookahead = r.lookahead, nil
		return line, true
	}
	line, err := r.in.ReadSlice('\n')
	if errors.Is(err, bufio.ErrBufferFull) {
		line, err = r.readLongLine(line)
	}
	if err != nil && !errors.Is(err, io.EOF) {
		r.ioErr = err
		return nil, false
	}
	if len(line) == 0 {
		return nil, false
	}
	if r.line++; !r.checkLength(line) || r.line == 1 && !r.checkEncoding(line) {
		r.stopped = true
		return nil, false
	}
	if line, ended := bytes.CutSuffix(line, []byte("\n")); ended {
		return bytes.TrimSuffix(line, []byte("\r")), true
	}
	return line, true
}

// checkEncoding reports whether the first line of a file looks like text. A zero in its first two bytes means that the file
// is binary, or is UTF-16 without a byte order mark. checkEncoding then records a single problem, so that the user does not
// get an error for every line.
func (r *Reader) checkEncoding(first []byte) bool {
	if bytes.IndexByte(first[:min(2, len(first))], 0) < 0 {
		return true
	}
	r.fail("save it as UTF-8", "the file is not text, or is UTF-16 without a byte order mark")
	return false
}

// readLongLine reads the rest of a line that does not fit the buffer. It stops early once the line is
// longer than maxLineSize.
func (r *Reader) readLongLine(start []byte) ([]byte, error) {
	line := bytes.Clone(start)
	for {
		more, err := r.in.ReadSlice('\n')
		if line = append(line, more...); !errors.Is(err, bufio.ErrBufferFull) {
			return line, err
		}
		if len(line) > maxLineSize {
			return line, nil
		}
	}
}

// checkLength reports whether the line is within the size limits, and records a problem if not.
// Besides the line itself, it limits the total text since the last command, because comments and
// replies stay in memory until the next command.
func (r *Reader) checkLength(line []byte) bool {
	r.stepSize += len(line)
	switch {
	case len(line) > maxLineSize:
		r.fail("write one command per line", "the line is longer than the limit of %d MiB", maxLineSize/inputfile.MiB)
	case r.stepSize > MaxFileSize:
		r.fail("shorten the comments and replies", "the text between two commands is longer than the limit of %d MiB", MaxFileSize/inputfile.MiB)
	default:
		return true
	}
	return false
}
