// Package html writes the page of a submission.
package html

import (
	"cmp"
	"embed"
	"html/template"
	"io"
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
	parts := webpage.Parts().Funcs(template.FuncMap{"capitalized": wording.Capitalized})
	return template.Must(parts.ParseFS(pageFiles, "page/*.html"))
})

// PageOptions hold what a page shows besides the result. Each may be empty.
type PageOptions struct {
	wording.Options
	Title  string // by default the name of the program
	Facts  []Fact // further facts about the program
	Commit string
	Source result.Source
	// FinalScore is shown in place of the result's score. Steps lead to it, and DecisionNote says why.
	FinalScore   *result.Points
	Steps        []ScoreStep
	DecisionNote string
	ScoreNote    string // a sentence on what may still change the score
	IsHeld       bool   // whether the score waits for the instructor
}

// A ScoreStep is one change of a score.
type ScoreStep struct {
	Text   string        // such as "2 deducted"
	Score  result.Points // after the step
	Remark string        // a further sentence, or ""
}

// A Fact is a named value that a report lists, unless the value is empty.
type Fact struct{ Name, Value string }

// Write writes the page of one result.
func Write(w io.Writer, r result.Result, tracks *Dialects, options PageOptions) error {
	source := Source(options.Source)
	frame := webpage.NewFrame(textfmt.VisibleLines(cmp.Or(options.Title, r.Program)), "" /* script */)
	r.Locations = source.withSourceLines(r.Locations)
	page := newStudentPage(frame, r, tracks, textfmt.MapStrings(options, textfmt.VisibleLines))
	page.Source = source.visible()
	page.SourceViews = page.Source.views(page.Locations)
	return webpage.Write(w, templates(), "student.html", page)
}

// Tracks looks up a track by its id.
type Tracks func(id string) (cases.Track, bool)
