// Package webpage holds what the page of a submission and the page of a class share: the style sheet and the head. A
// page is a single file, and its Content-Security-Policy forbids loading anything else.
package webpage

import (
	"bufio"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"strings"

	"isrgrade/grader/result"
)

//go:embed parts.html
var parts string

//go:embed style.css
var style string

// Style returns the style sheet of all pages.
func Style() string { return style }

// Parts returns the templates that all pages use. The caller adds its own to them.
func Parts() *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{"splitCode": splitCode}).Parse(parts))
}

// span is a part of a sentence that is either plain text or code.
type span struct {
	Text   string
	IsCode bool
}

// splitCode splits a sentence into plain text and code, which is enclosed in backticks. If the number of backticks is
// odd, it returns the whole sentence as plain text.
func splitCode(text string) []span {
	if strings.Count(text, "`")%2 == 1 {
		return []span{{Text: text}}
	}
	var spans []span
	for i, part := range strings.Split(text, "`") {
		spans = append(spans, span{part, i%2 == 1})
	}
	return spans
}

// Frame holds the fields that every page has.
type Frame struct {
	Title  string
	Style  template.CSS
	Script template.JS
	// Policy is the Content-Security-Policy. It allows only the inline style and script,
	// identified by their hashes.
	Policy string
}

// NewFrame returns the frame of a page. The script is "" for a page that may run none.
func NewFrame(title, script string) Frame {
	policy := "default-src 'none'; base-uri 'none'; form-action 'none'; style-src " + hashSource(style)
	if script != "" {
		policy += "; script-src " + hashSource(script)
	}
	return Frame{Title: title, Style: template.CSS(style), Script: template.JS(script), Policy: policy}
}

// Write writes a page from the named template.
func Write(w io.Writer, templates *template.Template, name string, data any) error {
	// Buffer the output, because a template writes only a few bytes at a time.
	buffered := bufio.NewWriter(w)
	err := templates.ExecuteTemplate(buffered, name, data)
	if err == nil {
		err = buffered.Flush()
	}
	if err != nil {
		return fmt.Errorf("write the page: %w", err)
	}
	return nil
}

// hashSource returns the Content-Security-Policy source that allows an inline style or
// script.
func hashSource(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// Percent returns score as a percentage, rounded down, or 0 if maxScore is 0.
func Percent(score, maxScore result.Points) int64 {
	if maxScore == 0 {
		return 0
	}
	return int64(score) * 100 / int64(maxScore)
}

const kibPerMiB = 1024

// SampledKiB is the peak memory below which a figure may only be the largest of a few samples. The kernel's own figure
// for a program includes the memory of the process that started it, so the runner cannot use it for a small program.
const SampledKiB = 16 * kibPerMiB

// PeakMemory formats a peak as MiB with one decimal. It marks a figure that may be a sample as a lower bound. Below
// 1 MiB it returns "", because the run was too short for a sample, or the program was still being loaded.
func PeakMemory(kib int64) string {
	if kib < kibPerMiB {
		return ""
	}
	prefix, tenths := "", (kib*10+kibPerMiB/2)/kibPerMiB
	if kib < SampledKiB {
		prefix, tenths = "≥ ", kib*10/kibPerMiB
	}
	return fmt.Sprintf("%s%d.%d", prefix, tenths/10, tenths%10)
}
