// Package handout prepares the text of an exercise for a student who has only the executable.
package handout

import (
	"regexp"

	"isrgrade/cases"
	"isrgrade/docs"
)

// relativeLink matches a Markdown link to another file. Its group is the link's text.
var relativeLink = regexp.MustCompile(`\[([^\]]*)\]\([^)#:][^):]*\)`)

// Markdown returns the text of a track's exercise. It begins with a heading of the first level.
func Markdown(track *cases.Track) ([]byte, error) {
	text, err := docs.Handout(track.ID)
	if err != nil {
		return nil, err
	}
	return relativeLink.ReplaceAll(text, []byte("$1")), nil
}
