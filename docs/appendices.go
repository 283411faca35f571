package docs

import (
	"regexp"
	"strings"
)

// headingStart matches the start of a heading. It suits only documents without example traces, because a
// comment in a trace begins in the same way.
var headingStart = regexp.MustCompile(`(?m)^#+ `)

// PictureLine matches a picture that is a paragraph of its own. Its group is the picture's name for [Picture].
var PictureLine = regexp.MustCompile(`(?m)^\n!\[.*\]\(\.\./pictures/(.*)\)\n`)

// Picture returns a picture of a handout's appendix.
func Picture(name string) ([]byte, error) { return files.ReadFile("pictures/" + name) }

// WithAppendices appends the documents named TRACK-*.md to which a handout links, and makes each link
// point to the appended section.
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
		text += "\n" + headingStart.ReplaceAllString(string(source), "#$0")
	}
	return text, nil
}
