// Package docs embeds the documentation so that isrgrade can show it.
package docs

import (
	"embed"
	"fmt"
)

//go:embed *.md
var files embed.FS

// Handout returns a track's handout in Markdown. Every track must have one, docs/<track>.md.
func Handout(track string) ([]byte, error) {
	text, err := files.ReadFile(track + ".md")
	if err != nil {
		return nil, fmt.Errorf("read the handout of %s: %w", track, err)
	}
	return text, nil
}
