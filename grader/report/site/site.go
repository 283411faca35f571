// Package site generates a static web site about the tracks: handouts, stages, mistakes,
// a playground and a quiz. The pages work from file URLs and from any web server, and
// make no network requests.
//
// All content comes from the tracks. The interactive pages run the reference implementation of the rules,
// compiled to WebAssembly (see cmd/playground).
package site

import (
	"bytes"
	"cmp"
	"embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/play"
	"isrgrade/reference"
)

//go:embed page
var pages embed.FS

// Track is a track with its content for the site.
type Track struct {
	*cases.Track
	Handout []byte // Markdown
	// Suites holds the quiz's traces: one generated suite per seed, starting at seed 1.
	Suites [][]*cases.Trace
	// Shortest holds the smallest trace that shows each mistake, in the order of the track's Names.
	// An entry is nil if no such trace is known.
	Shortest []*Example
}

// Example is a trace that exposes a mistake.
type Example struct {
	Trace *cases.Trace
	// Right and Wrong are the first output line that differs, as printed by a correct program and by a
	// program with the mistake. Either is "" if that program prints no such line.
	Right   string
	Wrong   string
	Picture template.HTML
}

// File is one file of the site.
type File struct {
	Name string
	Text []byte
}

// Files generates the site. The argument style is the reports' style sheet, which the site extends, and program is
// cmd/playground, compiled to WebAssembly and compressed with gzip.
func Files(tracks []Track, style string, program []byte) ([]File, error) {
	templates, err := template.ParseFS(pages, "page/*.html")
	if err != nil {
		return nil, fmt.Errorf("read the site's templates: %w", err)
	}
	w := writer{templates: templates, tracks: tracks}
	w.page("index.html", "index.html", "Explore Kafka replication", "", nil)
	w.page("play.html", "play.html", "Playground", tracks[0].ID, nil)
	w.page("quiz.html", "quiz.html", "Ten questions", tracks[0].ID, nil)
	for i := range tracks {
		w.trackPages(&tracks[i])
	}
	w.scripts(style, program)
	return w.files, w.err
}

// writer collects the files of the site as they are generated, and keeps the first error.
type writer struct {
	templates *template.Template
	tracks    []Track
	files     []File
	err       error
}

func (w *writer) add(name string, text []byte, err error) {
	if err != nil && w.err == nil {
		w.err = fmt.Errorf("make %s: %w", name, err)
	}
	w.files = append(w.files, File{name, text})
}

// pageData is the data for all templates. Handout, Stages and Topics are set only for the
// pages that use them.
type pageData struct {
	Title   string
	Track   string
	Links   []link
	Tracks  []trackSummary
	Handout template.HTML
	Stages  []cases.Stage
	Topics  []topic
	Classic []reference.Metadata
}

// link is one of the links at the top of a page.
type link struct {
	Text string
	// Pattern is the address, with TRACK in place of the track's id. The playground and the quiz fill it in again when
	// the reader selects another track.
	Pattern string
	Address string // "" for the page itself, where following the link would only lose the reader's work
}

type trackSummary struct {
	ID, Title        string
	Stages, Mistakes int
}

func summaries(tracks []Track) []trackSummary {
	all := make([]trackSummary, len(tracks))
	for i, track := range tracks {
		all[i] = trackSummary{track.ID, track.Title, len(track.Stages), len(track.Names())}
	}
	return all
}

// page executes the template templateName, and adds the result to the site as the file with the given name. The argument
// track is the id of the page's track, or "". If fill is not nil, it is called first to add the page's own data.
func (w *writer) page(name, templateName, title, track string, fill func(*pageData)) {
	data := pageData{Title: title, Track: track, Links: links(name, track), Tracks: summaries(w.tracks)}
	if fill != nil {
		fill(&data)
	}
	var text bytes.Buffer
	err := w.templates.ExecuteTemplate(&text, templateName, data)
	w.add(name, text.Bytes(), err)
}

// links returns the links at the top of the named page. Those of a track's page lead to pages of the same track.
func links(name, track string) []link {
	all := []link{
		{Text: "Overview", Pattern: "index.html"},
		{Text: "Playground", Pattern: "play.html#track=TRACK"},
		{Text: "Quiz", Pattern: "quiz.html#track=TRACK"},
	}
	if track != "" {
		all = append(all,
			link{Text: "Handout", Pattern: handoutPage("TRACK")},
			link{Text: "Mistakes", Pattern: "TRACK-mistakes.html"})
	}
	for i := range all {
		address := strings.TrimSuffix(strings.Replace(all[i].Pattern, "TRACK", track, 1), "#track=")
		if page, _, _ := strings.Cut(address, "#"); page != name {
			all[i].Address = address
		}
	}
	return all
}

func (w *writer) trackPages(track *Track) {
	title, handout, err := w.trackHandout(track)
	if err != nil {
		w.add(handoutPage(track.ID), nil, err)
		return
	}
	w.page(handoutPage(track.ID), "handout.html", title, track.ID, func(data *pageData) {
		data.Handout, data.Stages = handout, track.Stages
	})
	w.page(track.ID+"-mistakes.html", "mistakes.html", "Common mistakes: "+track.Title, track.ID, func(data *pageData) {
		data.Topics = topics(track)
		data.Classic = track.Classic()
	})
}

// scripts adds the style sheet, the JavaScript files, the WebAssembly program and the quiz's traces.
func (w *writer) scripts(style string, program []byte) {
	siteStyle, err := pages.ReadFile("page/site.css")
	w.add("style.css", append([]byte(style+"\n"), siteStyle...), err)
	scripts := []string{"engine.js", "page.js", "play.js", "play-buttons.js", "play-draw.js", "play-own.js", "quiz.js"}
	for _, name := range scripts {
		text, err := pages.ReadFile("page/" + name)
		w.add(name, text, err)
	}
	w.add("program.js", []byte(`const playgroundProgram = "`+base64.StdEncoding.EncodeToString(program)+"\";\n"), nil)
	traces, err := quizTraces(w.tracks)
	w.add("traces.js", traces, err)
}

func quizTraces(tracks []Track) ([]byte, error) {
	all := map[string][][]string{}
	for _, track := range tracks {
		for _, suite := range track.Suites {
			var texts []string
			for _, trace := range suite {
				texts = append(texts, string(trace.Input()))
			}
			all[track.ID] = append(all[track.ID], texts)
		}
	}
	encoded, err := json.Marshal(all)
	if err != nil {
		return nil, fmt.Errorf("write the quiz's traces: %w", err)
	}
	return []byte("const quizTraces = " + string(encoded) + ";\n"), nil
}

// topic is a section of the catalogue of mistakes.
type topic struct {
	Name    string
	Entries []entry
}

// entry is one mistake on a track's page of common mistakes.
type entry struct {
	reference.Metadata
	Shortest *exampleView
}

// exampleView is an Example prepared for its template.
type exampleView struct {
	Lines        []string
	Right, Wrong string
	Address      string // URL that opens the trace in the playground
	Picture      template.HTML
}

func topics(track *Track) []topic {
	var all []topic
	for i, mistake := range track.Names() {
		at := slices.IndexFunc(all, func(t topic) bool { return t.Name == mistake.Topic })
		if at < 0 {
			all = append(all, topic{Name: mistake.Topic})
			at = len(all) - 1
		}
		all[at].Entries = append(all[at].Entries, entry{mistake, newExampleView(track, i, mistake.ID)})
	}
	return all
}

func newExampleView(track *Track, i int, id string) *exampleView {
	if i >= len(track.Shortest) || track.Shortest[i] == nil {
		return nil
	}
	example := track.Shortest[i]
	input := string(example.Trace.Input())
	return &exampleView{
		Lines: strings.Split(strings.TrimSuffix(input, "\n"), "\n"), Picture: example.Picture,
		Right: cmp.Or(example.Right, "(nothing)"), Wrong: cmp.Or(example.Wrong, "(nothing)"),
		Address: play.Address("play.html", track.ID, input, id),
	}
}
