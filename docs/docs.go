// Package docs embeds the documentation so that isrgrade can show it.
package docs

import (
	"embed"
	"fmt"
	"io/fs"
)

//go:embed */*.md pictures/failover-*.svg
var files embed.FS

// Handout returns a track's handout in Markdown. Every track must have one, docs/exercises/<track>.md.
// It also returns any other page, given its name without ".md".
func Handout(track string) ([]byte, error) {
	name := track + ".md"
	if found, _ := fs.Glob(files, "*/"+name); len(found) == 1 {
		name = found[0]
	}
	text, err := files.ReadFile(name)
	if err != nil {
		return nil, fmt.Errorf("read the handout of %s: %w", track, err)
	}
	return text, nil
}
