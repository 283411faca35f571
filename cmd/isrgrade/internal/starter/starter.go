// Package starter finds the starter (the skeleton program that a student begins with) for a language, and
// adapts it to a dialect, which is a format of input and output. Adapting changes only the passages that
// read input and print output. They are replaced by code generated for the dialect, so that one starter
// per language serves all dialects.
package starter

import (
	"embed"
	"fmt"
	"path"
	"regexp"
	"strings"
	"text/template"

	"isrgrade/cases/dialect"
	"isrgrade/cmd/isrgrade/internal/usage"
)

//go:embed templates
var templates embed.FS

// passage is a part of a starter that the output of the named template replaces. It begins with the first
// occurrence of the text from, and ends with the next occurrence of the text to.
type passage struct{ template, from, to string }

// endOfFile is a value for passage.to that extends the passage to the end of the starter.
const endOfFile = "\x00"

// adapt converts the file name and the text of a starter from the handout's dialect to d.
func adapt(name, text string, d *dialect.Dialect) (newName, newText string, err error) {
	extension := path.Ext(name)
	lang := languages()[extension]
	in, err := newInputSyntax(d)
	if err != nil {
		return "", "", usage.Errorf("there is no starter for the dialect %q: %v", d.Name(), err)
	}
	code, err := template.New("").Funcs(template.FuncMap{"quote": lang.quote, "matches": lang.condition}).
		ParseFS(templates, "templates/"+extension[1:]+".tmpl")
	if err != nil {
		return "", "", fmt.Errorf("parse the starter's templates: %w", err)
	}
	// Rename before inserting the generated code, so that the renaming cannot alter the dialect's
	// keywords.
	if d.File() == "" && d.Name() == dialect.Course { // the built-in dialect of the course "Build Kafka"
		name, text = asEntryPoint(name, text)
	}
	text = strings.Replace(text, "one line per STATUS", "one line per "+in.Status.title(), 1)
	data := templateData{inputSyntax: in, outputSyntax: lang.newOutputSyntax(&d.Replies[0].Template), Class: strings.TrimSuffix(name, extension)}
	text, err = replacePassages(text, lang.passages, code, data)
	return name, text, err
}

type templateData struct {
	inputSyntax
	outputSyntax
	Class string // name of the Java class
}

// asEntryPoint renames the starter's file, executable and Java class to "main" or "Main", which the
// course "Build Kafka" expects.
func asEntryPoint(name, text string) (newName, newText string) {
	if name == "Leader.java" {
		return "Main.java", regexp.MustCompile(`\bLeader\b`).ReplaceAllString(text, "Main")
	}
	newName = "main" + path.Ext(name)
	return newName, strings.NewReplacer(name, newName, "-o leader", "-o main", "./leader", "./main").Replace(text)
}

// replacePassages replaces each passage with the output of its template. The passages must be listed in
// the order in which they appear in text.
func replacePassages(text string, passages []passage, code *template.Template, data templateData) (string, error) {
	var out strings.Builder
	for _, p := range passages {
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
