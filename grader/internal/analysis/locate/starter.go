package locate

import (
	"cmp"
	"strings"

	"github.com/sergi/go-diff/diffmatchpatch"
)

// isStarterLine reports whether an edit is reported on a line that the student has taken from the starter, unchanged.
func (s *search) isStarterLine(e edit) bool {
	if s.Starter == nil {
		return false
	}
	if s.starterLines[e.File] == nil {
		s.starterLines[e.File] = commonLines(s.files[e.File], s.Starter(e.File))
	}
	return s.starterLines[e.File][e.Line]
}

// commonLines returns the numbers of the lines that a source has kept from a starter. A source with less than a third of the
// starter's text was written without it, and has none.
func commonLines(source, starter string) map[int]bool {
	codes := map[string]rune{}
	encode := func(text string) (lines []rune) {
		for line := range strings.Lines(text) {
			key := strings.Join(strings.Fields(line), "")
			codes[key] = cmp.Or(codes[key], rune(len(codes)+1))
			lines = append(lines, codes[key])
		}
		return lines
	}
	lines := strings.Split(source, "\n")
	common, at, size := map[int]bool{}, 0, 0
	for _, part := range diffmatchpatch.New().DiffMainRunes(encode(starter), encode(source), false) {
		if part.Type == diffmatchpatch.DiffDelete {
			continue
		}
		for range part.Text {
			at++
			if part.Type == diffmatchpatch.DiffEqual {
				common[at] = true
				size += len(lines[at-1])
			}
		}
	}
	if 3*size < len(starter) {
		clear(common)
	}
	return common
}
