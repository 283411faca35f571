package gen

import (
	_ "embed"
	"strings"

	"isrgrade/reference"
)

// originalTitles has a line "TRACK/ID TITLE" for each mistake whose title has changed since version
// gen/2 of the generator. The comments in generated traces keep the original title, because a seed
// must always produce the same bytes.
//
//go:embed titles.txt
var originalTitles string

// citedTitle returns the title of a mistake for the comment of a generated trace: the one in originalTitles if the title has
// changed, and otherwise the current one.
func citedTitle(track string, mistake *reference.Metadata) string {
	for line := range strings.Lines(originalTitles) {
		if title, found := strings.CutPrefix(line, track+"/"+mistake.ID+" "); found {
			return strings.TrimSpace(title)
		}
	}
	return mistake.Title
}
