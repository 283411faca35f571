package cases

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"unicode"
	"unicode/utf8"

	"isrgrade/internal/wintext"
	"isrgrade/reference"
)

// Reader reads a trace file one command at a time, in bounded memory. After the first
// problem it returns no more commands, but reads on to report up to ten problems.
type Reader struct {
	model     *reference.Model
	validator reference.Validator
	file      string
	in        *bufio.Reader
	line      int
	held      []byte // a line that was read ahead
	config    reference.Config
	headers   int // how many header lines were read
	intro     []string
	comments  []string // the comments read since the last header line or command
	stepSize  int      // bytes read since the last command
	now       int64    // ms, the time of the latest command
	words     [][]byte // the words of the current line
	command   reference.Command
	// r.next holds the command whose replies are being read, and r.step holds the command before
	// it.
	next, step *Step
	pending    bool // whether r.next holds a command
	ready      bool // whether r.step holds a command that has not been returned yet
	stopped    bool // the rest of the file cannot be read
	// unchecked is set after a line failed to parse. The validator's state is then
	// unknown, so later commands are checked for syntax only.
	unchecked bool
	problems  Problems
	failure   error // an I/O error
}

// NewReader returns a reader for a trace of the track that model describes. The file name is used
// only in error messages.
func NewReader(model *reference.Model, file string, in io.Reader) *Reader {
	return &Reader{
		model: model, validator: model.NewLedger(), file: file,
		in: bufio.NewReader(wintext.Reader(in)), next: &Step{}, step: &Step{},
	}
}

// Header reads the trace's header. As later commands introduce names, such as those of records, the
// reader adds them to the Names table of the returned config. The error is either of type
// [Problems] or an I/O error.
func (r *Reader) Header() (*reference.Config, error) {
	if r.model.Dialect != nil {
		r.readDialectHeader()
	}
	for r.headers < len(r.model.Grammar.Header) {
		line, more := r.nextLine()
		if !more {
			r.missHeader()
			return nil, r.Err()
		}
		r.readLine(line)
	}
	if len(r.problems) > 0 {
		for r.Next() {
		}
		return nil, r.Err()
	}
	return &r.config, nil
}

func (r *Reader) missHeader() {
	if len(r.problems) > 0 || r.failure != nil {
		return
	}
	r.line++
	r.fail(r.wantHeader(), "the file ends before %s", r.model.Grammar.Header[r.headers].Name)
}

// Next reads the next command with its replies. It returns false at the end of the trace
// or after a problem; see Err.
func (r *Reader) Next() bool {
	for {
		line, more := r.nextLine()
		if !more {
			return r.advance(false)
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

// Err returns the error, if any, after Header failed or Next returned false.
func (r *Reader) Err() error {
	if r.failure != nil {
		return fmt.Errorf("read %s: %w", r.file, r.failure)
	}
	return r.problems.orNil()
}

// advance moves the pending command, whose replies have all been read, to r.step, and reports
// whether there is a valid step to return. The argument is true if another command follows.
func (r *Reader) advance(more bool) bool {
	r.ready = r.pending && len(r.problems) == 0
	r.step, r.next = r.next, r.step
	r.pending, r.stepSize = more, 0
	return r.ready
}

func (r *Reader) fail(want, what string, args ...any) {
	if r.model.Dialect != nil {
		want = r.model.Dialect.Prose(want)
	}
	r.problems = append(r.problems, &SyntaxError{File: r.file, Line: r.line, What: fmt.Sprintf(what, args...), Want: want})
}

// maxLine bounds a line, in bytes, so that memory stays bounded.
const maxLine = 1 << 20

// nextLine returns the next line without its terminator. The line is valid until the next call. The
// second result is false at the end of the file, after a fatal error, or after maxProblems
// problems.
func (r *Reader) nextLine() (line []byte, more bool) {
	if len(r.problems) >= maxProblems || r.stopped || r.failure != nil {
		return nil, false
	}
	if r.held != nil {
		line, r.held = r.held, nil
		return line, true
	}
	line, err := r.in.ReadSlice('\n')
	if errors.Is(err, bufio.ErrBufferFull) {
		line, err = r.longLine(line)
	}
	if err != nil && !errors.Is(err, io.EOF) {
		r.failure = err
		return nil, false
	}
	if len(line) == 0 {
		return nil, false
	}
	if r.line++; r.line == 1 && !r.isUTF8(&line) {
		return nil, false
	}
	if !r.checkLength(line) {
		r.stopped = true
		return nil, false
	}
	if line, ended := bytes.CutSuffix(line, []byte("\n")); ended {
		return bytes.TrimSuffix(line, []byte("\r")), true
	}
	return line, true
}

// isUTF8 strips a UTF-8 byte order mark from the first line. If it finds a UTF-16 mark instead, it
// records one problem, stops the reader and returns false, so that the user does not get an error
// for every line.
func (r *Reader) isUTF8(first *[]byte) bool {
	if bytes.HasPrefix(*first, []byte("\xff\xfe")) || bytes.HasPrefix(*first, []byte("\xfe\xff")) {
		r.fail("save it as UTF-8", "the file is text in UTF-16")
		r.stopped = true
		return false
	}
	*first = bytes.TrimPrefix(*first, []byte("\ufeff"))
	return true
}

// longLine reads the rest of a line that does not fit the buffer. It stops early once the line is
// longer than maxLine.
func (r *Reader) longLine(start []byte) ([]byte, error) {
	line := bytes.Clone(start)
	for {
		more, err := r.in.ReadSlice('\n')
		if line = append(line, more...); !errors.Is(err, bufio.ErrBufferFull) {
			return line, err
		}
		if len(line) > maxLine {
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
	case len(line) > maxLine:
		r.fail("write one command per line", "the line is longer than the limit of %d MiB", maxLine>>20)
	case r.stepSize > MaxFileSize:
		r.fail("shorten the comments and replies", "the text between two commands is longer than the limit of %d MiB", MaxFileSize>>20)
	default:
		return true
	}
	return false
}

// readLine reads a line. Blank lines, and blanks around a line, are ignored.
func (r *Reader) readLine(line []byte) {
	line = bytes.TrimLeft(line, blanks)
	if len(line) > 0 && line[0] == '#' {
		if comment := bytes.Map(ordinarySpace, line); r.checkComment(line, comment) {
			r.comments = append(r.comments, string(comment[1:]))
		}
		return
	}
	line = bytes.TrimRight(line, blanks)
	switch {
	case len(line) == 0 || !r.checkCharacters(line):
	case line[0] == '>':
		r.readReply(line)
	case r.headers < len(r.model.Grammar.Header):
		r.readHeader(line)
	default:
		r.readCommand(r.inHandoutForm(line))
	}
}

// blanks holds the white space characters that editors and web pages leave around a line.
const blanks = " \t\u00a0"

func ordinarySpace(c rune) rune {
	if c == '\t' || unicode.Is(unicode.Zs, c) {
		return ' '
	}
	return c
}

func (r *Reader) checkCharacters(line []byte) bool {
	for _, c := range line {
		if c < ' ' || c > '~' {
			r.fail("use printable ASCII and single spaces", "the line contains %q", firstUnprintable(line))
			r.unchecked = true
			r.headers = min(r.headers+1, len(r.model.Grammar.Header)) // it may have been a header line
			return false
		}
	}
	return true
}

func firstUnprintable(line []byte) rune {
	for _, c := range string(line) {
		if c < ' ' || c > '~' {
			return c
		}
	}
	return utf8.RuneError
}

// checkComment reports whether a comment is acceptable, and records a problem if not. Any printable
// Unicode text is allowed. Control characters are not, because comments are printed on terminals.
func (r *Reader) checkComment(line, comment []byte) bool {
	if !utf8.Valid(line) {
		r.fail("save the file as UTF-8", "the comment is not valid UTF-8")
		return false
	}
	for _, c := range string(comment) {
		if !unicode.IsPrint(c) {
			r.fail("use printable characters and ordinary spaces", "the comment contains %q", c)
			return false
		}
	}
	return true
}

func (r *Reader) takeComments() []string {
	comments := r.comments
	r.comments = nil
	return comments
}
