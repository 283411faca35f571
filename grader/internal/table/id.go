package table

import (
	"regexp"
	"strings"
	"sync"
)

// participant is the prefix of the ids in Moodle's grading worksheet.
const participant = "participant "

// ID extracts the id from a cell. For the id 501, Moodle writes "Participant 501", Brightspace writes
// "#501", and tools that treat ids as numbers write "501.0".
func ID(text string) string {
	text = strings.TrimPrefix(strings.Join(strings.Fields(text), " "), "#")
	if len(text) > len(participant) && strings.EqualFold(text[:len(participant)], participant) {
		text = text[len(participant):]
	}
	if whole, found := strings.CutSuffix(text, ".0"); found && strings.Trim(whole, "0123456789") == "" {
		return whole
	}
	return text
}

var shortened = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^[1-9]([.,][0-9]+)?E\+[0-9]+$`) })

// IsShortened reports whether a spreadsheet saved a long id in scientific notation, such as
// 1.23457E+11. That loses digits, so several students may share it.
func IsShortened(id string) bool { return shortened().MatchString(id) }

// KeepIDs is the advice for a table whose ids were shortened.
const KeepIDs = "take the file as the platform gave it, or format the column as text before you save it"
