// Package handout prepares the text of an exercise for a student who has only the executable. It takes the
// track's document from docs/, replaces the links into the repository, and rewrites the passages that
// depend on the dialect.
package handout

import (
	"fmt"
	"regexp"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
	"isrgrade/docs"
	"isrgrade/grader/report"
	"isrgrade/grader/report/site"
	"isrgrade/internal/suggest"
)

var (
	// documentLink matches a link to another document. Its groups are the link's text, the document's
	// name without ".md", and the section.
	documentLink = regexp.MustCompile(`\[([^\]]*)\]\((?:[^():]*/)?([^():/]*)\.md(?:#([^()]*))?\)`)
	// command matches the start of a command line that takes --track and --dialect.
	command = regexp.MustCompile("(?m)(?:^    |`)isrgrade (?:starter|check|cases|explain|expect|mistakes) ")
)

// Markdown returns the text of a track's exercise, in the track's dialect. The text begins with a heading
// of the first level, and links to nothing outside itself.
func Markdown(track *cases.Track) ([]byte, error) {
	source, err := docs.Handout(track.ID)
	if err != nil {
		return nil, err
	}
	text := string(source)
	if dialect.Of(track.Model) != nil {
		if text, err = inDialect(text, track); err != nil {
			return nil, fmt.Errorf("write the handout in the dialect %s: %w", track.DialectName(), err)
		}
	}
	if text, err = docs.WithAppendices(text, track.ID); err != nil {
		return nil, err
	}
	text = docs.PictureLine.ReplaceAllString(text, "") // pictures are separate files
	text = documentLink.ReplaceAllStringFunc(text, func(link string) string {
		groups := documentLink.FindStringSubmatch(link)
		return replaceLink(groups[1], groups[2], groups[3], track.ID)
	})
	return []byte(text), nil
}

// replaceLink returns the text that stands for a link to the named document. It names the command that
// gives the document's content, if there is one.
func replaceLink(label, document, section, trackID string) string {
	_, isTrack := tracks.Find(document)
	switch {
	case isTrack && document != trackID:
		// The flag is needed even for the default track, since the student's folder may select another one.
		return label + " (`" + suggest.Command("handout --track %s", document) + "`)"
	case section == "a-web-site-for-students":
		return label + " (`" + suggest.Example("export site FOLDER") + "`)"
	default:
		return label
	}
}

// WithFlags adds flags to the isrgrade commands that a handout shows. The flags must be quoted for a shell.
func WithFlags(markdown []byte, flags []string) []byte {
	if len(flags) == 0 {
		return markdown
	}
	return command.ReplaceAllFunc(markdown, func(start []byte) []byte {
		return fmt.Appendf(nil, "%s%s ", start, strings.Join(flags, " "))
	})
}

// HTML converts the result of [Markdown] to a page that needs no other file.
func HTML(markdown []byte) ([]byte, error) {
	return site.SinglePage(markdown, report.Style())
}
