package docs

import (
	"regexp"
	"strings"
)

var (
	// pictureLine matches a picture that is a paragraph of its own.
	pictureLine = regexp.MustCompile(`(?m)^\n!\[.*\)\n`)
	// headingStart matches the start of a heading. It suits only documents without example traces, because a
	// comment in a trace begins in the same way.
	headingStart = regexp.MustCompile(`(?m)^#+ `)
)

// WithAppendices appends the documents named TRACK-*.md to which a handout links, and makes each link
// point to the appended section. Their pictures are left out, because those are separate files.
func WithAppendices(text, trackID string) (string, error) {
	appendixLink := regexp.MustCompile(`\]\((` + regexp.QuoteMeta(trackID) + `-[\w-]+)\.md\)`)
	for _, link := range appendixLink.FindAllStringSubmatch(text, -1) {
		source, err := Handout(link[1])
		if err != nil {
			return "", err
		}
		title, _, _ := strings.Cut(strings.TrimPrefix(string(source), "# "), "\n")
		anchor := strings.ReplaceAll(strings.ToLower(title), " ", "-")
		text = strings.Replace(text, link[0], "](#"+anchor+")", 1)
		appendix := pictureLine.ReplaceAllString(string(source), "")
		text += "\n" + headingStart.ReplaceAllString(appendix, "#$0")
	}
	return text, nil
}
