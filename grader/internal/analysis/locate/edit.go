package locate

import (
	"path"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/source/sourceline"
)

// An edit replaces the bytes of a file from From up to To with Text.
type edit struct {
	ID       int // chosen by the Python driver
	File     string
	Line     int // the line to report, from 1
	From, To int
	Text     string
	Change   string // the kind of edit, such as result.ChangeRemove
	Note     string // describes the change for the report, if it is not made on the reported line
	// isBroad is set for one of very many edits of its kind. It is not enough that such an edit restores one rule or fixes
	// some cases, because a few of them do so by chance.
	isBroad bool
}

// isDeletion reports whether the edit deletes a statement or a test. Doing that to right code can hide a fault.
func (e edit) isDeletion() bool {
	return e.Change == result.ChangeRemove || e.Change == result.ChangeRemoveTest
}

// sources maps the name of each of a program's files to its [sourceedit.UnixText].
type sources map[string]string

// read returns the text of a file in the program's folder, and caches it in s. It returns "" if the program has no such file.
func (s sources) read(folder, name string) string {
	if _, known := s[name]; known {
		return s[name]
	}
	text := sourceedit.UnixText(strings.Join(sourceline.ReadLines(folder, name), ""))
	if text != "" {
		s[name] = text
	}
	return s[name]
}

// with returns the text of all files with the edits applied, and leaves s unchanged. The edits must not overlap.
func (s sources) with(edits []edit) map[string]string {
	files := map[string]string{}
	lastFirst := slices.SortedFunc(slices.Values(edits), func(a, b edit) int { return b.From - a.From })
	for name, text := range s {
		for _, e := range lastFirst {
			if e.File == name {
				text = text[:e.From] + e.Text + text[e.To:]
			}
		}
		files[name] = text
	}
	return files
}

// wholeLines extends the range of bytes that an edit replaces to whole lines, and returns the start and end of that range.
func (s sources) wholeLines(e edit) (start, end int) {
	text := s[e.File]
	start = strings.LastIndexByte(text[:e.From], '\n') + 1
	endsLine := strings.HasSuffix(e.Text, "\n") || e.Text == "" && e.From == start
	if e.To > start && text[e.To-1] == '\n' && endsLine {
		return start, e.To
	}
	return start, e.To + strings.IndexByte(text[e.To:], '\n') + 1
}

// overlap reports whether two edits change, or are reported on, the same line.
func (s sources) overlap(a, b edit) bool {
	startA, endA := s.wholeLines(a)
	startB, endB := s.wholeLines(b)
	return a.File == b.File && (a.Line == b.Line || startA < endB && startB < endA)
}

// location describes an edit for the report.
func (s sources) location(e edit) result.Location {
	text := s[e.File]
	start, end := s.wholeLines(e)
	patch := &result.Patch{Line: strings.Count(text[:start], "\n") + 1, Delete: strings.Count(text[start:end], "\n"), Insert: []string{}}
	for line := range strings.Lines(text[start:e.From] + e.Text + text[e.To:end]) {
		patch.Insert = append(patch.Insert, strings.TrimRight(line, "\r\n"))
	}
	source := trial.Shortened(strings.Split(text, "\n")[e.Line-1])
	location := result.Location{File: e.File, Line: e.Line, Evidence: result.EvidenceEdit, Change: e.Change, Source: source, Patch: patch}
	if e.Change == "" {
		location.Subject = subjectOf(text[start:end], strings.Join(patch.Insert, "\n"))
	}
	switch {
	case e.Change == result.ChangeRemoveTest:
		indent := strings.TrimSuffix(source, strings.TrimLeft(source, " \t"))
		location.Fix = indent + "(" + e.Note + ")"
	case e.Note != "" && path.Ext(e.File) != ".py":
		location.Fix = source + "  // " + e.Note
	case e.Note != "":
		location.Fix = source + "  # " + e.Note
	case len(patch.Insert) == 0:
		location.Fix = source + "  // remove this statement"
	default:
		location.Fix = trial.Shortened(patch.Insert[0])
	}
	return location
}
