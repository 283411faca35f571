// Package html writes the page of a submission, and holds the templates of all pages. A page
// is a single file, and its Content-Security-Policy forbids loading anything else.
package html

import (
	"bufio"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"strings"
	"sync"

	"isrgrade/cases"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

//go:embed page/*.html
var pageFiles embed.FS

//go:embed page/style.css
var style string

//go:embed page/index.js
var script string

var templates = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{"splitCode": splitCode}).ParseFS(pageFiles, "page/*.html"))
})

// WriteHTMLWithSource writes the page of one result. The argument source, the submission's code, may be
// empty.
func WriteHTMLWithSource(w io.Writer, result result.Result, tracks *Dialects, source Source) error {
	return WritePage(w, studentPageFile, func(frame Frame) any {
		frame.Title = textfmt.VisibleLines(wording.DisplayName(result))
		result.Locations = source.withSourceLines(wording.ShownLocations(result))
		page := newStudentPage(frame, result, tracks)
		page.Source = source.visible()
		page.SourceViews = page.Source.views(page.Locations)
		return page
	})
}

// Tracks looks up a track by its id.
type Tracks func(id string) (cases.Track, bool)

// The names of the templates.
const (
	studentPageFile = "student.html"
	IndexPageFile   = "index.html"
)

// Frame holds the fields that every page has.
type Frame struct {
	Title  string
	Style  template.CSS
	Script template.JS
	// Policy is the Content-Security-Policy. It allows only the inline style and script,
	// identified by their hashes.
	Policy string
}

// WritePage writes a page from the named template. The argument page is a function that receives the
// fields common to all pages and returns the template's data.
func WritePage(w io.Writer, name string, page func(Frame) any) error {
	policy := "default-src 'none'; base-uri 'none'; form-action 'none'; style-src " + hashSource(style)
	if name == IndexPageFile {
		policy += "; script-src " + hashSource(script)
	}
	data := page(Frame{Style: template.CSS(style), Script: template.JS(script), Policy: policy})
	// Buffer the output, because a template writes only a few bytes at a time.
	buffered := bufio.NewWriter(w)
	err := templates().ExecuteTemplate(buffered, name, data)
	if err == nil {
		err = buffered.Flush()
	}
	if err != nil {
		return fmt.Errorf("write the page: %w", err)
	}
	return nil
}

// hashSource returns the Content-Security-Policy source that allows an inline style or
// script.
func hashSource(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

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
