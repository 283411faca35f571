package handout

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
)

// This file rewrites a handout for a dialect. Only the track isr has dialects, so the code and dialect.tmpl are written for
// docs/exercises/isr.md. The rewritten rules still call each kind of line by the handout's name, such as STATUS. An added table shows
// how the dialect writes each of these lines.

//go:embed dialect.tmpl
var passageTemplates string

// passage is a part of the handout that the output of the named template replaces. It begins with the text
// from, and ends before the next occurrence of the text until.
type passage struct{ template, from, until string }

// passages returns the parts of the handout that depend on the dialect, in their order.
func passages() []passage {
	return []passage{
		{"format", "## In five minutes", "\n\n"},
		{"cases", "dozens of traces, most of them small,", " and shows"},
		{"input", "One trace on standard input", "## Limits"},
		{"limits", "| a broker id |", "| the number of commands |"},
		{"near", " The cases come near", "\n"},
		{"integers", "Use 64-bit integers", "\n\n"},
		{"output", "One line for each STATUS", "At the end of the input"},
		{"append", "### APPEND n", "\n"},
		{"fetch", "### FETCH id offset o", "\n"},
		{"writes", "the word after `WRITES=`", ". An APPEND"},
		{"open", "## How your output is compared", "\n"},
		{"strict", "With `--strict` it accepts none of them.", "\n"},
	}
}

// exampleCase is the case that the handout's sample commands name.
const exampleCase = "3-shrink/exactly-lag-max"

var traceBlock = regexp.MustCompile("(?s)```trace\n.*?```")

// inDialect rewrites the handout of a track for the track's dialect.
func inDialect(text string, track *cases.Track) (string, error) {
	data := newTemplateData(track)
	text = traceBlock.ReplaceAllStringFunc(text, func(block string) string { return translateTrace(block, data.Dialect) })
	if data.IsCourse {
		// The course expects the file main.py. The first replacement pads the shorter name with spaces, to keep the comments
		// after the handout's sample commands aligned.
		text = strings.NewReplacer("leader.py  ", "main.py    ", "leader.py", "main.py").Replace(text)
	}
	name, err := existingCase(track)
	if err != nil {
		return "", err
	}
	return replacePassages(strings.ReplaceAll(text, exampleCase, name), data)
}

// existingCase returns exampleCase, or another case if the dialect leaves that one out. A dialect leaves
// out the cases that it skips, and those that expose a mistake that it allows.
func existingCase(track *cases.Track) (string, error) {
	if len(track.Open.Skip) == 0 && len(track.Open.Choices) == 0 {
		return exampleCase, nil
	}
	builtIn, err := track.BuiltIn()
	if len(builtIn) == 0 || slices.ContainsFunc(builtIn, func(c cases.Case) bool { return c.Name == exampleCase }) {
		return exampleCase, err
	}
	return builtIn[0].Name, err
}

func replacePassages(text string, data *templateData) (string, error) {
	templates, err := template.New("").Funcs(template.FuncMap{"code": codeSpan}).Parse(passageTemplates)
	if err != nil {
		return "", err
	}
	var out strings.Builder
	for _, p := range passages() {
		before, rest, found := strings.Cut(text, p.from)
		end := strings.Index(rest, p.until)
		if !found || end < 0 {
			return "", fmt.Errorf("the handout has no passage from %q to %q", p.from, p.until)
		}
		out.WriteString(before)
		data.Original = p.from + rest[:end]
		if err := templates.ExecuteTemplate(&out, p.template, data); err != nil {
			return "", err
		}
		text = rest[end:]
	}
	return out.String() + text, nil
}

// translateTrace translates the header, the commands and the replies of an example. It works on lines, so
// that each comment stays in its place. The header lines must be adjacent.
func translateTrace(block string, d *dialect.Dialect) string {
	var lines, header []string
	for line := range strings.SplitSeq(block, "\n") {
		if len(d.WriteHeader([]string{line}, nil)) > 0 {
			header = append(header, line)
			continue
		}
		lines = append(lines, d.WriteHeader(header, nil)...)
		header = nil
		if reply, isReply := strings.CutPrefix(line, "> "); isReply {
			lines = append(lines, "> "+d.WriteLine(reply))
		} else {
			lines = append(lines, d.WriteLine(line))
		}
	}
	return strings.Join(lines, "\n")
}

// codeSpan returns Markdown that shows the text literally, even if it has backquotes.
func codeSpan(text string) string {
	quotes := "`"
	for strings.Contains(text, quotes) {
		quotes += "`"
	}
	if quotes != "`" {
		text = " " + text + " "
	}
	return quotes + text + quotes
}
