package html

import (
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// Source is the text of a submission, for its page.
type Source result.Source

// visible returns a copy of s in which control characters are replaced by visible symbols. It keeps tabs
// and newlines, converts CRLF to LF, and drops a byte order mark.
func (s Source) visible() Source {
	shown := Source{Truncated: s.Truncated}
	for _, file := range s.Files {
		text := strings.ReplaceAll(strings.TrimPrefix(file.Text, "\ufeff"), "\r\n", "\n")
		parts := strings.Split(text, "\t")
		for i := range parts {
			parts[i] = textfmt.VisibleLines(parts[i])
		}
		shown.Files = append(shown.Files, result.SourceFile{Name: textfmt.Visible(file.Name), Text: strings.Join(parts, "\t")})
	}
	return shown
}

// withSourceLines returns a copy of locations, the source lines suspected of a fault, with the text of each line
// filled in from s. A result that was read from disk has only the line numbers.
func (s Source) withSourceLines(locations []result.Location) []result.Location {
	locations = slices.Clone(locations)
	for i, location := range locations {
		at := slices.IndexFunc(s.Files, func(file result.SourceFile) bool { return file.Name == location.File })
		if at < 0 || location.Source != "" {
			continue
		}
		if lines := strings.Split(strings.TrimPrefix(s.Files[at].Text, "\ufeff"), "\n"); location.Line >= 1 && location.Line <= len(lines) {
			locations[i].Source = strings.TrimSuffix(lines[location.Line-1], "\r")
		}
	}
	return locations
}

// sourceView is a source file as the page shows it, with the suspected lines highlighted.
type sourceView struct {
	Name  string
	Lines []sourceViewLine
}

type sourceViewLine struct {
	Text        string // with its line end
	Highlighted bool
}

// views returns the files to show, with the lines of the locations highlighted.
func (s Source) views(locations []result.Location) []sourceView {
	var views []sourceView
	for _, file := range s.Files {
		view := sourceView{Name: file.Name}
		for text := range strings.Lines(file.Text) {
			located := slices.ContainsFunc(locations, func(location result.Location) bool {
				return location.File == file.Name && location.Line == len(view.Lines)+1
			})
			view.Lines = append(view.Lines, sourceViewLine{text, located})
		}
		views = append(views, view)
	}
	return views
}
