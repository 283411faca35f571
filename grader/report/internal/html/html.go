// Package html writes the page of a submission.
package html

import (
	"embed"
	"html/template"
	"io"
	"strings"
	"sync"

	"isrgrade/cases"
	"isrgrade/grader/internal/webpage"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

//go:embed page/*.html
var pageFiles embed.FS

var templates = sync.OnceValue(func() *template.Template {
	parts := webpage.Parts().Funcs(template.FuncMap{"splitCode": splitCode})
	return template.Must(parts.ParseFS(pageFiles, "page/*.html"))
})

// Write writes the page of one result. The submission's source code may be empty.
func Write(w io.Writer, r result.Result, tracks *Dialects, code result.Source) error {
	source := Source(code)
	frame := webpage.NewFrame(textfmt.VisibleLines(wording.DisplayName(r)), "" /* script */)
	r.Locations = source.withSourceLines(r.Locations)
	page := newStudentPage(frame, r, tracks)
	page.Source = source.visible()
	page.SourceViews = page.Source.views(page.Locations)
	return webpage.Write(w, templates(), "student.html", page)
}

// Tracks looks up a track by its id.
type Tracks func(id string) (cases.Track, bool)

// span is a part of a sentence that is either plain text or code.
type span struct {
	Text   string
	IsCode bool
}

// splitCode splits a sentence into plain text and code, which is enclosed in backticks. If the number of backticks is odd, it
// returns the whole sentence as plain text.
func splitCode(text string) []span {
	if strings.Count(text, "`")%2 == 1 {
		return []span{{Text: text}}
	}
	var spans []span
	for i, part := range strings.Split(text, "`") {
		spans = append(spans, span{part, i%2 == 1})
	}
	return spans
}
