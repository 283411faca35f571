package cases

import (
	"bytes"
	"slices"
	"strings"

	"isrgrade/reference"
)

// A dialect is another format for a track's traces, such as the format of a course. When a dialect
// is in use, a Reader accepts lines both in the dialect and in the standard format of the handout,
// so that the traces stored in this repository can be used with every dialect.

// headerLine is a line of a trace's header, translated from the dialect to the handout's format, with its line number.
type headerLine struct {
	text   string
	number int
}

// readDialectHeader reads a header when a dialect is in use. The header lines may come in any
// order, and a line may be missing if the dialect has a default for it.
func (r *Reader) readDialectHeader() {
	found := r.collectHeader()
	lastLine, comments := r.line, r.takeComments()
	for _, want := range r.model.Grammar.Header {
		line, given := found[want.Name]
		if !given {
			line.number = lastLine
			line.text, given = r.model.Dialect.DefaultHeader(want.Name)
			r.config.Absent = append(r.config.Absent, want.Name)
		}
		if !given {
			// If reading stopped early, the header line may be in the unread part of the file, so
			// it is not reported as missing.
			if r.line = max(1, lastLine); !r.stopped {
				nameInDialect := r.model.Word(want.Name)
				r.fail(`write it before the first command, as in "`+want.Example+`"`, "the header line %s is missing", nameInDialect)
				r.lacksHeader = true
			}
			r.headersRead, r.stopped = len(r.model.Grammar.Header), true
			return
		}
		r.line = line.number
		r.readHeader([]byte(line.text))
	}
	r.line, r.comments = lastLine, comments
}

// collectHeader returns the header lines by name. It reads up to the first line that is neither a
// comment nor a new header line.
func (r *Reader) collectHeader() map[string]headerLine {
	found := map[string]headerLine{}
	var seen []string
	for len(seen) < len(r.model.Grammar.Header) {
		line, more := r.nextLine()
		if !more {
			break
		}
		typed, comment := r.cutComment(line)
		trimmed := string(typed)
		if trimmed == "" {
			r.readLine(line)
			continue
		}
		text, isHeader := r.model.Dialect.ReadHeader(trimmed, seen)
		if !isHeader {
			text = trimmed
		}
		name, _, _ := strings.Cut(strings.ToUpper(text), " ")
		if slices.Contains(seen, name) || !r.isHeaderName(name) {
			r.lookahead = bytes.Clone(line)
			break
		}
		seen, found[name] = append(seen, name), headerLine{text, r.line}
		r.keepComment(typed, comment)
		r.intro = append(r.intro, r.takeComments()...)
	}
	return found
}

func (r *Reader) isHeaderName(name string) bool {
	return slices.ContainsFunc(r.model.Grammar.Header, func(line reference.HeaderLine) bool { return line.Name == name })
}

// inHandoutForm translates a command from the dialect to the handout's format. It returns any other
// line unchanged.
func (r *Reader) inHandoutForm(line []byte) []byte {
	if r.model.Dialect == nil {
		return line
	}
	if text, ok := r.model.Dialect.ReadCommand(string(line)); ok {
		return []byte(text)
	}
	return line
}

// commentInDialect returns the index of the "#" that begins a line's comment, or -1 if there is no comment. A dialect may
// use "#" within its own lines, so the comment begins at the first "#" that follows a complete line of the dialect. If there
// is no such "#" and the whole line is not in the dialect either, the comment begins at the first "#".
func (r *Reader) commentInDialect(line []byte) int {
	// Each "#" costs an attempt to parse the line, so only the first maxMarks of them are tried.
	const maxMarks = 64
	first, marks := bytes.IndexByte(line, '#'), 0
	for i := first; i < len(line) && marks < maxMarks; i++ {
		if line[i] != '#' {
			continue
		}
		if r.isDialectLine(line[:i]) {
			return i
		}
		marks++
	}
	if r.isDialectLine(line) {
		return -1
	}
	return first
}

func (r *Reader) isDialectLine(line []byte) bool {
	text := string(withSpaces(line))
	_, isHeader := r.model.Dialect.ReadHeader(text, nil)
	_, isCommand := r.model.Dialect.ReadCommand(text)
	_, isReply := r.model.Dialect.ReadReply(strings.TrimLeft(text, "> "))
	return isHeader || isCommand || isReply
}
