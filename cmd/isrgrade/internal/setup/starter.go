package setup

import (
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/suggest"
)

// ReadHandoutCommand returns the command that prints the handout of the exercise that ctx selects.
func ReadHandoutCommand(ctx *cli.Context) string {
	return suggest.Command("handout %s", cmdflag.Given(ctx, "config", "track", "dialect"))
}

// Starter returns the file name and the text of a track's starter in a language.
func Starter(ctx *cli.Context, language string, track *cases.Track) (name string, text []byte, err error) {
	language = strings.ToLower(language)
	source, found := starter.Find(language)
	if !found {
		return "", nil, usage.Errorf("there is no starter in %q; there are %s. The nearest is %s, "+
			"and the exercise says what any program must do: see `%s`",
			language, starter.Names(), starter.Nearest(language), ReadHandoutCommand(ctx))
	}
	return source.InDialect(*track)
}

// StarterTexts returns the value of [submission.Grader.Starter] for a track.
func StarterTexts(track cases.Track) func(file string) string {
	return func(file string) string {
		for _, source := range starter.Sources() {
			name, text, err := source.InDialect(track)
			if err == nil && filepath.Ext(name) == filepath.Ext(file) {
				return string(text)
			}
		}
		return ""
	}
}
