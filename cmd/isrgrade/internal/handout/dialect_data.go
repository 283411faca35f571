package handout

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
)

// templateData is the data for dialect.tmpl.
type templateData struct {
	Dialect  *dialect.Dialect
	Open     *cases.OpenPoints
	IsCourse bool
	Optional []optionalLine
	Allowed  []string // the titles of the mistakes that count as right in the dialect
	Original string   // the passage of the handout that the template replaces
}

// optionalLine is a header line that a trace may leave out.
type optionalLine struct {
	Name    string
	Default int64
	// If IsOpen is true, a program may assume any value from Min up in place of Default.
	IsOpen bool
	Min    int64
}

func newTemplateData(track *cases.Track) *templateData {
	d := dialect.Of(track.Model)
	data := &templateData{Dialect: d, Open: track.Open, IsCourse: d.Name() == dialect.Course}
	for i, line := range track.Grammar.Header {
		if value, optional := d.Defaults[line.Args[0].Placeholder]; optional {
			least, isOpen := track.Open.MinDefaults[i]
			data.Optional = append(data.Optional, optionalLine{line.Name, value, isOpen, least})
		}
	}
	// The dialect's model keeps only the id of a mistake that it allows, so look up the title in the track's default
	// dialect.
	plain, _ := tracks.Find(track.ID)
	for _, choice := range track.Open.Choices {
		id := track.Metadata(choice.Entry).ID
		title := plain.Metadata(plain.Find(id)).Title
		data.Allowed = append(data.Allowed, strings.ToUpper(title[:1])+title[1:])
	}
	return data
}

// Name returns the dialect's name with control characters escaped, because a file may give any name.
func (t *templateData) Name() string {
	quoted := strconv.Quote(t.Dialect.Name())
	return quoted[1 : len(quoted)-1]
}

// Table returns the table of the line formats.
func (t *templateData) Table() string {
	var names, formats []string
	for i, line := range slices.Concat(t.Dialect.Header, t.Dialect.Commands, t.Dialect.Replies) {
		name := line.Name
		if i >= len(t.Dialect.Header)+len(t.Dialect.Commands) {
			name = "reply to " + name
		}
		names = append(names, name)
		formats = append(formats, format(&line.Template))
	}
	// A Markdown table cannot show a vertical bar or repeated spaces both in its source and when it is
	// rendered. A code block can.
	needsBlock := slices.ContainsFunc(formats, func(f string) bool { return strings.Contains(f, "|") || strings.Contains(f, "  ") })
	var table strings.Builder
	if !needsBlock {
		table.WriteString("| line | format |\n|---|---|\n")
	}
	for i, name := range names {
		if needsBlock {
			fmt.Fprintf(&table, "    %-18s%s\n", name, formats[i])
		} else {
			fmt.Fprintf(&table, "| %s | %s |\n", name, codeSpan(formats[i]))
		}
	}
	return table.String()
}

// format returns the template of a line in the notation of a dialect file, such as "STATUS {t}".
func format(template *dialect.Template) string {
	var text strings.Builder
	text.WriteString(template.Literals[0])
	for i, value := range template.Values {
		text.WriteString("{" + value.Name + "}" + template.Literals[i+1])
	}
	return text.String()
}

// Header translates header lines, and puts them in the dialect's order.
func (t *templateData) Header(lines ...string) []string { return t.Dialect.WriteHeader(lines, nil) }

// Value returns the named placeholder of the dialect's header or reply.
func (t *templateData) Value(name string) (dialect.Value, error) {
	for _, line := range slices.Concat(t.Dialect.Header, t.Dialect.Replies) {
		if i := slices.IndexFunc(line.Values, func(v dialect.Value) bool { return v.Name == name }); i >= 0 {
			return line.Values[i], nil
		}
	}
	return dialect.Value{}, fmt.Errorf("no line has the value {%s}", name)
}

// Limit returns the text for the upper limit of a number in the input. The argument handout is the limit in the original
// handout, and written is how the handout writes it. Limit returns written, unless the dialect has a lower limit.
func (t *templateData) Limit(handout int64, written string) string {
	if t.Open.MaxNumber == 0 || t.Open.MaxNumber >= handout {
		return written
	}
	return strconv.FormatInt(t.Open.MaxNumber, 10)
}

// Fits32Bits reports whether the sum of any two numbers of a case fits a signed 32-bit integer.
func (t *templateData) Fits32Bits() bool {
	return t.Open.MaxNumber != 0 && t.Open.MaxNumber <= math.MaxInt32/2
}

// LeavesOpen reports whether the dialect leaves any behavior unspecified, so that the handout needs a section that lists it.
func (t *templateData) LeavesOpen() bool {
	return t.Open.Ascending || t.Open.StartAtZero || len(t.Open.MinDefaults) > 0 || len(t.Allowed) > 0
}

// IgnoresLineEnds reports whether the dialect has the key ignore_line_ends.
func (t *templateData) IgnoresLineEnds() bool { return len(t.Dialect.TrimOutput([]byte("\r\n"))) == 0 }
