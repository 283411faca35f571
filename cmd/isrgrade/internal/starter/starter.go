// Package starter finds the starter for a language and adapts it to a dialect. Adapting
// replaces the parts that read and print with code made from the dialect's templates and
// keeps the rest, so that each starter exists only once.
package starter

import (
	"embed"
	"fmt"
	"path"
	"regexp"
	"strings"
	"text/template"

	"isrgrade/internal/dialect"
)

//go:embed templates
var templates embed.FS

// part is a passage of a starter, from the first occurrence of from through the next
// occurrence of to. The named template of the language replaces it.
type part struct{ template, from, to string }

// endOfFile as part.to makes the part reach to the end of the starter.
const endOfFile = "\x00"

// Adapt converts the file name and the text of a starter from the handout's dialect to d. It
// returns an *UnsupportedError if no simple parser can read d.
func Adapt(name, text string, d *dialect.Dialect) (newName, newText string, err error) {
	extension := path.Ext(name)
	lang, known := languages()[extension]
	if !known {
		return "", "", fmt.Errorf("%s has no templates for dialects", name)
	}
	in, err := newInput(d)
	if err != nil {
		return "", "", err
	}
	code, err := template.New("").Funcs(template.FuncMap{"quote": lang.quote, "matches": lang.condition}).
		ParseFS(templates, "templates/"+extension[1:]+".tmpl")
	if err != nil {
		return "", "", fmt.Errorf("parse the starter's templates: %w", err)
	}
	// Rename first, so that the dialect's own text is never renamed.
	if d.File() == "" && d.Name() == dialect.Course {
		name, text = asEntryPoint(name, text)
	}
	text = strings.Replace(text, "one line per STATUS", "one line per "+in.Status.title(), 1)
	data := templateData{in, lang.newOutput(&d.Replies[0].Template), strings.TrimSuffix(name, extension)}
	text, err = replaceParts(text, lang.parts, code, data)
	return name, text, err
}

type templateData struct {
	input
	output
	Class string // Java's
}

// asEntryPoint names the file, the binary and Java's class as the course does.
func asEntryPoint(name, text string) (newName, newText string) {
	if name == "Leader.java" {
		return "Main.java", regexp.MustCompile(`\bLeader\b`).ReplaceAllString(text, "Main")
	}
	newName = "main" + path.Ext(name)
	return newName, strings.NewReplacer(name, newName, "-o leader", "-o main", "./leader", "./main").Replace(text)
}

// replaceParts replaces the parts, which are in the order of the text.
func replaceParts(text string, parts []part, code *template.Template, data templateData) (string, error) {
	var out strings.Builder
	for _, p := range parts {
		before, rest, foundStart := strings.Cut(text, p.from)
		_, after, foundEnd := strings.Cut(rest, p.to)
		if !foundStart || !foundEnd && p.to != endOfFile {
			return "", fmt.Errorf("the starter has no part from %q to %q", p.from, p.to)
		}
		out.WriteString(before)
		if err := code.ExecuteTemplate(&out, p.template, data); err != nil {
			return "", fmt.Errorf("adapt the starter: %w", err)
		}
		text = after
	}
	return out.String() + text, nil
}
