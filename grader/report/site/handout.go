package site

import (
	"bytes"
	"fmt"
	"html/template"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"

	"isrgrade/docs"
)

func handoutPage(track string) string { return track + "-handout.html" }

// trackHandout converts a track's handout and its appendices to HTML. The body is without the title, because every
// page of the site has its title at the top.
func (w *writer) trackHandout(track *Track) (title string, body template.HTML, err error) {
	markdown, err := docs.WithAppendices(string(track.Handout), track.ID)
	if err != nil {
		return "", "", err
	}
	for _, picture := range docs.PictureLine.FindAllStringSubmatch(markdown, -1) {
		svg, err := docs.Picture(picture[1])
		w.add(picture[1], svg, err)
	}
	// The site has the pictures beside its pages, and the playground itself in place of the manual's section on it.
	markdown = strings.NewReplacer("](../pictures/", "](",
		"](../instructors/instructor.md#a-web-site-for-students)", "](play.html#track="+track.ID+")").Replace(markdown)
	title, rest := cutTitle(markdown)
	body, err = w.handout([]byte(rest), "main", "stages")
	return title, body, err
}

// cutTitle splits a handout into its title, which is its first line, and the rest.
func cutTitle(markdown string) (title, rest string) {
	title, rest, _ = strings.Cut(strings.TrimPrefix(markdown, "# "), "\n")
	return title, rest
}

// handout converts a handout, the Markdown description of an exercise, to HTML. Links to other handouts
// point to their pages on the site, and links to other documents of the repository become plain text.
// No heading gets one of usedIDs, the ids of the page around the handout.
func (w *writer) handout(markdown []byte, usedIDs ...string) (template.HTML, error) {
	context := parser.NewContext()
	for _, id := range usedIDs {
		context.IDs().Put([]byte(id))
	}
	reader := parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID())
	document := reader.Parse(markdown, parser.WithContext(context))
	for _, link := range documentLinks(document, markdown) {
		name, section, _ := strings.Cut(link.Destination.Value(markdown), "#")
		if page := w.pageOf(name); page != "" {
			target := strings.TrimSuffix(page+"#"+section, "#")
			link.Destination = text.NewSingleLineValueFromString(target, text.IdentityDecoder)
		} else {
			unlink(link)
		}
	}
	var page bytes.Buffer
	renderer := html.New(html.WithExtensions(extension.NewTableHTMLRenderer()))
	if err := renderer.Render(&page, markdown, document); err != nil {
		return "", fmt.Errorf("render the handout: %w", err)
	}
	return template.HTML(page.String()), nil
}

// SinglePage converts a handout to a page that needs no other file. The handout's first line must be its
// title. The argument style is the reports' style sheet.
func SinglePage(markdown []byte, style string) ([]byte, error) {
	var w writer // a writer without tracks turns all links to other documents into plain text
	body, err := w.handout(markdown)
	if err != nil {
		return nil, err
	}
	layout, err := template.ParseFS(pages, "page/single.html")
	if err != nil {
		return nil, fmt.Errorf("read the page's template: %w", err)
	}
	title, _ := cutTitle(string(markdown))
	var page bytes.Buffer
	if err := layout.Execute(&page, map[string]any{"Title": title, "Style": template.CSS(style), "Body": body}); err != nil {
		return nil, fmt.Errorf("write the page: %w", err)
	}
	return page.Bytes(), nil
}

// pageOf returns the site's page for a document of the repository, or "".
func (w *writer) pageOf(document string) string {
	if document == "play.html" {
		return document
	}
	for _, track := range w.tracks {
		if document == track.ID+".md" {
			return handoutPage(track.ID)
		}
	}
	return ""
}

// documentLinks returns the links to other documents of the repository.
func documentLinks(document ast.Node, markdown []byte) []*ast.Link {
	var links []*ast.Link
	// Walk fails only if the callback does, and this callback never fails.
	_ = ast.Walk(document, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		link, is := node.(*ast.Link)
		if !is || !entering {
			return ast.WalkContinue, nil
		}
		target := link.Destination.Value(markdown)
		if !strings.Contains(target, "://") && !strings.HasPrefix(target, "#") {
			links = append(links, link)
		}
		return ast.WalkContinue, nil
	})
	return links
}

// unlink replaces a link with its text.
func unlink(link *ast.Link) {
	parent := link.Parent()
	for child := link.FirstChild(); child != nil; child = link.FirstChild() {
		parent.InsertBefore(link, child)
	}
	parent.RemoveChild(link)
}
