package sourceedit

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// A mutant schema is a source that holds many edits, so that one build serves them all. Each edited statement S becomes
//
//	if (n < 7 || n > 8) { S } else if (n == 7) { S with one edit } else { S with another }
//
// where n is the number in the environment variable SwitchVariable. With n = 0, the program runs unedited.

// SwitchVariable is the environment variable that selects an edit of a schema.
const SwitchVariable = "ISRGRADE_EDIT"

// A Switch is the code with which a language reads SwitchVariable. In all fields, FILE stands for a number that distinguishes
// the files of a program.
type Switch struct {
	Number string // the expression for the number of the selected edit
	// Head is inserted at the start of a file, or after the first match of the regular expression After. Tail is appended.
	Head, After, Tail string
	// Omit, if not empty, is a regular expression for code whose first group is left out of a schema.
	Omit string
}

// A Schema is the text of a file with several edits.
type Schema struct {
	Text    string
	Numbers []int // for each edit, the value of the switch that selects it

	lines []schemaLine
	file  File
	edits []Edit
}

// A schemaLine says where a line of a schema comes from.
type schemaLine struct {
	edit int // the index of the edit whose copy has the line, or -1
	at   int // a position in the source
}

// unitOf returns the statements that a schema must copy for an edit, and reports whether there are any. There are none for an
// edit outside of functions, as of a field's type. Two units are either disjoint, or one contains the other.
func (f File) unitOf(e Edit) (span, bool) {
	changed := f.changedBy(e)
	for s := f.statementAt(changed.start); s != nil; s = s.parent.owner {
		if !s.isCode() {
			continue
		}
		if changed.isInside(s.span) && !f.isDeclaration(s) && !strings.HasPrefix(f.source[s.start:changed.start]+e.Text, "else") {
			return s.span, true
		}
		// A declared name must stay visible to the rest of the block, and an added else needs the if before it.
		first, last := s, s
		if !f.isDeclaration(s) && changed.isInside(s.span) {
			first = cmp.Or(s.neighbor(-1), s)
		}
		for last.neighbor(1) != nil {
			last = last.neighbor(1)
		}
		if changed.end <= last.end {
			return span{first.start, last.end}, true
		}
	}
	return span{}, false
}

// changedBy returns the range of f.source that an edit replaces, without the white space and comments that a removal includes.
func (f File) changedBy(e Edit) span {
	s := span{e.From + 1, e.To + 1}
	if old := f.codeOf(s); e.Text == "" && strings.HasSuffix(old, "\n") {
		s.start += len(old) - len(strings.TrimLeft(old, " \t\r\n"))
		s.end = s.start + len(strings.TrimSpace(old))
	}
	return s
}

// SchemaCost returns about how many bytes of code an edit adds to a schema, and reports whether a schema can hold it.
func (f File) SchemaCost(e Edit) (int, bool) {
	const switchCost = 20
	unit, ok := f.unitOf(e)
	return switchCost + len(f.codeOf(unit)) - strings.Count(f.codeOf(unit), " "), ok
}

// Schema returns the file with the given edits, all of which a schema must be able to hold. Their numbers begin with first.
// No two files of a program may get the same value for that.
func (f File) Schema(edits []Edit, first int) Schema {
	f.source = f.withoutOmitted()
	w := schemaWriter{Numbers: make([]int, len(edits)), file: f, edits: edits, next: first, byUnit: map[span][]int{}}
	for i, e := range edits {
		unit, _ := f.unitOf(e)
		w.byUnit[unit] = append(w.byUnit[unit], i)
	}
	w.units = slices.SortedFunc(maps.Keys(w.byUnit), func(a, b span) int { return cmp.Or(a.start-b.start, b.end-a.end) })
	inFile := strings.NewReplacer("FILE", strconv.Itoa(first))
	w.number = inFile.Replace(f.syntax.Switch.Number)
	start := 1 // after the \n that Parse added
	if after := regexp.MustCompile(f.syntax.Switch.After).FindStringIndex(f.source[start:]); after != nil && (len(w.units) == 0 || start+after[1] <= w.units[0].start) {
		start += after[1]
	}
	w.write(f.source[1:start]+inFile.Replace(f.syntax.Switch.Head), -1, 0)
	w.writeUnedited(span{start, len(f.source)})
	w.write(inFile.Replace(f.syntax.Switch.Tail), -1, 0)
	w.Text = w.text.String()
	return w.Schema
}

// withoutOmitted returns f.source with blanks for the code that [Switch.Omit] selects.
func (f File) withoutOmitted() string {
	if f.syntax.Switch.Omit == "" {
		return f.source
	}
	source := []byte(f.source)
	for _, at := range regexp.MustCompile(f.syntax.Switch.Omit).FindAllStringSubmatchIndex(f.code, -1) {
		copy(source[at[2]:], strings.Repeat(" ", at[3]-at[2]))
	}
	return string(source)
}

type schemaWriter struct {
	Schema
	text   strings.Builder
	units  []span // the units that are not yet written, each before those that it contains
	byUnit map[span][]int
	number string
	next   int
}

func (w *schemaWriter) write(text string, edit, at int) {
	w.text.WriteString(text)
	for range strings.Count(text, "\n") {
		w.lines = append(w.lines, schemaLine{edit, at})
	}
}

// writeUnedited writes a range of the source, with a switch around each unit in it.
func (w *schemaWriter) writeUnedited(rest span) {
	copyUpTo := func(end int) {
		for line := range strings.Lines(w.file.source[rest.start:end]) {
			w.write(line, -1, rest.start)
			rest.start += len(line)
		}
	}
	for len(w.units) > 0 && w.units[0].isInside(rest) {
		unit := w.units[0]
		w.units = w.units[1:]
		copyUpTo(unit.start)
		w.writeUnit(unit)
		rest.start = unit.end
	}
	copyUpTo(rest.end)
}

// writeUnit writes the unedited statements first, so that a compiler infers types from them, and reports a conflict in the copy.
func (w *schemaWriter) writeUnit(unit span) {
	first, last := w.next, w.next+len(w.byUnit[unit])-1
	w.next = last + 1
	w.write(fmt.Sprintf("if (%s < %d || %[1]s > %[3]d) {\n", w.number, first, last), -1, unit.start)
	w.writeUnedited(unit)
	w.write("\n", -1, unit.start)
	for i, edit := range w.byUnit[unit] {
		w.Numbers[edit] = first + i
		condition := fmt.Sprintf("if (%s == %d) ", w.number, first+i)
		if first+i == last {
			condition = ""
		}
		changed, source := w.file.changedBy(w.edits[edit]), w.file.source
		w.write("} else "+condition+"{ "+source[unit.start:changed.start]+w.edits[edit].Text+source[changed.end:unit.end]+"\n", edit, unit.start)
	}
	w.write("}", -1, unit.end)
}

// EditOn returns the index of the edit whose copy has the given line of the schema, counted from 1.
func (s Schema) EditOn(line int) (int, bool) {
	if line < 1 || line > len(s.lines) {
		return 0, false
	}
	return s.lines[line-1].edit, s.lines[line-1].edit >= 0
}

// Suspects returns the indices of the edits that may have caused a compiler's error on a line outside all copies, as when an
// edit leaves a variable without a value. Those are the edits of the same function. If some of them add or remove a word of
// the message, it returns only these.
func (s Schema) Suspects(line int, message string) []int {
	if line < 1 || line > len(s.lines) {
		return nil
	}
	var function span
	for in := s.file.statementAt(s.lines[line-1].at); in != nil; in = in.parent.owner {
		if slices.ContainsFunc(in.blocks, func(b *block) bool { return b.isCode }) {
			function = in.span
		}
	}
	var inFunction, named []int
	for i, e := range s.edits {
		changed := s.file.changedBy(e)
		if !changed.isInside(function) {
			continue
		}
		inFunction = append(inFunction, i)
		before := s.file.source[function.start:function.end]
		after := s.file.source[function.start:changed.start] + e.Text + s.file.source[changed.end:function.end]
		if slices.ContainsFunc(wordsOf(message), func(word string) bool { return countWord(before, word) != countWord(after, word) }) {
			named = append(named, i)
		}
	}
	if named != nil {
		return named
	}
	return inFunction
}

func countWord(text, word string) (count int) {
	for other := range strings.FieldsFuncSeq(text, func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		if other == word {
			count++
		}
	}
	return count
}
