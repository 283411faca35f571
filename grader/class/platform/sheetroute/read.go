package sheetroute

import (
	"bytes"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/internal/inputfile"
)

const (
	useCSV        = "use the CSV file as the platform exported it, or save it as CSV UTF-8"
	byteOrderMark = "\ufeff"
)

// Read parses a sheet: CSV with a header row, perhaps below a title, and cells separated by commas, semicolons or tabs.
// The text is UTF-8, or UTF-16 with a byte order mark. A plain roster may also be an .xlsx workbook, and is then filled
// as CSV. The file argument is used only in errors, which are of type *inputfile.Error.
func Read(file string, content []byte) (*Sheet, error) {
	if format := gradesheet.WorkbookFormat(content); format != "" {
		return readWorkbook(file, content, format)
	}
	s := Sheet{file: file, encoding: encodingOf(content)}
	text, err := s.encoding.NewDecoder().Bytes(content)
	if err != nil {
		return nil, s.errorAt(0, err.Error(), useCSV)
	}
	return s.withText(text)
}

// encodingOf returns the encoding that a byte order mark names. The mark stays part of the text, so that a filled
// sheet has it too.
func encodingOf(content []byte) encoding.Encoding {
	switch {
	case bytes.HasPrefix(content, []byte("\xff\xfe")):
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case bytes.HasPrefix(content, []byte("\xfe\xff")):
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	}
	return encoding.Nop
}

// withText returns a copy of the sheet that has the given text.
func (s Sheet) withText(text []byte) (*Sheet, error) {
	if _, problem := inputfile.Text(text); problem != nil {
		return nil, s.errorAt(problem.Line, problem.What, useCSV)
	}
	list, problem := gradesheet.FromCSV(text)
	if problem != nil {
		return nil, problem.In(s.file)
	}
	s.text, s.list = text, list
	return &s, nil
}
