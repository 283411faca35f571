package collect

import (
	"encoding/binary"
	"errors"
	"strings"
	"testing"
	"unicode/utf16"

	"isrgrade/grader/class/record/students"
	"isrgrade/internal/inputfile"
)

const umlautRoster = "id\tname\r\n42\tRené Müller 𝔄\r\n"

// utf16Text encodes text like a spreadsheet's "Unicode text" format.
func utf16Text(order binary.AppendByteOrder, text string) string {
	var units []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		units = order.AppendUint16(units, unit)
	}
	return string(units)
}

func TestARosterIsReadInUTF8AndUTF16(t *testing.T) {
	t.Parallel()
	for why, text := range map[string]string{
		"UTF-8":                 umlautRoster,
		"UTF-8 with a mark":     "\ufeff" + umlautRoster,
		"UTF-16, little endian": utf16Text(binary.LittleEndian, "\ufeff"+umlautRoster),
		"UTF-16, big endian":    utf16Text(binary.BigEndian, "\ufeff"+umlautRoster),
	} {
		read, err := ParseRoster("roster.csv", []byte(text))
		if err != nil {
			t.Errorf("%s: %v", why, err)
			continue
		}
		submissions := FromStored([]students.Student{{ID: "42"}})
		if read.Join(submissions); submissions[0].Name != "René Müller 𝔄" {
			t.Errorf("%s: the name is %q", why, submissions[0].Name)
		}
	}
}

func TestARosterInAnotherEncodingIsOneClearError(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		why, text string
		line      int
	}{
		{"Windows-1252", "id,name\n1,Ada\n2,M\xfcller\n", 3},
		{"UTF-8 that is cut off", "id,name\n1,M\xc3", 2},
		{"UTF-16 without a mark", utf16Text(binary.LittleEndian, umlautRoster), 1},
	} {
		_, err := ParseRoster("roster.csv", []byte(test.text))
		var wrong *inputfile.Error
		if !errors.As(err, &wrong) || wrong.Line != test.line || !strings.Contains(err.Error(), "CSV UTF-8") {
			t.Errorf("%s: the error is %v; want one in line %d that says how to save the file", test.why, err, test.line)
		}
	}
}
