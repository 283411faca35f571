package html

import (
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// Source is the text of a submission, for its page.
type Source struct {
	Files     []SourceFile
	Truncated bool // there is more than Files holds
}

// SourceFile is one file of a submission.
type SourceFile struct {
	Name string
	Text string
}

// visible escapes control characters, except for the tabs and line ends of any editor.
func (s Source) visible() Source {
	shown := Source{Truncated: s.Truncated}
	for _, file := range s.Files {
		text := strings.ReplaceAll(strings.TrimPrefix(file.Text, "\ufeff"), "\r\n", "\n")
		parts := strings.Split(text, "\t")
		for i := range parts {
			parts[i] = wording.VisibleLines(parts[i])
		}
		shown.Files = append(shown.Files, SourceFile{wording.Visible(file.Name), strings.Join(parts, "\t")})
	}
	return shown
}

// quoted fills in the text of the locations' lines, which a stored result lacks.
func (s Source) quoted(locations []grader.Location) []grader.Location {
	locations = slices.Clone(locations)
	for i, one := range locations {
		at := slices.IndexFunc(s.Files, func(file SourceFile) bool { return file.Name == one.File })
		if at < 0 || one.Source != "" {
			continue
		}
		if lines := strings.Split(strings.TrimPrefix(s.Files[at].Text, "\ufeff"), "\n"); one.Line >= 1 && one.Line <= len(lines) {
			locations[i].Source = strings.TrimSuffix(lines[one.Line-1], "\r")
		}
	}
	return locations
}

// sourceView is a file of the page, with the lines of the locations highlighted.
type sourceView struct {
	Name  string
	Lines []sourceViewLine
	Open  bool
}

type sourceViewLine struct {
	Text        string // with its line end
	Highlighted bool
}

// highlighted returns the files to show. The first is open, and so is each with a location.
func (s Source) highlighted(locations []grader.Location) []sourceView {
	var views []sourceView
	for i, file := range s.Files {
		view := sourceView{Name: file.Name, Open: i == 0}
		for text := range strings.Lines(file.Text) {
			located := slices.ContainsFunc(locations, func(one grader.Location) bool {
				return one.File == file.Name && one.Line == len(view.Lines)+1
			})
			view.Lines = append(view.Lines, sourceViewLine{text, located})
			view.Open = view.Open || located
		}
		views = append(views, view)
	}
	return views
}
